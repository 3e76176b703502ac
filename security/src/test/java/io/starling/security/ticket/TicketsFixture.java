package io.starling.security.ticket;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.router.port.Principal;
import io.starling.router.port.RealmSettings;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.User;
import io.starling.security.token.BreakableSecrets;
import io.starling.security.token.MutableClock;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.TokenException;
import io.starling.security.token.TokenVerifier;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/** Tickets of four realms, two of which share a single sign-on realm. */
abstract class TicketsFixture {

  static final Uri SSO = Uri.of("com.sso");
  static final Uri SHOP = Uri.of("com.shop");
  static final Uri BANK = Uri.of("com.bank");
  static final Uri OTHER = Uri.of("com.other");

  static final TicketSettings SETTINGS =
      new TicketSettings(Duration.ofDays(1), Duration.ofDays(7), null, 3);

  final MutableClock clock = new MutableClock();
  final SecurityDirectory directory = new SecurityDirectory();
  final BreakableSecrets secrets = new BreakableSecrets(directory);
  final RealmKeys keys = new RealmKeys(secrets, SETTINGS.maxExpiryTime(), clock);
  final Tickets tickets = open(keys);
  final List<String> revoked = new ArrayList<>();

  Tickets open(RealmKeys with) {
    return new Tickets(
        directory,
        with,
        new TokenVerifier(clock, Duration.ofSeconds(10)),
        SETTINGS,
        secrets,
        clock);
  }

  @BeforeEach
  void addRealms() {
    directory.merge(RealmContent.empty(definition(SSO, true, null)));
    directory.merge(RealmContent.empty(definition(SHOP, false, SSO)));
    directory.merge(RealmContent.empty(definition(BANK, false, SSO)));
    directory.merge(RealmContent.empty(definition(OTHER, false, null)));
    for (Uri realm : List.of(SHOP, BANK)) {
      directory.putUser(realm, ssoUser("ann"));
      directory.putUser(realm, User.of("bob"));
    }
    directory.putUser(SSO, User.of("ann"));
    directory.putUser(OTHER, User.of("ann"));
    tickets.onRevoked(ticket -> revoked.add(ticket.id()));
  }

  private static RealmDefinition definition(Uri uri, boolean isSso, @Nullable Uri sso) {
    return new RealmDefinition(
        uri, "", false, null, isSso, sso, null, null, null, RealmSettings.lenient(uri));
  }

  private static User ssoUser(String name) {
    return new User(name, List.of(), Set.of(), Set.of(), Set.of(), true, Map.of(), SSO);
  }

  private static TicketRequest request(String authid, TicketScope scope) {
    return new TicketRequest(
        SHOP, authid, "wampcra", scope, scope.isForClient() ? "app" : null, null, null);
  }

  static TicketRequest forDevice(String authid, String device) {
    return new TicketRequest(SHOP, authid, "wampcra", TicketScope.LOCAL, null, device, null);
  }

  Tickets.Issued issue(String authid, TicketScope scope) {
    return tickets.issue(request(authid, scope));
  }

  void assertRefused(Uri realm, Tickets.Issued issued, String why) {
    assertThatThrownBy(() -> tickets.verify(realm, issued.token()))
        .isInstanceOf(TokenException.class)
        .hasMessageContaining(why);
  }

  Tickets.Issued issueWith(String method, @Nullable String credential, Set<String> roles) {
    Ticket opener = credential == null ? null : tickets.find(SHOP, credential);
    return tickets.issue(
        new TicketRequest(
            SHOP,
            "bob",
            method,
            TicketScope.LOCAL,
            null,
            method,
            null,
            credential,
            roles,
            opener != null && !opener.roles().isEmpty()));
  }

  static Principal session(String user, String method, String credential) {
    return new Principal(
        user, "", method, "", Map.of(), new Principal.Rights(user, Set.of("all")), credential);
  }

  static Principal session(Tickets.Issued issued) {
    return session(issued.ticket().authid(), "ticket", issued.ticket().id());
  }

  AtomicBoolean watchSession(Tickets.Issued issued) {
    Principal session = session(issued);
    AtomicBoolean isClosed = new AtomicBoolean();
    tickets.onSessionsRevoked(
        (realm, which) -> isClosed.compareAndSet(false, realm.equals(SHOP) && which.test(session)));
    return isClosed;
  }
}
