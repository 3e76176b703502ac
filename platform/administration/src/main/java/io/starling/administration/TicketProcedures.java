package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofUser;
import static io.starling.administration.Argument.array;
import static io.starling.administration.Argument.duration;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.text;

import io.starling.router.port.Principal;
import io.starling.security.authentication.Roles;
import io.starling.security.authorization.Explanation;
import io.starling.security.authorization.Policy;
import io.starling.security.authorization.Subjects;
import io.starling.security.directory.Realm;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Permission;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.security.ticket.Ticket;
import io.starling.security.ticket.TicketRefused;
import io.starling.security.ticket.TicketRequest;
import io.starling.security.ticket.TicketScope;
import io.starling.security.ticket.Tickets;
import io.starling.security.token.TokenException;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.ticket.*}. Users issue, list and revoke their own tickets. Only
 * administrators can access other users' tickets.
 */
final class TicketProcedures {

  private static final int NAME_LENGTH = 254;
  private static final String INVALID_TICKET = "invalid_ticket";

  /** The noun in the error for accessing another user's tickets. */
  private static final String TICKETS = "tickets";

  /** Selects all users. No user can have this name. */
  private static final String EVERYBODY = Role.ALL.toString();

  private static final String TICKET_SHAPE =
      """
      Ticket {
        id: string, authid: string, authrealm: string, authmethod: string, issued_at: integer,
        expires_at: integer, roles?: string[],
        scope: {type: string, realm: string | null, client_id: string | null,
          device_id: string | null}
      }
      """;

  private final AdminContext context;
  private final Tickets tickets;

  TicketProcedures(AdminContext context, Tickets tickets) {
    this.context = context;
    this.tickets = tickets;
  }

  List<AdminProcedure> all() {
    return List.of(
        ofUser("ticket.issue", this::issue)
            .returns("IssuedTicket {ticket: string, ...Ticket}")
            .keywords(
                duration("expiry_time_secs"),
                flag("allow_sso"),
                text("client_id"),
                text("client_ticket").secret(),
                text("device_id"),
                array("roles"))
            .ignoresFromBondy("client_instance_id")
            .tells("ticket.issued"),
        ofUser("ticket.verify", call -> view(verified(call, call.text(0))), text("ticket"))
            .returns(TICKET_SHAPE),
        ofUser("ticket.revoke", this::revoke, text("ticket").secret())
            .returnsNothing()
            .keywords(flag("logout"))
            .tells("ticket.revoked")
            .at("DELETE /realms/{realm}/tickets/{id}"),
        ofUser("ticket.revoke_all", this::revokeAll, text("username").optional())
            .returns("integer")
            .tells("ticket.all_revoked")
            .at("DELETE /realms/{realm}/users/{name}/tickets"),
        ofUser("ticket.list", this::list, text("username").optional())
            .returns("Ticket[]")
            .inPages()
            .at("GET /realms/{realm}/users/{name}/tickets"));
  }

  // ---------------------------------------------------------------------------- issuing

