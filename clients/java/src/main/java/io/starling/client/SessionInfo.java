package io.starling.client;

import io.starling.client.session.RouterRoles;
import io.starling.wamp.message.PeerRoles;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Welcome;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The session details from the router's WELCOME. A string is empty if the router omitted it.
 *
 * @param id the session id
 * @param realm the realm joined
 * @param authid the client's identity
 * @param authrole the client's role
 * @param authmethod the authentication method that was used
 * @param authprovider the provider that authenticated the client
 * @param agent the name of the router's software
 * @param router the router's roles and features
 * @param serializer the format of this connection
 * @param details all details of WELCOME, except the secret resume token
 */
public record SessionInfo(
    long id,
    String realm,
    String authid,
    String authrole,
    String authmethod,
    String authprovider,
    String agent,
    PeerRoles router,
    SerializerFormat serializer,
    Map<String, Object> details) {

  static SessionInfo of(Welcome welcome, String realmAskedFor, SerializerFormat serializer) {
    Map<String, Object> details = new LinkedHashMap<>(welcome.details());
    details.remove(Resumption.TOKEN);
    String realm = text(details, "realm");
    return new SessionInfo(
        welcome.session(),
        realm.isEmpty() ? realmAskedFor : realm,
        text(details, "authid"),
        text(details, "authrole"),
        text(details, "authmethod"),
        text(details, "authprovider"),
        text(details, "agent"),
        RouterRoles.of(details.get("roles")),
        serializer,
        Collections.unmodifiableMap(details));
  }

  /** Returns whether the router has listed one of Starling's extensions in WELCOME. */
  boolean hasExtension(String name) {
    return details.get("x_extensions") instanceof List<?> names && names.contains(name);
  }

  /** Returns whether the router recognizes this session's deduplication ids in a later session. */
  boolean deduplicates() {
    return details.containsKey("x_realm_id") && !authmethod.equals("anonymous");
  }

  private static String text(Map<String, Object> details, String key) {
    return details.get(key) instanceof String text ? text : "";
  }
}
