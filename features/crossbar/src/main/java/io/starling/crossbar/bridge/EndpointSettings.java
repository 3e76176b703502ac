package io.starling.crossbar.bridge;

import io.starling.security.model.Cidr;
import io.starling.settings.ByteSize;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Secret;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriRule;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One endpoint of the HTTP bridge. */
public record EndpointSettings(
    @Key(
            doc =
                "A `caller` calls the procedure that the request names, and a `publisher` publishes"
                    + " the event in the request's body. A `webhook` publishes the whole request as"
                    + " an event.")
        Type type,
    @Key(doc = "URL path, such as `/call`.") String path,
    @Key(doc = "Realm of the calls or events.") String realm,
    @Key(doc = "Group whose permissions the requests have, or `anonymous`.") String role,
    @Key(fallback = "[]", doc = "Names of the listeners that serve the endpoint. Empty means all.")
        List<String> listeners,
    @Key(fallback = "[]", doc = "Networks from which requests are accepted. Empty means all.")
        List<Cidr> requireIp,
    @Key(
            name = "public",
            fallback = "false",
            doc =
                "Allows an endpoint without `secret`, `require-ip` or `listeners`, which gives the"
                    + " permissions of its `role` to anyone.")
        boolean isPublic,
    @Key(fallback = "false", doc = "Refuses requests that did not arrive over HTTPS.")
        boolean requireTls,
    @Key(fallback = "1MiB", min = "1KiB", max = "32MiB", doc = "Maximum size of a request body.")
        ByteSize bodySize,
    @Key(
            unset = "requests are not signed",
            onlyFor = {"caller", "publisher"},
            doc = "Name of the key in [signed requests](migration.md#signed-requests).")
        @Nullable String key,
    @Key(
            unset = "requests are not signed",
            doc = "Secret with which requests must be signed. A webhook uses GitHub's signatures.")
        @Nullable Secret secret,
    @Key(
            fallback = "5m",
            min = "1s",
            max = "1d",
            zero = "no limit",
            onlyFor = {"caller", "publisher"},
            doc = "Maximum difference between a signed request's timestamp and the node's clock.")
        Duration timestampTolerance,
    @Key(
            unset = "required for `webhook`",
            onlyFor = "webhook",
            doc = "Topic on which requests are published.")
        @Nullable String topic,
    @Key(fallback = "OK", onlyFor = "webhook", doc = "Response body for a published request.")
        String successResponse,
    @Key(fallback = "NOT OK", onlyFor = "webhook", doc = "Response body for a failed publication.")
        String errorResponse) {

  private static final Pattern PATH = Pattern.compile("/|(/[A-Za-z0-9._~-]+)+");

  /** What an endpoint does with a request. */
  public enum Type {
    /** Calls the procedure that the body names. */
    CALLER,
    /** Publishes on the topic that the body names. */
    PUBLISHER,
    /** Publishes the request's headers and body on a fixed topic. */
    WEBHOOK
  }

  /** Refuses keys that cannot work together with a {@link ConfigException}. */
  public EndpointSettings {
    listeners = List.copyOf(listeners);
    requireIp = List.copyOf(requireIp);
    if (!PATH.matcher(path).matches()) {
      throw ConfigException.of("path", "'" + path + "' is not allowed; write it like /call");
    }
    checkUri("realm", realm);
    if (type == Type.WEBHOOK) {
      checkUri("topic", topic);
    } else if ((key == null) != (secret == null)) {
      throw ConfigException.of(
          key == null ? "key" : "secret", "missing; signed requests need both key and secret");
    }
    if (secret != null && secret.reveal().isEmpty()) {
      throw ConfigException.of("secret", "is empty");
    }
    boolean isRestricted = secret != null || !requireIp.isEmpty() || !listeners.isEmpty();
    if (!isRestricted && !isPublic && !role.equals("anonymous")) {
      throw ConfigException.of(
          "role",
          "anyone could use the permissions of "
              + role
              + "; set secret, require-ip or listeners, or allow it with public: true");
    }
  }

  private static void checkUri(String key, @Nullable String uri) {
    if (uri == null) {
      throw ConfigException.of(key, "missing");
    }
    if (!Uri.of(uri).isValid(UriRule.LOOSE)) {
      throw ConfigException.of(key, "'" + uri + "' is not a valid URI");
    }
  }

  /** Returns a name that no other endpoint has. Tasks store it, so it must not change. */
  String name() {
    return path + listeners.stream().sorted().toList();
  }

  /** Returns whether a request path is the endpoint's path, or below it. */
  boolean serves(String requestPath) {
    return requestPath.startsWith(path)
        && (requestPath.length() == path.length() || requestPath.charAt(path.length()) == '/');
  }

  boolean conflictsWith(EndpointSettings other) {
    return path.equals(other.path)
        && (listeners.isEmpty()
            || other.listeners.isEmpty()
            || !Collections.disjoint(listeners, other.listeners));
  }
}
