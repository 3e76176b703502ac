package io.starling.security.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.Principal;
import io.starling.router.port.RealmSettings;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.User;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.password.PasswordSettings;
import io.starling.security.password.Passwords;
import io.starling.security.token.BreakableSecrets;
import io.starling.security.token.CookieCredential;
import io.starling.security.token.MutableClock;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.SecretStore;
import io.starling.security.token.TokenException;
import io.starling.security.token.TokenVerifier;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TicketsTest {

  private static final Uri SSO = Uri.of("com.sso");
  private static final Uri SHOP = Uri.of("com.shop");
  private static final Uri BANK = Uri.of("com.bank");
  private static final Uri OTHER = Uri.of("com.other");

  private static final TicketSettings SETTINGS =
      new TicketSettings(Duration.ofDays(1), Duration.ofDays(7), null, 3);

  private final MutableClock clock = new MutableClock();
  private final SecurityDirectory directory = new SecurityDirectory();
  private final BreakableSecrets secrets = new BreakableSecrets(directory);
  private final RealmKeys keys = new RealmKeys(secrets, SETTINGS.maxExpiryTime(), clock);
  private final Tickets tickets = open(keys);
  private final List<String> revoked = new ArrayList<>();

  private Tickets open(RealmKeys with) {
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

  private static TicketRequest forDevice(String authid, String device) {
    return new TicketRequest(SHOP, authid, "wampcra", TicketScope.LOCAL, null, device, null);
  }

  private Tickets.Issued issue(String authid, TicketScope scope) {
    return tickets.issue(request(authid, scope));
  }

  private void assertRefused(Uri realm, Tickets.Issued issued, String why) {
    assertThatThrownBy(() -> tickets.verify(realm, issued.token()))
        .isInstanceOf(TokenException.class)
        .hasMessageContaining(why);
  }

  @ParameterizedTest
  @EnumSource(TicketScope.class)
  void ticketSaysWhatWasAskedFor(TicketScope scope) throws TokenException {
    Tickets.Issued issued = issue("ann", scope);

    assertThat(Tickets.isTicket(issued.token())).isTrue();
    assertThat(tickets.verify(SHOP, issued.token())).isEqualTo(issued.ticket());
    Ticket ticket = issued.ticket();
    assertThat(ticket.realm()).isEqualTo(SHOP);
    assertThat(ticket.issuer()).isEqualTo(scope.isSso() ? SSO : SHOP);
    assertThat(ticket.scope()).isEqualTo(scope);
    assertThat(ticket.clientId()).isEqualTo(scope.isForClient() ? "app" : null);
    assertThat(ticket.issued()).isEqualTo(clock.instant());
    assertThat(ticket.expires()).isEqualTo(clock.instant().plus(Duration.ofDays(1)));
    assertThat(issued.toString()).doesNotContain(issued.token());
  }

  @Test
  void claimsAreRegisteredOnesAsOtherLibrariesReadThem() throws Exception {
    Tickets.Issued issued = issue("ann", TicketScope.CLIENT_SSO);

    var token = com.nimbusds.jwt.SignedJWT.parse(issued.token());

    assertThat(token.getHeader().getAlgorithm().getName()).isEqualTo("ES256");
    assertThat(token.getHeader().getType().getType()).isEqualTo("ticket+jwt");
    assertThat(token.getHeader().getKeyID()).isEqualTo(keys.signing(SSO).id());
    var claims = token.getJWTClaimsSet();
    assertThat(claims.getIssuer()).isEqualTo("com.sso");
    assertThat(claims.getAudience()).containsExactly("com.sso");
    assertThat(claims.getSubject()).isEqualTo("ann");
    assertThat(claims.getJWTID()).isEqualTo(issued.ticket().id());
    assertThat(claims.getExpirationTime().toInstant()).isEqualTo(issued.ticket().expires());
    assertThat(claims.getIssueTime().toInstant()).isEqualTo(issued.ticket().issued());
    assertThat(claims.getStringClaim("scope")).isEqualTo("client_sso");
    assertThat(claims.getStringClaim("authrealm")).isEqualTo("com.shop");
    assertThat(claims.getStringClaim("client_id")).isEqualTo("app");
  }

  @Test
  void localTicketIsOfNoUseElsewhere() {
    Tickets.Issued issued = issue("ann", TicketScope.LOCAL);

    assertRefused(BANK, issued, "are not accepted here");
    assertRefused(SSO, issued, "are not accepted here");
    assertRefused(OTHER, issued, "are not accepted here");
  }

  @Test
  void ticketOfSingleSignOnIsGoodInItsRealmsOnly() throws TokenException {
    Tickets.Issued issued = issue("ann", TicketScope.SSO);

    assertThat(tickets.verify(BANK, issued.token())).isEqualTo(issued.ticket());
    assertRefused(OTHER, issued, "are not accepted here");
    assertThat(tickets.realmsOf(issued.ticket())).containsExactlyInAnyOrder(SHOP, BANK);
    assertThat(tickets.of(BANK, "ann")).containsExactly(issued.ticket());
  }

  @Test
  void whoIsNoUserOfASingleSignOnRealmGetsNoTicketForIt() {
    assertThatThrownBy(() -> issue("bob", TicketScope.SSO))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> issue("nobody", TicketScope.LOCAL))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void anotherTicketForTheSameUseTakesItsPlace() throws TokenException {
    Tickets.Issued first = issue("ann", TicketScope.LOCAL);
    Tickets.Issued sso = issue("ann", TicketScope.SSO);
    Tickets.Issued phone = tickets.issue(forDevice("ann", "phone"));
    Tickets.Issued second = issue("ann", TicketScope.LOCAL);

    assertRefused(SHOP, first, "replaced by a newer ticket");
    for (Tickets.Issued good : List.of(sso, phone, second)) {
      assertThat(tickets.verify(SHOP, good.token())).isEqualTo(good.ticket());
    }
    assertThat(revoked).isEmpty();
  }

  @Test
  void moreThanAUserMayHavePushOutTheOneThatExpiresFirst() {
    Tickets.Issued first = tickets.issue(forDevice("ann", "d0"));
    for (int i = 1; i <= 3; i++) {
      clock.advance(Duration.ofSeconds(1));
      tickets.issue(forDevice("ann", "d" + i));
    }

    assertThat(tickets.of(SHOP, "ann"))
        .extracting(Ticket::deviceId)
        .containsExactly("d1", "d2", "d3");
    assertRefused(SHOP, first, "it was revoked");
    assertThat(secrets.all("ticket")).hasSize(3);
  }

  @Test
  void ticketsStayGoodWhenTheClockIsSetBack() throws TokenException {
    Tickets.Issued issued = issue("ann", TicketScope.LOCAL);
    clock.advance(Duration.ofHours(-1));
    assertThat(tickets.verify(SHOP, issued.token())).isEqualTo(issued.ticket());
  }

  @Test
  void ticketsExpire() throws TokenException {
    Tickets.Issued issued = issue("ann", TicketScope.LOCAL);
    clock.advance(Duration.ofSeconds(-10));
    assertThat(tickets.verify(SHOP, issued.token())).as("of a node that is ahead").isNotNull();
    clock.advance(Duration.ofDays(1).plusSeconds(9));
    assertThat(tickets.verify(SHOP, issued.token())).isNotNull();
    clock.advance(Duration.ofSeconds(1));
    assertRefused(SHOP, issued, "it has expired");
    assertThat(tickets.of(SHOP, "ann")).isEmpty();
  }

  @Test
  void nobodyGetsALongerTimeThanTheLongest() {
    Tickets.Issued issued =
        tickets.issue(
            new TicketRequest(
                SHOP, "ann", "wampcra", TicketScope.LOCAL, null, null, Duration.ofDays(400)));

    assertThat(issued.ticket().expires()).isEqualTo(clock.instant().plus(Duration.ofDays(7)));
  }

  // ---------------------------------------------------------------------------- revocation

  @Test
  void revokedTicketIsOfNoUseAtOnceAndToldOf() {
    Tickets.Issued issued = issue("ann", TicketScope.LOCAL);

    assertThat(tickets.revoke(issued.ticket())).isTrue();
    assertThat(tickets.revoke(issued.ticket())).isFalse();

    assertRefused(SHOP, issued, "it was revoked");
    assertThat(tickets.whileGood(issued.ticket(), () -> revoked.add("used"))).isFalse();
    assertThat(revoked).containsExactly(issued.ticket().id());
    assertThat(secrets.all("ticket")).isEmpty();
  }

  @Test
  void allTicketsOfAUserAreRevokedAndNoOthers() throws TokenException {
    Tickets.Issued bobs = issue("bob", TicketScope.LOCAL);
    issue("ann", TicketScope.LOCAL);
    issue("ann", TicketScope.SSO);

    assertThat(tickets.revokeAll(SHOP, "ann")).isEqualTo(2);

    assertThat(tickets.of(SHOP, "ann")).isEmpty();
    assertThat(tickets.verify(SHOP, bobs.token())).isEqualTo(bobs.ticket());
  }

  @Test
  void aTicketTakesThoseAlongThatWereIssuedInItsSessions() {
    Tickets.Issued first = issue("ann", TicketScope.SSO);
    Tickets.Issued second = issueIn(first, "app");
    Tickets.Issued third = issueIn(second, "other");
    Tickets.Issued ofOthers = issue("ann", TicketScope.LOCAL);

    tickets.revoke(first.ticket());

    assertRefused(SHOP, second, "it was revoked");
    assertRefused(SHOP, third, "it was revoked");
    assertThat(tickets.of(SHOP, "ann")).containsExactly(ofOthers.ticket());
    assertThat(revoked).hasSize(3);
  }

  /** The other node could not know of what was issued here meanwhile. */
  @Test
  void soDoesATicketThatAnotherNodeHasRevoked() throws InterruptedException {
    Tickets.Issued first = issue("ann", TicketScope.LOCAL);
    Tickets.Issued second = issueIn(first, "app");
    CountDownLatch both = new CountDownLatch(2);
    tickets.onRevoked(_ -> both.countDown());

    secrets.change(
        writing -> {
          writing.remove(SHOP, "ticket", first.ticket().id());
          return true;
        });

    assertThat(both.await(60, TimeUnit.SECONDS)).isTrue();
    assertRefused(SHOP, second, "it was revoked");
  }

  private Tickets.Issued issueIn(Tickets.Issued session, String client) {
    return tickets.issue(
        new TicketRequest(
            SHOP,
            "ann",
            "ticket",
            TicketScope.CLIENT_LOCAL,
            client,
            null,
            null,
            session.ticket().id(),
            Set.of(),
            false));
  }

  @Test
  void ticketsForAClientGoWithTheClient() {
    Map<String, Runnable> changes = new HashMap<>();
    changes.put("deleted", () -> directory.removeUser(SHOP, "app"));
    changes.put("disabled", () -> directory.putUser(SHOP, User.of("app").withEnabled(false)));
    changes.forEach(
        (name, change) -> {
          directory.putUser(SHOP, User.of("app"));
          directory.putUser(OTHER, User.of("app"));
          issue("ann", TicketScope.CLIENT_LOCAL);
          directory.removeUser(OTHER, "app");
          assertThat(tickets.of(SHOP, "ann")).as("another app").hasSize(1);

          change.run();

          assertThat(tickets.of(SHOP, "ann")).as(name).isEmpty();
        });
    assertThat(revoked).hasSize(2);
  }

  @Test
  void ticketsGoWithTheirUserHisPasswordAndHisKeys() {
    Map<String, Runnable> changes = new HashMap<>();
    changes.put("deleted", () -> directory.removeUser(SHOP, "bob"));
    changes.put("disabled", () -> directory.putUser(SHOP, User.of("bob").withEnabled(false)));
    changes.put(
        "keys",
        () -> directory.putUser(SHOP, User.of("bob").withAuthorizedKeys(Set.of("a".repeat(64)))));
    changes.forEach(
        (name, change) -> {
          directory.putUser(SHOP, User.of("bob"));
          Tickets.Issued issued = issue("bob", TicketScope.LOCAL);
          change.run();
          assertThat(tickets.of(SHOP, "bob")).as(name).isEmpty();
          assertRefused(SHOP, issued, "it was revoked");
        });
    assertThat(revoked).hasSize(3);
  }

  @Test
  void otherChangesOfAUserLeaveHisTickets() throws TokenException {
    Tickets.Issued issued = issue("bob", TicketScope.LOCAL);

    directory.putUser(
        SHOP,
        new User(
            "bob", List.of(), Set.of(), Set.of(), Set.of("bobby"), true, Map.of("a", 1), null));

    assertThat(tickets.verify(SHOP, issued.token())).isEqualTo(issued.ticket());
  }

  @Test
  void anotherFormOfTheSamePasswordLeavesTickets() throws TokenException {
    Passwords passwords = new Passwords(PasswordSettings.DEFAULT);
    List<PasswordRecord> forms = passwords.make("open sesame", List.of(AuthMethod.WAMPCRA));
    Tickets.Issued issued = issue("bob", TicketScope.LOCAL);

    assertThat(directory.restatePasswords(SHOP, "bob", List.of(), forms)).isTrue();

    assertThat(tickets.verify(SHOP, issued.token())).isEqualTo(issued.ticket());
    directory.putUser(SHOP, User.of("bob"));
    assertRefused(SHOP, issued, "it was revoked");
  }

  @Test
  void ticketsOfSingleSignOnGoWithTheUserOfEitherRealm() {
    Tickets.Issued issued = issue("ann", TicketScope.SSO);
    directory.putUser(SSO, User.of("ann").withEnabled(false));
    assertRefused(BANK, issued, "it was revoked");

    directory.putUser(SSO, User.of("ann"));
    Tickets.Issued another = issue("ann", TicketScope.SSO);
    directory.removeUser(BANK, "ann");
    assertThat(revoked).doesNotContain(another.ticket().id());
    directory.removeUser(SHOP, "ann");
    assertThat(revoked).contains(another.ticket().id());
  }

  @Test
  void ticketsGoWithTheirRealmAndItsKeys() {
    Tickets.Issued issued = issue("bob", TicketScope.LOCAL);

    directory.remove(SHOP);

    assertThat(revoked).containsExactly(issued.ticket().id());
    assertThat(keys.of(SHOP)).isEmpty();
    assertThat(secrets.all("signing_key")).isEmpty();
    addRealms();
    assertThat(open(keys).of(SHOP, "bob")).isEmpty();
  }

  @Test
  void rotationKeepsTicketsAndRevocationOfTheKeyDoesNot() throws TokenException {
    Tickets.Issued issued = issue("bob", TicketScope.LOCAL);
    String old = keys.signing(SHOP).id();
    keys.rotate(SHOP);
    Tickets.Issued later = tickets.issue(forDevice("bob", "phone"));

    assertThat(tickets.verify(SHOP, issued.token())).isEqualTo(issued.ticket());
    keys.revoke(SHOP, old);

    assertThat(revoked).containsExactly(issued.ticket().id());
    assertRefused(SHOP, issued, "has no key " + old);
    assertThat(tickets.verify(SHOP, later.token())).isEqualTo(later.ticket());
  }

  // ---------------------------------------------------------------------------- keeping

  @Test
  void anotherProcessGoesOnWithWhatWasKept() throws TokenException {
    Tickets.Issued gone = issue("ann", TicketScope.LOCAL);
    Tickets.Issued sso = issue("ann", TicketScope.CLIENT_SSO);
    Tickets.Issued phone = tickets.issue(forDevice("bob", "phone"));
    tickets.revoke(gone.ticket());

    Tickets reopened = open(new RealmKeys(secrets, SETTINGS.maxExpiryTime(), clock));

    assertThat(reopened.verify(BANK, sso.token())).isEqualTo(sso.ticket());
    assertThat(reopened.verify(SHOP, phone.token())).isEqualTo(phone.ticket());
    assertThatThrownBy(() -> reopened.verify(SHOP, gone.token()))
        .isInstanceOf(TokenException.class);
    clock.advance(Duration.ofDays(2));
    assertThat(open(new RealmKeys(secrets, SETTINGS.maxExpiryTime(), clock)).of(SHOP, "bob"))
        .isEmpty();
  }

  @Test
  void ticketThatCannotBeKeptIsNotIssued() {
    keys.signing(SHOP);
    secrets.broken = true;

    assertThatThrownBy(() -> issue("bob", TicketScope.LOCAL)).hasMessage("the disk is full");
    assertThat(tickets.of(SHOP, "bob")).isEmpty();
  }

  @Test
  void tokensOfOtherKindsAreNoTickets() {
    String token = keys.sign(SHOP, "JWT", Map.of("iss", "com.shop", "sub", "ann"));

    assertThat(Tickets.isTicket(token)).isFalse();
    assertThat(Tickets.isTicket("a password. with two. dots")).isFalse();
    assertThatThrownBy(() -> tickets.verify(SHOP, token))
        .isInstanceOf(TokenException.class)
        .hasMessageContaining("not accepted for this purpose");
  }

  @Test
  void aDerivedTicketExpiresWithItsParent() {
    Tickets.Issued parent = issue("ann", TicketScope.LOCAL);
    clock.advance(Duration.ofHours(23));

    assertThat(issueIn(parent, "app").ticket().expires()).isEqualTo(parent.ticket().expires());

    clock.advance(Duration.ofHours(1));
    assertThatThrownBy(() -> issueIn(parent, "app")).isInstanceOf(TicketRefused.class);
  }

  @Test
  void replacingATicketDoesNotEscapeTheRevocationOfItsParent() {
    Tickets.Issued root = issue("ann", TicketScope.LOCAL);
    Tickets.Issued replaced = issueIn(root, "app");
    Tickets.Issued successor = issueIn(replaced, "app");
    AtomicBoolean isClosed = watchSession(replaced);
    Tickets.Issued late = issueIn(replaced, "other");

    tickets.revoke(root.ticket());

    assertRefused(SHOP, successor, "it was revoked");
    assertRefused(SHOP, late, "it was revoked");
    assertThat(isClosed).isTrue();
  }

  @Test
  void aTicketThatAnotherSessionHasReplacedIssuesNone() {
    Tickets.Issued replaced = issue("ann", TicketScope.LOCAL);
    issue("ann", TicketScope.LOCAL);

    assertThatThrownBy(() -> issueIn(replaced, "app")).isInstanceOf(TicketRefused.class);
  }

  @Test
  void anApplicationCanReplaceItsTicketAtEveryLogin() {
    Tickets.Issued root = issue("ann", TicketScope.LOCAL);
    Tickets.Issued current = root;
    for (int login = 0; login < 50; login++) {
      current = issueIn(current, "app");
    }
    Tickets.Issued last = current;
    assertThat(last.ticket().id()).hasSizeLessThan(200);
    assertThatThrownBy(() -> issueIn(last, "other")).hasMessageContaining("limited to 8");

    tickets.revoke(root.ticket());

    assertRefused(SHOP, last, "it was revoked");
  }

  @Test
  void aFullTicketIssuesALimitedOneAtTheUsersLimit() {
    tickets.issue(forDevice("bob", "first"));
    tickets.issue(forDevice("bob", "second"));
    Ticket full = tickets.issue(forDevice("bob", "third")).ticket();

    Ticket limited = issueWith("ticket", full.id(), Set.of("readers")).ticket();

    assertThat(tickets.of(SHOP, "bob")).hasSize(3).contains(limited);
  }

  @Test
  void revokingAllClosesTheSessionsOfReplacedTickets() {
    AtomicBoolean ofBob = watchSession(issue("bob", TicketScope.LOCAL));
    AtomicBoolean ofAnn = watchSession(issue("ann", TicketScope.LOCAL));
    issue("bob", TicketScope.LOCAL);
    issue("ann", TicketScope.LOCAL);
    assertThat(ofBob).isFalse();

    tickets.revokeAll(SHOP, "bob");

    assertThat(ofBob).isTrue();
    assertThat(ofAnn).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTicketFromACookieEndsWithItsLoginButOneFromAPasswordDoesNot(boolean isRevoked)
      throws InterruptedException {
    tickets.revoked().recordIn(SHOP::equals);
    Instant end = clock.instant().plusSeconds(60);
    secrets.change(
        writing -> {
          writing.put(
              new SecretStore.Entry(
                  SHOP,
                  CookieCredential.KIND,
                  "one",
                  "{\"expires\":" + end.toEpochMilli() + "}",
                  end));
          return true;
        });
    Ticket derived = issueWith("cookie", "cookie:one", Set.of()).ticket();
    Ticket lasting = issueWith("wampcra", "cookie:one", Set.of()).ticket();
    assertThat(derived.expires()).isEqualTo(end);
    CountDownLatch ended = new CountDownLatch(1);
    tickets.onRevoked(_ -> ended.countDown());

    secrets.change(
        writing -> {
          writing.remove(SHOP, CookieCredential.KIND, "one");
          if (isRevoked) {
            tickets.revoked().addLogin(writing, SHOP, "one");
          }
          return true;
        });

    assertThat(ended.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(tickets.of(SHOP, "bob")).containsExactly(lasting);
    assertThat(tickets.revoked().contains(SHOP, session("bob", "ticket", derived.id())))
        .isEqualTo(isRevoked);
  }

  @Test
  void aLogoutEndsTicketsAndSessionsAndLeavesTheirWorkRevocable() {
    RevokedCredentials records = tickets.revoked();
    records.recordIn(SHOP::equals);
    Tickets.Issued parent = issue("bob", TicketScope.LOCAL);
    Tickets.Issued child = issueWith("ticket", parent.ticket().id(), Set.of());
    List<AtomicBoolean> areClosed = List.of(watchSession(parent), watchSession(child));

    tickets.logOut(parent.ticket());

    assertThat(areClosed).allMatch(AtomicBoolean::get);
    assertThat(tickets.of(SHOP, "bob")).isEmpty();
    assertThat(List.of(parent, child)).noneMatch(each -> records.contains(SHOP, session(each)));
    tickets.revokeAll(SHOP, "bob");
    assertThat(List.of(parent, child)).allMatch(each -> records.contains(SHOP, session(each)));
  }

  @Test
  void aLateLogoutExplainsARemovalButUndoesNoRevocation() {
    RevokedCredentials records = tickets.revoked();
    records.recordIn(SHOP::equals);
    Tickets.Issued removed = issue("bob", TicketScope.LOCAL);
    Tickets.Issued stolen = issue("ann", TicketScope.LOCAL);
    tickets.revoke(stolen.ticket());
    secrets.change(
        writing -> {
          TicketForm.remove(writing, removed.ticket());
          return true;
        });
    await().until(() -> records.contains(SHOP, session(removed)));

    tickets.logOut(removed.ticket());
    tickets.logOut(stolen.ticket());

    assertThat(records.contains(SHOP, session(removed))).isFalse();
    assertThat(records.contains(SHOP, session(stolen))).isTrue();
  }

  @Test
  void aLateNoticeOfRevokeAllEndsOnlyOlderTickets() {
    for (Uri realm : List.of(SHOP, BANK, SSO)) { // The clock stands still.
      Tickets.Issued older = issue("ann", TicketScope.SSO);
      tickets.revokeAll(realm, "ann");
      Tickets.Issued newer = issue("ann", TicketScope.SSO);
      issue("ann", TicketScope.SSO); // Replaces it.
      AtomicBoolean isOlderClosed = watchSession(older);
      AtomicBoolean isNewerClosed = watchSession(newer);

      SecretStore.Entry notice = secrets.find(realm, "unarchived_ticket_generation", "ann");
      secrets.change(
          writing -> {
            writing.remove(realm, notice.kind(), notice.id());
            return true;
          });
      secrets.change(
          writing -> {
            writing.put(notice);
            return true;
          });

      assertThat(isOlderClosed).isTrue();
      assertThat(isNewerClosed).isFalse();
    }
  }

  @Test
  void aLimitedTicketDisplacesNoWiderOne() {
    Ticket first = tickets.issue(forDevice("bob", "first")).ticket();
    Ticket second = tickets.issue(forDevice("bob", "second")).ticket();
    clock.advance(Duration.ofSeconds(1));
    Ticket limited = issueWith("wampcra", null, Set.of("readers")).ticket();

    issueWith("ticket", limited.id(), Set.of("readers"));

    assertThat(tickets.of(SHOP, "bob")).hasSize(3).contains(first, second);
  }

  @Test
  void recordsTellRevokedCredentialsFromOthersAfterARestartAndManyRevocations() {
    RevokedTokens tokens = new RevokedTokens(secrets, clock);
    tickets.follow(tokens);
    tickets.revoked().recordIn(SHOP::equals);
    Principal replaced = session(issue("bob", TicketScope.LOCAL));
    Tickets.Issued parent = issue("bob", TicketScope.LOCAL);
    Principal replacedChild = session(issueWith("ticket", parent.ticket().id(), Set.of()));
    issueWith("ticket", parent.ticket().id(), Set.of());
    tickets.revoke(parent.ticket());
    Principal beforeAll = session(issue("ann", TicketScope.SSO));
    issue("ann", TicketScope.SSO);
    tickets.revokeAll(BANK, "ann");
    Principal afterAll = session(issue("ann", TicketScope.SSO));
    for (int login = 0; login < 1_500; login++) {
      tokens.revoke(SHOP, "login" + login, clock.instant().plusSeconds(60));
    }
    clock.advance(Duration.ofDays(8));

    RevokedCredentials records = open(keys).revoked();

    assertThat(
            List.of(
                session(parent),
                replacedChild,
                beforeAll,
                session("bob", "oauth2", "key login0.a")))
        .allMatch(who -> records.contains(SHOP, who));
    assertThat(List.of(replaced, afterAll, session("bob", "oauth2", "key other.a")))
        .noneMatch(who -> records.contains(SHOP, who));
    assertThat(records.contains(BANK, beforeAll)).as("in a realm that wants no records").isFalse();
  }

  @Test
  void anOlderNodesRevocationAndARevokedKeyAreRecorded() {
    tickets.revoked().recordIn(SHOP::equals);
    Tickets.Issued removed = issue("bob", TicketScope.LOCAL);
    Tickets.Issued signed = issue("ann", TicketScope.LOCAL);
    String key = signed.ticket().keyId();

    secrets.change(
        writing -> {
          TicketForm.remove(writing, removed.ticket());
          return true;
        });
    keys.revoke(SHOP, key);

    for (Principal who :
        List.of(session(removed), session(signed), session("bob", "oauth2", key + " a"))) {
      await().until(() -> tickets.revoked().contains(SHOP, who));
    }
  }

  @Test
  void aDeletionSparesNeededAndLaterRecords() {
    RevokedCredentials records = tickets.revoked();
    records.recordIn(SHOP::equals);
    List<Tickets.Issued> issued =
        Stream.of("unused", "needed", "later")
            .map(device -> tickets.issue(forDevice("bob", device)))
            .toList();
    tickets.revoke(issued.get(0).ticket());
    tickets.revoke(issued.get(1).ticket());
    Consumer<Stream<Principal>> deletion = records.planDeletion(SHOP);
    tickets.revoke(issued.get(2).ticket());

    deletion.accept(Stream.of(session(issued.get(1))));

    await().until(() -> !records.contains(SHOP, session(issued.get(0))));
    assertThat(issued.subList(1, 3)).allMatch(each -> records.contains(SHOP, session(each)));
  }

  private Tickets.Issued issueWith(String method, @Nullable String credential, Set<String> roles) {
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

  private static Principal session(String user, String method, String credential) {
    return new Principal(
        user, "", method, "", Map.of(), new Principal.Rights(user, Set.of("all")), credential);
  }

  private static Principal session(Tickets.Issued issued) {
    return session(issued.ticket().authid(), "ticket", issued.ticket().id());
  }

  private AtomicBoolean watchSession(Tickets.Issued issued) {
    Principal session = session(issued);
    AtomicBoolean isClosed = new AtomicBoolean();
    tickets.onSessionsRevoked(
        (realm, which) -> isClosed.compareAndSet(false, realm.equals(SHOP) && which.test(session)));
    return isClosed;
  }
}
