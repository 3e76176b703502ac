package io.starling.node.config;

import io.starling.settings.Secret;
import io.starling.settings.binding.ConfiguredValue;
import io.starling.settings.binding.SecretFile;
import java.util.Map;
import java.util.TreeMap;

/** Finds the secret files of a configuration that probably contain more than was meant. */
public final class SecretWarnings {

  private SecretWarnings() {}

  /**
   * Returns the warnings by key.
   *
   * @param named the values of the section {@code secrets}, by name
   */
  public static Map<String, String> of(Configuration configuration, Map<String, Secret> named) {
    Map<String, String> warnings = new TreeMap<>();
    for (ConfiguredValue each : ConfiguredValue.of(configuration).all().toList()) {
      if (each.value() instanceof Secret secret) {
        SecretFile.warning(secret).ifPresent(text -> warnings.put(each.key(), text));
      }
    }
    named.forEach(
        (name, secret) ->
            SecretFile.warning(secret)
                .ifPresent(text -> warnings.put("secrets." + name + ".file", text)));
    return warnings;
  }
}
