package io.starling.node.config;

import io.starling.kit.RealmFormat;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RoutingSettings;
import io.starling.security.document.RealmDeclaration;
import io.starling.settings.ConfigException;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.binding.Spelling;
import io.starling.wamp.uri.Uri;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * One realm in the list {@code realms}. Its keys are in snake_case, as in Bondy's realm documents.
 *
 * @param uri unique among the realms
 */
@DocumentKeys(unknown = Unknown.WARNING)
public record RealmEntry(
    @Key(doc = "The realm's URI, which clients send in HELLO.") String uri,
    @Key(inline = true, doc = "Routing settings.") RoutingSettings routing,
    @Key(inline = true) RealmDeclaration keys,
    @Key(inline = true, source = RealmFormat.DeclaredLists.class)
        Map<String, List<Map<String, Object>>> sections) {
  private static final Pattern URI = Pattern.compile("[^\\s.#]+(?:\\.[^\\s.#]+)*");

  /** Refuses an invalid URI. */
  public RealmEntry {
    checkUri("uri", uri);
  }

  /** Returns whether clients can join without authentication. */
  public boolean isOpen() {
    return Boolean.FALSE.equals(keys.securityEnabled());
  }

  /** Returns this realm's settings for the router. */
  public RealmSettings settings() {
    return new RealmSettings(Uri.of(uri), routing);
  }

  /** Returns the declared documents of a kind, by its section. */
  public List<Map<String, Object>> documents(String section) {
    return sections.getOrDefault(section, List.of());
  }

  /** Returns the keys that this entry sets, and that a prototype does not pass on. */
  List<String> uninheritedKeys() {
    Map<String, Object> defaults = Spelling.export(RoutingSettings.LENIENT);
    Map<String, Object> own = new LinkedHashMap<>(Spelling.export(routing));
    own.putAll(sections);
    return own.keySet().stream()
        .filter(key -> !Objects.equals(own.get(key), defaults.getOrDefault(key, List.of())))
        .sorted()
        .toList();
  }

  /** Returns this realm's document, without the routing settings. */
  public Map<String, Object> document() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("uri", uri);
    document.putAll(Spelling.export(keys));
    if (keys.dynamicAuthenticator().procedure() == null) {
      document.remove("dynamic_authenticator");
    }
    if (keys.dynamicAuthorizer().procedure() == null) {
      document.remove("dynamic_authorizer");
    }
    return document;
  }

  /** Refuses a URI that is invalid by WAMP's loose rules. */
  static void checkUri(String key, String uri) {
    if (!URI.matcher(uri).matches()) {
      throw ConfigException.of(
          key, "'" + uri + "' is not a realm URI; write it like com.example.realm");
    }
  }
}
