package io.starling.security.model;

import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.PresenceUris;
import io.starling.router.port.Privilege;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The names of the permissions that the router checks. */
public final class Permission {

  /** To call a procedure, the router's own included. */
  public static final String CALL = "wamp.call";

  /** To register a procedure or a pattern. */
  public static final String REGISTER = "wamp.register";

  /** To publish to a topic. */
  public static final String PUBLISH = "wamp.publish";

  /** To subscribe to a topic or a pattern, those of the router's own events included. */
  public static final String SUBSCRIBE = "wamp.subscribe";

  /** To issue a ticket; checked on {@link #TICKET_SCOPE} plus the ticket's scope. */
  public static final String ISSUE = "starling.issue";

  /** The prefix of the resources of {@link #ISSUE}. */
  public static final String TICKET_SCOPE = "starling.ticket.scope.";

  /** {@link #ISSUE}, as Bondy calls it. */
  public static final String BONDY_ISSUE = "bondy.issue";

  /** {@link #TICKET_SCOPE}, as Bondy calls it. */
  public static final String BONDY_TICKET_SCOPE = "bondy.ticket.scope.";

  /** The permissions that are checked, and Bondy's that are accepted but unused. */
  private static final List<String> KNOWN =
      List.of(
          CALL,
          REGISTER,
          PUBLISH,
          SUBSCRIBE,
          ISSUE,
          BONDY_ISSUE,
          PresenceUris.JOIN_PERMISSION,
          PresenceUris.WATCH_PERMISSION,
          Privilege.DISCLOSE_CALLER.permission(),
          Privilege.DISCLOSE_PUBLISHER.permission(),
          Privilege.FORCE_REREGISTER.permission(),
          Privilege.READ_TASKS.permission(),
          "wamp.cancel",
          "wamp.unregister",
          "wamp.unsubscribe",
          "wamp.disclose_caller",
          "wamp.disclose_publisher");

  private Permission() {}

  /**
   * Returns an error message for a likely typo, such as {@code call} or {@code wamp.cal}. Returns
   * null for other names, because applications can define their own.
   */
  public static @Nullable String mistake(String permission) {
    if (KNOWN.contains(permission)) {
      return null;
    }
    String lower = permission.toLowerCase(Locale.ROOT);
    for (String known : KNOWN) {
      if (known.equals(lower) || known.equals("wamp." + lower)) {
        return "'" + permission + "' is not a permission; did you mean '" + known + "'?";
      }
    }
    if (lower.equals("starling.presence") || lower.startsWith("starling.presence.")) {
      return "'"
          + permission
          + "' is not a permission; presence has '"
          + PresenceUris.JOIN_PERMISSION
          + "' and '"
          + PresenceUris.WATCH_PERMISSION
          + "'";
    }
    return lower.startsWith("wamp.")
        ? "'"
            + permission
            + "' is not a permission; the router checks "
            + String.join(", ", KNOWN.subList(0, 4))
        : null;
  }

  /** Returns the permission that an action needs. */
  public static String of(Action action) {
    return switch (action) {
      case CALL -> CALL;
      case REGISTER -> REGISTER;
      case PUBLISH -> PUBLISH;
      case SUBSCRIBE -> SUBSCRIBE;
    };
  }
}
