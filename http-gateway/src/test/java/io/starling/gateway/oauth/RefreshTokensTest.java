package io.starling.gateway.oauth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.json.Json;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.token.MemorySecrets;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RefreshTokensTest {
  private static final Uri REALM = Uri.of("com.example.shop");
  private static final String APP = "app";
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final SecurityDirectory directory = new SecurityDirectory();
  private final MemorySecrets secrets = new MemorySecrets(directory);

  private final Queue<Runnable> later = new ArrayDeque<>();

  private void runLater() {
    while (!later.isEmpty()) {
      later.remove().run();
    }
  }

  private RefreshTokens at(Instant now) {
    return at(now, secrets);
  }

  private RefreshTokens at(Instant now, SecretStore store) {
    Clock clock = Clock.fixed(now, ZoneOffset.UTC);
    return new RefreshTokens(
        directory,
        store,
        new RevokedTokens(store, clock),
        new OAuthTokenSettings(Duration.ofMinutes(15), Duration.ofDays(30), 2),
        clock,
        later::add);
  }

  private RefreshTokens.Issued use(RefreshTokens tokens, String token) {
    return tokens.use(REALM, token, APP, family -> true);
  }

  /** The logins whose access tokens have ended early. */
  private List<String> revoked() {
    return secrets.all("revoked_token").stream().map(SecretStore.Entry::id).toList();
  }

  @Test
  void eachIsGoodOnceAndASecondUseEndsTheFamily() {
    RefreshTokens tokens = at(START);
    String first = tokens.issue(REALM, "ann", APP, Set.of()).token();
    RefreshTokens.Issued issued = use(tokens, first);
    String second = issued.token();

    assertThatThrownBy(() -> use(tokens, first)).isInstanceOf(OAuthException.class);
    assertThat(revoked()).containsExactly(issued.family().id());
    assertThatThrownBy(() -> use(tokens, second)).isInstanceOf(OAuthException.class);
  }

  @Test
  void anotherClientOrRealmCannotUseItNorEndIt() {
    RefreshTokens tokens = at(START);
    String token = tokens.issue(REALM, "ann", APP, Set.of()).token();

    assertThatThrownBy(() -> tokens.use(REALM, token, "other", family -> true))
        .isInstanceOf(OAuthException.class);
    assertThatThrownBy(() -> tokens.use(Uri.of("com.other"), token, APP, family -> true))
        .isInstanceOf(OAuthException.class);
    assertThat(revoked()).isEmpty();
    assertThat(use(tokens, token).family().username()).isEqualTo("ann");
  }

  @Test
  void theyOutliveTheProcessAndExpire() {
    String token = at(START).issue(REALM, "ann", APP, Set.of()).token();

    String next = use(at(START.plus(Duration.ofDays(29))), token).token();

    RefreshTokens late = at(START.plus(Duration.ofDays(60)));
    assertThatThrownBy(() -> use(late, next)).isInstanceOf(OAuthException.class);
  }

  @Test
  void theLatestLoginsOfAUserStay() {
    RefreshTokens tokens = at(START);
    String first = tokens.issue(REALM, "ann", APP, Set.of()).token();
    String ofBob = tokens.issue(REALM, "bob", APP, Set.of()).token();
    String second = tokens.issue(REALM, "ann", APP, Set.of()).token();
    String third = tokens.issue(REALM, "ann", APP, Set.of()).token();

    assertThat(tokens.find(REALM, ofBob, APP)).isNotNull();
    assertThat(tokens.find(REALM, third, APP)).isNotNull();
    assertThat(List.of(first, second))
        .filteredOn(token -> tokens.find(REALM, token, APP) != null)
        .hasSize(1);
  }

  @Test
  void noSecretIsKept() {
    String token = at(START).issue(REALM, "ann", APP, Set.of()).token();
    List<String> kept = new ArrayList<>();
    secrets.follow(
        "refresh_token",
        together -> together.forEach(change -> kept.add(String.valueOf(change.after()))));

    assertThat(kept).hasSize(1);
    assertThat(kept.getFirst()).doesNotContain(token.substring(token.indexOf('.') + 1));
  }

  /** Returns what another node stores for a login there, which this node has not received. */
  private Login loginElsewhere(String user, Instant now) {
    MemorySecrets other = new MemorySecrets(directory);
    return new Login(other, at(now, other).issue(REALM, user, APP, Set.of()));
  }

  private record Login(MemorySecrets store, RefreshTokens.Issued issued) {}

  private static void replicate(MemorySecrets from, MemorySecrets to, String kind) {
    to.change(
        writing -> {
          from.all(kind).forEach(writing::put);
          return true;
        });
  }

  @Test
  void aTokenIsRevokedBeforeItArrivesFromAnotherNode() {
    RefreshTokens tokens = at(START);
    Login login = loginElsewhere("ann", START);

    tokens.revoke(REALM, login.issued.token());
    replicate(login.store, secrets, "refresh_token");

    assertThat(tokens.find(REALM, login.issued.token(), APP)).isNull();
    runLater();
    assertThat(revoked()).containsExactly(login.issued.family().id());
    assertThat(secrets.all("refresh_token")).isEmpty();
  }

  @Test
  void aClientRevokesATokenBeforeItArrivesButNoKnownTokenOfAnotherClient() {
    RefreshTokens tokens = at(START);
    Login login = loginElsewhere("ann", START);
    String known = tokens.issue(REALM, "bob", APP, Set.of()).token();

    List.of(login.issued.token(), known, "nonsense")
        .forEach(token -> tokens.revokeIfUnknown(REALM, token));
    replicate(login.store, secrets, "refresh_token");
    runLater();

    assertThat(revoked()).containsExactly(login.issued.family().id());
    assertThat(at(START.plus(Duration.ofDays(1))).find(REALM, login.issued.token(), APP)).isNull();
    assertThat(tokens.find(REALM, known, APP)).isNotNull();
  }

  @Test
  void revokingAllEndsEarlierLoginsOnAnotherNodeEvenIfTheyWereRenewedSince() {
    Login login = loginElsewhere("ann", START);
    at(START.plusSeconds(1)).revokeAll(REALM, "ann");
    RefreshTokens other = at(START.plusSeconds(2), login.store);
    String renewed = use(other, login.issued.token()).token();
    RefreshTokens.Family ofBob = at(START, login.store).issue(REALM, "bob", APP, Set.of()).family();
    RefreshTokens.Family afterwards = other.issue(REALM, "ann", APP, Set.of()).family();

    replicate(secrets, login.store, "unarchived_token_revocation");

    assertThat(other.find(REALM, renewed, APP)).isNull();
    runLater();
    assertThat(login.store.all("revoked_token"))
        .extracting(SecretStore.Entry::id)
        .containsExactly(login.issued.family().id());
    assertThat(login.store.all("refresh_token"))
        .extracting(SecretStore.Entry::id)
        .containsExactlyInAnyOrder(ofBob.id(), afterwards.id());
  }

  @Test
  void revokingAllEndsTheTokensThatAClientHasForItself() {
    MemorySecrets other = new MemorySecrets(directory);
    RefreshTokens.Family before = at(START, other).ofClientItself(REALM, APP);
    RefreshTokens tokens = at(START.plusSeconds(1));

    tokens.revokeAll(REALM, APP);
    replicate(other, secrets, "refresh_token");

    assertThat(tokens.ofClientItself(REALM, APP).id()).isNotEqualTo(before.id());
    runLater();
    assertThat(revoked()).containsExactly(before.id());
  }

  @Test
  void aUserCanLogInAgainAfterANodeWhoseClockIsAheadHasRevokedAll() {
    at(START.plus(Duration.ofDays(1))).revokeAll(REALM, "ann");
    RefreshTokens tokens = at(START);

    String token = use(tokens, tokens.issue(REALM, "ann", APP, Set.of()).token()).token();

    runLater();
    assertThat(tokens.find(REALM, token, APP)).isNotNull();
  }

  @Test
  void theLoginOfAnOlderNodeCountsFromItsLastRenewal() {
    at(START).revokeAll(REALM, "ann");

    storeAsOlderNode("before", START.minusSeconds(1));
    storeAsOlderNode("after", START.plusSeconds(1));

    runLater();
    assertThat(revoked()).containsExactly("before");
  }

  private void storeAsOlderNode(String id, Instant renewed) {
    Instant expires = renewed.plus(Duration.ofDays(30));
    String value =
        Json.write(Map.of("username", "ann", "client", APP, "expires", expires, "hash", "00"));
    secrets.change(
        writing -> {
          writing.put(new SecretStore.Entry(REALM, "refresh_token", id, value, expires));
          return true;
        });
  }

  @Test
  void unknownTokensAreRememberedAsLongAsTheyCanBeUsedUpToALimit() {
    RefreshTokens tokens = at(START);

    for (int token = 0; token < 1_010; token++) {
      tokens.revokeIfUnknown(REALM, "%016d.secret".formatted(token));
    }

    Instant expiry = loginElsewhere("ann", START).issued.family().expires();
    assertThat(secrets.all("revoked_token"))
        .hasSize(1_010)
        .filteredOn(record -> expiry.isBefore(record.expires()))
        .hasSize(1_000);
  }
}