  private Object issue(AdminCall call) {
    Principal caller = call.call().principal();
    Realm realm = call.realm();
    if (!realm.uri().equals(call.call().realm())) {
      throw AdminException.invalid("a ticket can be issued only in the session's realm");
    }
    User user = context.userOf(call.call());
    if (user == null) {
      throw new AdminException("no_such_user", "there is no user " + caller.authid());
    }
    String client = client(call, user.username());
    checkMethod(caller, client != null);
    Set<String> roles = roles(call, caller);
    // The names of groups mean nothing in other realms.
    boolean isSso =
        call.flagKeyword("allow_sso", true) && isOfSsoRealm(realm, user) && roles.isEmpty();
    TicketScope scope = TicketScope.of(isSso, client != null);
    if (!mayIssue(realm, caller, scope)) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "issuing this ticket needs a grant of "
              + Permission.ISSUE
              + " on "
              + Permission.TICKET_SCOPE
              + scope.wireName());
    }
    String device = name(call, "device_id");
    long seconds =
        call.secondsKeyword("expiry_time_secs", tickets.settings().expiryTime().toSeconds());
    Duration longest = tickets.settings().maxExpiryTime();
    Tickets.Issued issued =
        issue(
            new TicketRequest(
                realm.uri(),
                user.username(),
                caller.authmethod(),
                scope,
                client,
                device,
                seconds > longest.toSeconds() ? longest : Duration.ofSeconds(seconds),
                caller.credential(),
                roles,
                !caller.roleLimit().isEmpty()));
    call.about(issued.ticket().authid());
    call.record("id", issued.ticket().id());
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("ticket", issued.token());
    view.putAll(view(issued.ticket()));
    return view;
  }

  private Tickets.Issued issue(TicketRequest request) {
    try {
      return tickets.issue(request);
    } catch (TicketRefused refused) {
      throw new AdminException(AdminException.NOT_AUTHORIZED, String.valueOf(refused.getMessage()));
    }
  }

  /** Returns the groups that a new ticket is limited to; empty for no limit. */
  private static Set<String> roles(AdminCall call, Principal caller) {
    Object given = call.call().kwargs().get("roles");
    if (given == null) {
      // A caller who knows the password could log in with all roles anyway.
      return caller.credential() == null ? Set.of() : Roles.limitOf(caller.rights());
    }
    if (!(given instanceof List<?> names) || names.isEmpty()) {
      throw AdminException.invalid("roles: expected a list of at least one group");
    }
    Set<String> held = Roles.groupsOf(call.realm(), caller.rights());
    Set<String> roles = new HashSet<>();
    for (Object name : names) {
      if (!(name instanceof String group) || !held.contains(group)) {
        throw AdminException.invalid(
            "roles: this session does not have the role "
                + name
                + "; it has "
                + new TreeSet<>(held));
      }
      roles.add(group);
    }
    return roles;
  }

  private static boolean isOfSsoRealm(Realm realm, User user) {
    Realm sso = realm.ssoRealm();
    return sso != null && Objects.equals(sso.uri(), user.ssoRealmUri());
  }

  private void checkMethod(Principal caller, boolean isForClient) {
    AuthMethod method = AuthMethod.of(caller.authmethod());
    if (method == null || !tickets.settings().allows(method)) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "a session authenticated by " + caller.authmethod() + " cannot issue tickets");
    }
    if (Ticket.idOf(caller) != null && !isForClient) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "a session authenticated by a ticket can issue tickets only for a client application");
    }
  }

  /** Returns the client that the ticket is for, or null. */
  private @Nullable String client(AdminCall call, String user) {
    String named = name(call, "client_id");
    String token = call.textKeyword("client_ticket");
    if (token == null) {
      if (named != null && !isUser(call.realm(), named)) {
        throw new AdminException("no_such_user", "there is no user " + named);
      }
    } else {
      Ticket of = verified(call, token);
      if (of.scope().isForClient()) {
        throw AdminException.invalid(
            "client_ticket: must be the client application's own ticket, not one that a user issued"
                + " for it");
      }
      if (named != null && !named.equals(of.authid())) {
        throw AdminException.invalid("client_id: does not match the owner of client_ticket");
      }
      named = of.authid();
    }
    if (user.equals(named)) {
      throw AdminException.invalid(
          "a user cannot be the client of their own ticket; name another client");
    }
    return named;
  }

  private static boolean isUser(Realm realm, String name) {
    Realm sso = realm.ssoRealm();
    return realm.user(name) != null || (sso != null && sso.user(name) != null);
  }

  private static @Nullable String name(AdminCall call, String keyword) {
    String name = call.textKeyword(keyword);
    if (name != null && (name.isEmpty() || name.length() > NAME_LENGTH)) {
      throw AdminException.invalid(keyword + ": expected 1 to " + NAME_LENGTH + " characters");
    }
    return name;
  }

  /** Returns whether either name of the permission is granted, and neither denied. */
  private static boolean mayIssue(Realm realm, Principal caller, TicketScope scope) {
    Policy.Subject subject = Subjects.of(realm, caller.rights());
    if (subject == null) {
      return false;
    }
    boolean isAllowed = false;
    for (String[] names :
        new String[][] {
          {Permission.ISSUE, Permission.TICKET_SCOPE},
          {Permission.BONDY_ISSUE, Permission.BONDY_TICKET_SCOPE}
        }) {
      Explanation.Outcome outcome =
          subject
              .explain(names[0], Uri.of(names[1] + scope.wireName()), MatchPolicy.EXACT)
              .outcome();
      if (outcome == Explanation.Outcome.DENIED) {
        return false;
      }
      isAllowed = isAllowed || outcome == Explanation.Outcome.ALLOWED;
    }
    return isAllowed;
  }

  // ---------------------------------------------------------------------------- others

  private Ticket verified(AdminCall call, String token) {
    try {
      return tickets.verify(call.realm().uri(), token);
    } catch (TokenException refusal) {
      throw new AdminException(INVALID_TICKET, "the ticket is invalid: " + refusal.why());
    }
  }

  private @Nullable Object revoke(AdminCall call) {
    String named = call.text(0);
    Ticket ticket = Tickets.isTicket(named) ? verified(call, named) : byId(call, named);
    context.checkOwner(call, ticket.authid(), TICKETS);
    if (!reachOf(call).test(ticket)) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED, "this ticket has more roles than your session");
    }
    call.about(ticket.authid());
    call.record("id", ticket.id());
    if (call.flagKeyword("logout", false)) {
      tickets.logOut(ticket);
    } else {
      tickets.revoke(ticket);
    }
    return null;
  }

  private Predicate<Ticket> reachOf(AdminCall call) {
    String own = call.call().principal().credential();
    return ticket -> ticket.id().equals(own) || context.reaches(call, ticket.roles());
  }

  private Ticket byId(AdminCall call, String id) {
    Ticket ticket = tickets.find(call.realm().uri(), id);
    if (ticket == null
        || !(context.isAboutTheCaller(call, ticket.authid())
            || context.mayForOthers(call.call()))) {
      throw new AdminException(INVALID_TICKET, "there is no such ticket");
    }
    return ticket;
  }

  private Object revokeAll(AdminCall call) {
    String authid = owner(call);
    call.about(authid);
    Uri realm = call.realm().uri();
    if (context.reaches(call, Set.of())) {
      return tickets.revokeAll(realm, authid);
    }
    List<Ticket> reached = tickets.of(realm, authid).stream().filter(reachOf(call)).toList();
    reached.forEach(tickets::revoke);
    return reached.size();
  }

  private Object list(AdminCall call) {
    String authid = owner(call);
    Uri realm = call.realm().uri();
    return Pages.of(
        call,
        authid.equals(EVERYBODY)
            ? tickets.of(realm)
            : tickets.of(realm, authid).stream().filter(reachOf(call)),
        Ticket::id,
        TicketProcedures::view);
  }

  private String owner(AdminCall call) {
    String authid = call.has(0) ? call.text(0) : call.call().principal().authid();
    context.checkOwner(call, authid, TICKETS);
    return authid;
  }

  /** Returns a ticket's metadata, without the token. */
  private static Map<String, @Nullable Object> view(Ticket ticket) {
    Map<String, @Nullable Object> scope = new LinkedHashMap<>();
    scope.put("type", ticket.scope().wireName());
    scope.put("realm", ticket.scope().isSso() ? null : ticket.realm().text());
    scope.put("client_id", ticket.clientId());
    scope.put("device_id", ticket.deviceId());
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("id", ticket.id());
    view.put("authid", ticket.authid());
    view.put("authrealm", ticket.realm().text());
    view.put("authmethod", ticket.authmethod());
    view.put("issued_at", ticket.issued().getEpochSecond());
    view.put("expires_at", ticket.expires().getEpochSecond());
    view.put("scope", scope);
    if (!ticket.roles().isEmpty()) {
      view.put("roles", ticket.roles().stream().sorted().toList());
    }
    return view;
  }
}
