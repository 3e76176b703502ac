package io.starling.documents;

import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Constant;
import io.starling.documents.json.Json;
import io.starling.settings.KeySpec;
import io.starling.settings.Secret;
import io.starling.settings.Severity;
import io.starling.settings.binding.Binder;
import io.starling.settings.binding.Location;
import io.starling.settings.binding.Spelling;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Binds a document, parts of which can be compiled, and reports problems by JSON pointer. */
public class DocumentBinder extends Binder {
  /** A URI that was pasted together with a character that cannot be seen. */
  private static final Pattern PASTED = Pattern.compile("[!-~]*+[\\p{Cf}\\x{A0}][!-~]*+");

  /** The keys that identify something. Prose and passwords can contain any character. */
  private static final Pattern IDENTIFIER = Pattern.compile("\\w*(uri|realm|procedure|topics?)");

  private final Findings findings;

  /** Creates a binder for one document. */
  public DocumentBinder(Findings findings) {
    super(
        (severity, at, message) -> {
          // Keys that start with x- belong to the author, as in OpenAPI.
          if (severity != Severity.REMARK || !at.name().startsWith("x-")) {
            findings.report(severity, pointer(at), message);
          }
        });
    this.findings = findings;
  }

  /** Returns a location's JSON pointer. */
  public static String pointer(Location at) {
    Location parent = at.parent();
    return parent == null ? "" : Compiler.pointer(pointer(parent), at.name());
  }

  /** Compiles the members of an object, except for those that need another compiler. */
  public static Location compiled(Location at, Compiler compiler, String... except) {
    if (!(at.value() instanceof Map<?, ?> object)) {
      return at;
    }
    Map<Object, @Nullable Object> rest = new LinkedHashMap<>(object);
    List.of(except).forEach(rest::remove);
    Map<Object, @Nullable Object> all = new LinkedHashMap<>(object);
    if (compiler.compile(rest, pointer(at)) instanceof Expression.Members compiled) {
      all.putAll(compiled.members());
    }
    return at.with(all);
  }

  @Override
  protected @Nullable Object unwrap(@Nullable Object written) {
    return switch (written) {
      case Constant constant -> constant.value();
      case Expression.Members object -> object.members();
      case Expression.Elements list -> list.elements();
      case null, default -> written;
    };
  }

  @Override
  protected @Nullable Object member(KeySpec spec, Location section, Location at) {
    if (!(at.written() instanceof Constant constant) || constant.value() != null) {
      return super.member(spec, section, at);
    }
    if (findings.hasFaultAt(pointer(at)) && !spec.isSection()) {
      return null; // The compiler has replaced an invalid expression with null.
    }
    boolean isNeeded =
        (spec.isRequired() || spec.key().needsValue()) && spec.key().choices().length == 0;
    if (isNeeded && (spec.type() == Expression.class || spec.type() == String.class)) {
      // A stored document or a starting node keeps running, with the name "null".
      section.report(Severity.UNUSABLE, spec.name() + " is missing");
      return spec.type() == String.class ? "null" : constant;
    }
    if (spec.type() == Expression.class) {
      return constant;
    }
    if (Spelling.dropsBlank(spec)) {
      at.error("has no value; remove the key from the variable that contains it");
    }
    return super.member(spec, section, at);
  }

  @Override
  protected @Nullable Object value(Type type, KeySpec spec, Location at) {
    if (at.value() instanceof String text
        && PASTED.matcher(text).matches()
        && IDENTIFIER.matcher(spec.name()).matches()) {
      at.report(Severity.WARNING, "differs from what it looks like");
    }
    if (type == Expression.class) {
      return at.written() instanceof Expression compiled ? compiled : new Constant(at.written());
    }
    if (at.value() instanceof String
        && type instanceof ParameterizedType generic
        && generic.getRawType() == List.class
        && !spec.key().verbatim()) {
      return unexpected("a list such as [a, b]", at); // Spelling has not made it a list of one.
    }
    if (at.written() instanceof Constant(Object value)
        && type instanceof Class<?>
        && type != Location.class) {
      Object standard = Spelling.standard(type, spec, value);
      if (!Objects.equals(standard, value)) {
        at.report(Severity.MISTAKE, "variables are not converted; write " + Json.write(standard));
      }
    }
    return super.value(type, spec, at);
  }

  @Override
  protected @Nullable Object placeholder(Type type, Location at) {
    return type == Expression.class ? new Constant(null) : super.placeholder(type, at);
  }

  @Override
  protected void missing(KeySpec spec, Location section) {
    String form = spec.leaf() == Secret.class ? "; write " + spec.name() + ": {secret: NAME}" : "";
    section.error(spec.name() + " is missing" + form);
  }

  @Override
  protected @Nullable Object unexpected(String expected, Location at) {
    if (at.value() instanceof Expression) {
      at.error("must be a fixed value; it cannot depend on a request or message");
      return null;
    }
    return super.unexpected(expected, at);
  }
}
