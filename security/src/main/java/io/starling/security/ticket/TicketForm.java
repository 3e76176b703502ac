package io.starling.security.ticket;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.starling.security.token.SecretStore;
import io.starling.wamp.message.Copies;
import io.starling.wamp.uri.Uri;
import java.text.ParseException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts tickets to JWT claims (RFC 7519), and to and from their stored JSON. */
final class TicketForm {

  static final String KIND = "ticket";

  private static final String OPENER = "opener";
  private static final String KEY_ID = "kid";
  private static final String ROLES = "roles";

  private TicketForm() {}

  /**
   * Returns the audience of tickets that are limited to some roles. A version that would ignore the
   * limit does not know this audience, and therefore refuses these tickets.
   */
  static String limitedAudience(String issuer) {
    return issuer + "#roles";
  }

  static Map<String, Object> claims(Ticket ticket) {
    Map<String, Object> claims = new LinkedHashMap<>();
    claims.put("iss", ticket.issuer().text());
    claims.put("sub", ticket.authid());
    String issuer = ticket.issuer().text();
    claims.put("aud", List.of(ticket.roles().isEmpty() ? issuer : limitedAudience(issuer)));
    claims.put("exp", ticket.expires().getEpochSecond());
    claims.put("iat", ticket.issued().getEpochSecond());
    claims.put("jti", ticket.id());
    claims.put("scope", ticket.scope().wireName());
    claims.put("authrealm", ticket.realm().text());
    claims.put("authmethod", ticket.authmethod());
    if (ticket.clientId() != null) {
      claims.put("client_id", ticket.clientId());
    }
    if (ticket.deviceId() != null) {
      claims.put("device_id", ticket.deviceId());
    }
    if (!ticket.roles().isEmpty()) {
      claims.put(ROLES, ticket.roles().stream().sorted().toList());
    }
    return claims;
  }

  static String write(Ticket ticket) {
    Map<String, Object> kept = claims(ticket);
    kept.put(KEY_ID, ticket.keyId());
    if (ticket.opener() != null) {
      kept.put(OPENER, ticket.opener());
    }
    return JSONObjectUtils.toJSONString(kept);
  }

  static Ticket read(String text) {
    try {
      Map<String, Object> kept = JSONObjectUtils.parse(text);
      List<String> roles = JSONObjectUtils.getStringList(kept, ROLES);
      return new Ticket(
          required(kept, "jti"),
          Uri.of(required(kept, "iss")),
          Uri.of(required(kept, "authrealm")),
          required(kept, "sub"),
          TicketScope.ofWireName(required(kept, "scope")),
          textOrNull(kept, "client_id"),
          textOrNull(kept, "device_id"),
          required(kept, "authmethod"),
          textOrNull(kept, OPENER),
          required(kept, KEY_ID),
          Instant.ofEpochSecond(JSONObjectUtils.getLong(kept, "iat")),
          Instant.ofEpochSecond(JSONObjectUtils.getLong(kept, "exp")),
          roles == null ? Set.of() : Copies.ofSet(roles));
    } catch (ParseException e) {
      throw new IllegalArgumentException("this is not a stored ticket", e);
    }
  }

  /** Reads the end of a stored browser login. An unreadable login has ended. */
  static Instant expiryOfLogin(String text) {
    try {
      return Instant.ofEpochMilli(JSONObjectUtils.getLong(JSONObjectUtils.parse(text), "expires"));
    } catch (ParseException unreadable) {
      return Instant.EPOCH;
    }
  }

  private static String required(Map<String, Object> kept, String key) {
    String text = textOrNull(kept, key);
    if (text == null) {
      throw new IllegalArgumentException("a stored ticket has no " + key);
    }
    return text;
  }

  private static @Nullable String textOrNull(Map<String, Object> kept, String key) {
    return kept.get(key) instanceof String text ? text : null;
  }

  static void remove(SecretStore.Writing writing, Ticket ticket) {
    writing.remove(ticket.realm(), KIND, ticket.id());
  }
}
