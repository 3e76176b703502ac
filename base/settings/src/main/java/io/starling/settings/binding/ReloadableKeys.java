package io.starling.settings.binding;

import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.Secret;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Changes the keys that {@linkplain Applies#AT_RELOAD apply at a reload}, and no others. */
public final class ReloadableKeys {

  private ReloadableKeys() {}

  /**
   * Returns the running configuration with the written values of its reloadable keys. All remaining
   * {@link Differences} between the result and the written configuration need a restart.
   */
  public static <T extends Record> T merge(T running, T written) {
    Map<String, Secret> old = new HashMap<>();
    ConfiguredValue.of(running)
        .all()
        .forEach(
            each -> {
              if (each.value() instanceof Secret secret) {
                old.put(each.key(), secret);
              }
            });
    T merged = sameType(running, merged(ConfiguredValue.of(running), ConfiguredValue.of(written)));
    return withSecrets(
        merged, (key, secret) -> secret.replacing(old.getOrDefault(key, secret)), (_, _) -> {});
  }

  private static @Nullable Object merged(ConfiguredValue running, ConfiguredValue written) {
    if (running.applies() == Applies.AT_RELOAD) {
      return written.value();
    }
    Map<Object, ConfiguredValue> wanted = written.members();
    for (Map.Entry<Object, ConfiguredValue> each : running.members().entrySet()) {
      ConfiguredValue member = each.getValue();
      if (member.applies() == Applies.AT_RESTART_WITH_SECTION
          && !Objects.equals(member.value(), wanted.getOrDefault(each.getKey(), member).value())) {
        return running.value();
      }
    }
    try {
      return running.rebuild((id, member) -> merged(member, wanted.getOrDefault(id, member)));
    } catch (ConfigException _) {
      return running.value(); // The new values are valid only with others that need a restart.
    }
  }

  /**
   * Returns a configuration with its reloadable secrets replaced.
   *
   * @param replacement gets a key and its secret
   * @param refused gets the key of each section that keeps its old secrets, and its objection
   */
  public static <T extends Record> T withSecrets(
      T top, BiFunction<String, Secret, Secret> replacement, BiConsumer<String, String> refused) {
    return sameType(top, replaced(ConfiguredValue.of(top), replacement, refused));
  }

  private static @Nullable Object replaced(
      ConfiguredValue at,
      BiFunction<String, Secret, Secret> replacement,
      BiConsumer<String, String> refused) {
    if (at.value() instanceof Secret secret && at.applies() == Applies.AT_RELOAD) {
      return replacement.apply(at.key(), secret);
    }
    try {
      return at.rebuild((_, member) -> replaced(member, replacement, refused));
    } catch (ConfigException objection) {
      refused.accept(at.key(), String.valueOf(objection.getMessage()));
      return at.value();
    }
  }

  @SuppressWarnings("unchecked") // Records are final.
  private static <T extends Record> T sameType(T original, @Nullable Object rebuilt) {
    return (T) original.getClass().cast(Objects.requireNonNull(rebuilt));
  }
}
