package io.starling.settings.binding;

import io.starling.settings.HomePath;
import io.starling.settings.KeySpec;
import io.starling.settings.Origin;
import io.starling.settings.Placeholder;
import io.starling.settings.Schema;
import io.starling.settings.Secret;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Binds the node's configuration, whose {@link Value}s know where they were written. */
final class ConfigBinder extends Binder {

  /** Matches malformed attempts at {@code {file: PATH}}. */
  private static final Pattern LIKE_FILE =
      Pattern.compile("(?is)\\s*(?:[\\[{]\\s*[\"']?file\\b|file:).*");

  private static final String NO_FILE =
      "looks like a file reference, but would be used as the secret itself; to read a file, write"
          + " {file: PATH}, with a space after the colon";

  ConfigBinder(Problems problems) {
    super(
        (severity, at, message) -> {
          Origin origin = origin(at);
          switch (severity) {
            case ERROR, MISTAKE, INEFFECTIVE -> problems.error(origin, at.path(), message);
            case UNUSABLE -> problems.mistake(origin, at.path(), message);
            case WARNING, REMARK -> problems.tolerated(origin, at.path(), message);
          }
        });
  }

  /** Returns where a value was written, or else the nearest value around it. */
  private static Origin origin(@Nullable Location at) {
    if (at == null) {
      return new Origin.Default();
    }
    return switch (at.written()) {
      case Origin origin -> origin;
      case Value value when !(value.origin() instanceof Origin.Default) -> value.origin();
      case null, default -> origin(at.parent());
    };
  }

  @Override
  protected @Nullable Object unwrap(@Nullable Object written) {
    return switch (written) {
      case Value.Scalar scalar -> scalar.absent() ? null : scalar.text();
      case Value.Sequence sequence -> sequence.items();
      case Value.Mapping mapping -> {
        Map<String, Value> members = new LinkedHashMap<>();
        mapping.entries().forEach((key, entry) -> members.put(key, entry.value()));
        yield members;
      }
      case null, default -> written;
    };
  }

  @Override
  Location keyIn(Location section, String key) {
    Value.Entry entry =
        section.written() instanceof Value.Mapping mapping ? mapping.entries().get(key) : null;
    return section.child(key).with(entry == null ? null : entry.keyOrigin());
  }

  /** The constructors of settings check their values, and would refuse placeholders. */
  @Override
  boolean usesPlaceholders() {
    return false;
  }

  /**
   * The built-in defaults of a section can be for another type than the one that the user chose.
   */
  @Override
  boolean applies(KeySpec spec, String type, Location section) {
    Location at = section.child(spec.name());
    if (!super.applies(spec, type, section)
        && at.value() != null
        && at.written() instanceof Value written
        && !(written.origin() instanceof Origin.Default)) {
      at.error(UnknownKeys.misplaced(spec, type));
    }
    return true;
  }

  @Override
  protected @Nullable Object value(Type type, KeySpec spec, Location at) {
    if (!(at.written() instanceof Value written)) {
      return super.value(type, spec, at);
    }
    if (type == Object.class) {
      return written.toPlain(false);
    }
    if (type == Secret.class) {
      return secret(written, at);
    }
    if (type instanceof ParameterizedType && spec.leaf() == String.class && faultOf(at) != null) {
      return unexpected("a list", at); // Otherwise it would pass as a one-item list.
    }
    String line = written.written();
    if (type instanceof Class<?> single && !Schema.isSection(single) && line != null) {
      try {
        return spec.read(single, line); // A string can look like a list or mapping.
      } catch (IllegalArgumentException _) {
        return super.value(type, spec, at);
      }
    }
    return super.value(type, spec, at);
  }

  private @Nullable Object secret(Value written, Location at) {
    if (at.children().size() == 1 && at.child("file").value() instanceof String file) {
      return at.child("file").attempt(() -> SecretFile.read(HomePath.of(file)));
    }
    String text = at.value() instanceof String scalar ? scalar : written.written();
    boolean hasKeys =
        written instanceof Value.Mapping
            && at.children().stream().anyMatch(member -> member.value() != null);
    if (text == null || hasKeys) {
      return unexpected("a string or {file: PATH}", at);
    }
    Placeholder.in(text)
        .or(() -> LIKE_FILE.matcher(text).matches() ? Optional.of(NO_FILE) : Optional.empty())
        .ifPresent(at::error);
    return Secret.of(text);
  }

  private static Value.@Nullable Fault faultOf(Location at) {
    return at.written() instanceof Value.Scalar scalar ? scalar.fault() : null;
  }

  @Override
  protected @Nullable Object unexpected(String expected, Location at) {
    Value.Fault fault = faultOf(at);
    if (fault != null) {
      at.with(fault.origin()).error(fault.message());
    } else if (at.written() instanceof Value found) {
      at.error("expected " + expected + ", found " + found.noun());
    }
    return null;
  }

  @Override
  protected void missing(KeySpec spec, Location section) {
    section.error(spec.name(), "missing; " + spec.key().doc());
  }

  @Override
  Location onlyItem(Location list, int index) {
    return new Location(this, list, index, list.written());
  }
}
