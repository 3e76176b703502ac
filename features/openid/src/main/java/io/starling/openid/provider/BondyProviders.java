package io.starling.openid.provider;

import io.starling.settings.Schema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The provider documents for {@code info.oidc_providers} in a Bondy realm.
 *
 * @param notes what the administrator must still do
 */
public record BondyProviders(List<Map<String, Object>> documents, List<String> notes) {

  /**
   * Converts a realm, or a list of realms of which one has providers.
   *
   * @throws IllegalArgumentException if no realm, or more than one, has providers
   */
  public static BondyProviders of(@Nullable Object file) {
    List<Map<?, ?>> found = new ArrayList<>();
    for (Object item : file instanceof List<?> realms ? realms : Collections.singletonList(file)) {
      if (item instanceof Map<?, ?> realm
          && realm.get("info") instanceof Map<?, ?> info
          && info.get("oidc_providers") instanceof Map<?, ?> providers
          && !providers.isEmpty()) {
        found.add(providers);
      }
    }
    if (found.size() != 1) {
      throw new IllegalArgumentException(
          "expected one realm with info.oidc_providers, found " + found.size());
    }
    BondyProviders converted = new BondyProviders(new ArrayList<>(), new ArrayList<>());
    found.getFirst().forEach((name, provider) -> converted.add(String.valueOf(name), provider));
    return converted;
  }

  private void add(String name, @Nullable Object provider) {
    if (!(provider instanceof Map<?, ?> keys)) {
      throw new IllegalArgumentException("the provider " + name + " is not an object");
    }
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("name", name);
    keys.forEach((key, value) -> convert(name, String.valueOf(key), value, document));
    document.putIfAbsent("groups_claim", "roles");
    notes.add(
        name
            + ": only the roles in role_mapping become groups. Add your application's pages to"
            + " return_urls");
    documents.add(document);
  }

  private void convert(String name, String key, Object value, Map<String, Object> document) {
    switch (key) {
      case "client_secret" -> {
        document.put(key, Map.of("secret", name));
        notes.add(
            name
                + ": define secrets."
                + name
                + " with the client secret in the node's configuration");
      }
      case "role_claim" -> document.put("groups_claim", value);
      case "authid_claim" -> {
        document.put("name_claim", value);
        notes.add(
            name
                + ": "
                + key
                + " was converted to name_claim, which sets only the displayed name; Starling"
                + " derives the authid from the issuer and the sub claim");
      }
      case "ticket_expiry_secs" -> document.put("max_lifetime", value + "s");
      default ->
          Schema.of(ProviderKeys.class)
              .refusal(key)
              .map(error -> error.replace("is not supported", "is left out"))
              .ifPresentOrElse(
                  note -> notes.add(name + ": " + key + " " + note),
                  () -> document.put(key, value));
    }
  }
}
