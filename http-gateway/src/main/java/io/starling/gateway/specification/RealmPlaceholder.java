package io.starling.gateway.specification;

import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Fills in the parts of a specification that differ between tenants. The store gets the result, so
 * nothing else needs to know the placeholder.
 */
public final class RealmPlaceholder {

  private static final String PLACEHOLDER = "{realm}";

  private RealmPlaceholder() {}

  /**
   * Returns a specification with its {@code realm_uri}, and with that URI in place of {@code
   * {realm}} in its id, host and base paths.
   *
   * @param home the default for {@code realm_uri}; null for none
   */
  public static Map<?, ?> filled(Map<?, ?> specification, @Nullable Uri home) {
    Map<Object, @Nullable Object> api = new LinkedHashMap<>(specification);
    if (home != null) {
      api.putIfAbsent("realm_uri", home.text());
    }
    if (!(api.get("realm_uri") instanceof String realm)) {
      return api;
    }
    if (api.get("versions") instanceof Map<?, ?> written) {
      Map<Object, @Nullable Object> versions = new LinkedHashMap<>(written);
      versions.replaceAll(
          (_, version) ->
              version instanceof Map<?, ?> keys ? replaced(keys, realm, "base_path") : version);
      api.put("versions", versions);
    }
    return replaced(api, realm, "id", "host");
  }

  private static Map<?, ?> replaced(Map<?, ?> object, String realm, String... keys) {
    Map<Object, @Nullable Object> copy = new LinkedHashMap<>(object);
    for (String key : keys) {
      if (copy.get(key) instanceof String text) {
        copy.put(key, text.replace(PLACEHOLDER, realm));
      }
    }
    return copy;
  }
}
