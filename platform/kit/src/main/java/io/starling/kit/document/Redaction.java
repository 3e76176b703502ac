package io.starling.kit.document;

import io.starling.kit.secret.Harmless;
import io.starling.settings.Key.Exposure;
import io.starling.settings.Schema;
import io.starling.settings.Secret;
import io.starling.settings.UrlSecrets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Hides the inline secrets of a document. {@link Restoration} puts them back. */
public final class Redaction {

  static final String HIDDEN = Secret.of("").toString();

  private static final Pattern VARIABLE = Pattern.compile("\\bvariables\\.([\\w-]++)");

  /** By key, at any depth, because variables can hold any part of a document. */
  private static final ClassValue<Map<String, Exposure>> DECLARED =
      new ClassValue<>() {
        @Override
        protected Map<String, Exposure> computeValue(Class<?> declaration) {
          Map<String, Exposure> all = new HashMap<>(Map.of("description", Exposure.PUBLIC));
          List.of("headers", "cookies", "query").forEach(key -> all.put(key, Exposure.PRIVATE));
          Schema.of(declaration.asSubclass(Record.class))
              .descendants()
              .filter(spec -> spec.key().exposure() != Exposure.ORDINARY)
              .forEach(spec -> all.put(spec.name(), spec.key().exposure()));
          return all;
        }
      };

  private final DocumentKind<?> kind;

  /** The variables that private values use, which are therefore private too. */
  private final Set<String> privateVariables = new HashSet<>();

  private boolean areAllVariablesPrivate;

  private Redaction(DocumentKind<?> kind) {
    this.kind = kind;
  }

  /** Returns a document without its inline secrets. It has the same keys and lists. */
  public static Map<String, @Nullable Object> hide(DocumentKind<?> kind, Map<?, ?> document) {
    Redaction redaction = new Redaction(kind);
    Map<String, @Nullable Object> shown = redaction.members("", document, Exposure.ORDINARY);
    if (redaction.privateVariables.isEmpty()) {
      return shown;
    }
    int found = redaction.privateVariables.size();
    shown = redaction.members("", document, Exposure.ORDINARY);
    if (redaction.privateVariables.size() == found) {
      return shown;
    }
    // Private variables use other variables. Following such chains would take a pass for each link.
    redaction.areAllVariablesPrivate = true;
    return redaction.members("", document, Exposure.ORDINARY);
  }

  private Map<String, @Nullable Object> members(String parent, Map<?, ?> object, Exposure outer) {
    Map<String, @Nullable Object> shown = new LinkedHashMap<>();
    object.forEach(
        (name, value) -> {
          String key = String.valueOf(name);
          shown.put(
              key, isSyntax(key, object) ? value : value(key, value, exposure(parent, key, outer)));
        });
    return shown;
  }

  /** Returns whether a member is the name of a secret, a parameter's style, or a choice. */
  private static boolean isSyntax(String key, Map<?, ?> object) {
    return object.get(key) instanceof String value
        && switch (key) {
          case "secret" -> object.size() == 1;
          case "style" -> object.containsKey("value");
          case "credentials", "cookies" -> value.equals("drop") || value.equals("pass");
          default -> false;
        };
  }

  private Exposure exposure(String parent, String key, Exposure outer) {
    if (outer != Exposure.ORDINARY) {
      return outer;
    }
    Map<String, Exposure> declared = DECLARED.get(kind.declaration());
    if (kind.isPublic() || declared.get(key) == Exposure.PUBLIC) {
      return Exposure.PUBLIC;
    }
    boolean isPrivateVariable =
        parent.equals("variables") && (areAllVariablesPrivate || privateVariables.contains(key));
    return isPrivateVariable || declared.get(key.toLowerCase(Locale.ROOT)) == Exposure.PRIVATE
        ? Exposure.PRIVATE
        : Exposure.ORDINARY;
  }

  private @Nullable Object value(String key, @Nullable Object value, Exposure exposure) {
    return switch (value) {
      case null -> null;
      case Boolean flag -> flag;
      case Map<?, ?> object -> members(key, object, exposure);
      case List<?> list -> list.stream().map(item -> value(key, item, exposure)).toList();
      case Object _ when isSecret(key, exposure) -> secret(value);
      case String text when exposure == Exposure.PUBLIC -> UrlSecrets.hiddenIn(text);
      case String text when key.equals("path") -> Harmless.path(text);
      case String text -> Harmless.urlsIn(text);
      default -> value;
    };
  }

  private boolean isSecret(String key, Exposure exposure) {
    return switch (exposure) {
      case PUBLIC -> false;
      case ORDINARY -> !Harmless.isName(key);
      case PRIVATE -> !Harmless.isHeader(key);
    };
  }

  private String secret(Object value) {
    String text = value.toString();
    VARIABLE.matcher(text).results().forEach(use -> privateVariables.add(use.group(1)));
    return Harmless.isExpression(text) ? text : HIDDEN;
  }
}
