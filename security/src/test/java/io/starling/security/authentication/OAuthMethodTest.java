package io.starling.security.authentication;

import static io.starling.security.authentication.Logins.REALM;
import static io.starling.security.authentication.Logins.answer;
import static io.starling.security.authentication.Logins.denied;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import io.starling.router.port.Authenticator.Accept;
import io.starling.router.port.Authenticator.Challenge;
import io.starling.router.port.Authenticator.Postpone;
import io.starling.router.port.Authenticator.Step;
import io.starling.router.port.Principal;
import io.starling.security.authentication.Logins.Client;
import io.starling.security.document.ObjectForms;
import io.starling.security.document.StoredObjects;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Group;
import io.starling.security.model.OAuth;
import io.starling.security.model.OAuthIssuer;
import io.starling.security.model.OAuthIssuer.Keys;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.security.oauth.Issuers;
import io.starling.security.oauth.OAuthSettings;
import io.starling.security.token.VerifyingKey;
import io.starling.testing.FullTier;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins by tokens of an issuer that is really asked for its keys, over TLS. */
@Timeout(60)
@FullTier
class OAuthMethodTest {

  private static final String DENIED = "wamp.error.authentication_denied";

  /** One wrong password would lock out everybody at its address. */
  private static final LockoutSettings ONE_GUESS =
      new LockoutSettings(
          1, 1, 1, Duration.ofHours(1), Duration.ofHours(1), Duration.ofHours(1), 100, List.of());

  private static final Instant NOW = Instant.parse("2030-01-02T03:04:05Z");

  private final TestIssuer issuer = new TestIssuer();
  private Logins logins;

  @BeforeEach
  void start() {
    OAuthSettings settings =
        new OAuthSettings(
            false,
            null,
            Duration.ofSeconds(5),
            Duration.ofMinutes(15),
            Duration.ZERO,
            Duration.ofDays(1),
            2);
    logins = new Logins(ONE_GUESS, new Issuers(settings, issuer), AuthMethod.OAUTH2);
    logins.directory.putGroup(REALM, new Group("staff", Set.of(), Map.of()));
    logins.directory.putGroup(REALM, new Group("chiefs", Set.of(), Map.of()));
    trust(new Keys.At(URI.create(issuer.keysAddress())), true);
    logins.directory.putUser(REALM, User.of("ann").withGroups(Set.of("staff")));
  }

  @AfterEach
  void stop() {
    logins.close();
  }

  private void trust(Keys keys, boolean closeOnExpiry) {
    trust(keys, closeOnExpiry, VerifyingKey.ALGORITHMS, Map.of());
  }

  private void trust(
      Keys keys, boolean closeOnExpiry, Set<String> algorithms, Map<String, Object> required) {
    logins.directory.define(
        logins
            .realm()
            .definition()
            .withOAuth(
                new OAuth(
                    List.of(
                        new OAuthIssuer(
                            issuer.name(),
                            keys,
                            Set.of("starling", "other"),
                            "sub",
                            "roles",
                            Map.of("employee", "staff", "boss", "chiefs", "ghost", "nowhere"),
                            algorithms,
                            required,
                            OAuthIssuer.AUDIENCE,
                            List.of())),
                    closeOnExpiry)));
  }

  private Step login(@Nullable String authid, String token) {
    Challenge challenge = logins.challenge(Client.of(authid, "oauth2"));
    assertThat(challenge.method()).isEqualTo("oauth2");
    assertThat(challenge.extra()).isEmpty();
    return answer(challenge, token);
  }

  private Accept accepted(@Nullable String authid, String token) {
    Step step = login(authid, token);
    assertThat(step).isInstanceOf(Accept.class);
    return (Accept) step;
  }

  private void assertRefused(String token) {
    assertThat(denied(login("ann", token))).isEqualTo(DENIED);
  }

  /** Nobody can tell yet whether the token is good. */
  private void assertPostponed(String token) {
    assertThat(login("ann", token)).isEqualTo(new Postpone());
  }

  private JWTClaimsSet.Builder claims() {
    return issuer.claims(NOW);
  }

  // ---------------------------------------------------------------------------- who it is

  @Test
  void userOfTheRealmGetsInWithHisOwnGroups() {
    for (String authid : new String[] {null, "ann"}) {
      Accept accept =
          accepted(
              authid, issuer.sign(claims().claim("roles", List.of("boss")).jwtID("7").build()));

      Principal principal = accept.principal();
      assertThat(principal.authid()).isEqualTo("ann");
      assertThat(principal.authrole()).isEqualTo("staff");
      assertThat(principal.authmethod()).isEqualTo("oauth2");
      assertThat(principal.credential()).isEqualTo("7");
      assertThat(principal.rights().isVouched()).isFalse();
      assertThat(accept.expires()).isEqualTo(NOW.plusSeconds(60));
    }
  }

  @Test
  void otherwiseTheClaimsLeadToGroups() {
    Principal principal =
        accepted(
                null,
                issuer.sign(
                    claims()
                        .subject("zoe")
                        .claim("roles", List.of("boss", "employee", "ghost", "cook"))
                        .build()))
            .principal();

    assertThat(principal.authid()).isEqualTo("zoe");
    assertThat(principal.authrole()).isEqualTo("chiefs,staff");
    assertThat(principal.rights().isVouched()).isTrue();
    assertThat(principal.rights().roles())
        .containsExactlyInAnyOrder("staff", "chiefs", "denials_of/nowhere");
  }

  @Test
  void whoIsNoUserAndHasNoGroupStaysOut() {
    for (List<String> roles : List.of(List.<String>of(), List.of("cook"), List.of("ghost"))) {
      assertThat(
              denied(
                  login(null, issuer.sign(claims().subject("zoe").claim("roles", roles).build()))))
          .isEqualTo(DENIED);
    }
  }

  @Test
  void whoAsksForOneGroupGetsItAlone() {
    String token =
        issuer.sign(claims().subject("zoe").claim("roles", List.of("boss", "employee")).build());
    Challenge challenge = logins.challenge(Client.of(null, "oauth2").as("staff"));

    assertThat(Logins.accepted(answer(challenge, token)).rights().roles())
        .containsExactlyInAnyOrder("staff", "denials_of/chiefs");
    assertThat(denied(answer(logins.challenge(Client.of(null, "oauth2").as("nowhere")), token)))
        .isEqualTo("wamp.error.no_such_role");
  }

  @Test
  void theOtherGroupsOfATokenStillBind() {
    String token =
        issuer.sign(claims().subject("zoe").claim("roles", List.of("boss", "employee")).build());
    Challenge challenge = logins.challenge(Client.of(null, "oauth2").as("staff"));

    Principal zoe = logins.authenticator.current(REALM, Logins.accepted(answer(challenge, token)));

    assertThat(zoe.authrole()).isEqualTo("staff");
    assertThat(zoe.bindingGroups()).containsExactlyInAnyOrder("chiefs", "staff");
  }

  @Test
  void whoeverIsNamedMustBeWhomTheTokenSpeaksOf() {
    assertThat(denied(login("bob", issuer.sign(claims().build())))).isEqualTo(DENIED);
  }

  @Test
  void disabledUserStaysOutWhateverTheClaimsSay() {
    logins.directory.putUser(REALM, User.of("ann").withEnabled(false));

    assertRefused(issuer.sign(claims().claim("roles", List.of("boss")).build()));
  }

  @Test
  void sourcesCountForOutsidersToo() {
    logins.directory.setSources(
        REALM, List.of(Source.everywhere(new Role.OfUser("ann"), AuthMethod.OAUTH2)));

    accepted("ann", issuer.sign(claims().build()));
    assertThat(
            denied(
                login(
                    null,
                    issuer.sign(claims().subject("zoe").claim("roles", List.of("boss")).build()))))
        .isEqualTo(DENIED);
  }

  @Test
  void anExpiredTokenGetsOneSecondWithinTheLeeway() {
    // The clock of the test stands at 600 ms.
    assertThat(sessionEnd(NOW.minusSeconds(5))).isEqualTo(NOW.plusMillis(1600));
    assertThat(sessionEnd(NOW.minusSeconds(29))).isEqualTo(NOW.plusSeconds(1));
  }

  private @Nullable Instant sessionEnd(Instant exp) {
    return accepted("ann", issuer.sign(claims().expirationTime(Date.from(exp)).build())).expires();
  }

  @Test
  void sessionsOutliveTheirTokensWhereThatIsWanted() {
    trust(new Keys.At(URI.create(issuer.keysAddress())), false);

    assertThat(accepted("ann", issuer.sign(claims().build())).expires()).isNull();
  }

  @Test
  void ownTokensOfTheRealmAreAccepted() {
    Map<String, Object> claims =
        Map.of(
            "iss", REALM.text(),
            "aud", List.of(REALM.text()),
            "sub", "ann",
            "exp", NOW.plusSeconds(60).getEpochSecond());
    String token = logins.tickets.keys().sign(REALM, "at+jwt", claims);

    assertThat(accepted("ann", token).principal().authrole()).isEqualTo("staff");
    assertRefused(logins.tickets.keys().sign(REALM, "ticket+jwt", claims));
  }

  // ---------------------------------------------------------------------------- the token

  @Test
  void tokensThatMustNotPass() throws Exception {
    RSAKey key = issuer.key();
    RSAKey foreign = new RSAKeyGenerator(2048).keyID(key.getKeyID()).generate();
    JWTClaimsSet good = claims().build();
    byte[] pem = key.toPublicJWK().toRSAPublicKey().getEncoded();
    accepted("ann", issuer.sign(good));

    assertRefused("");
    assertRefused("no.token.here");
    assertRefused(
        Base64URL.encode("{\"alg\":\"none\"}") + "." + good.toPayload().toBase64URL() + ".");
    assertRefused(TestIssuer.sign(JWSAlgorithm.HS256, new MACSigner(pem), "first", good));
    assertRefused(
        TestIssuer.sign(
            JWSAlgorithm.HS256,
            new MACSigner(key.toPublicJWK().toJSONString().getBytes(UTF_8)),
            "first",
            good));
    assertRefused(TestIssuer.sign(JWSAlgorithm.RS256, new RSASSASigner(foreign), "first", good));
    JWTClaimsSet older = claims().issueTime(Date.from(NOW.minusSeconds(30))).build();
    assertRefused(TestIssuer.sign(JWSAlgorithm.RS256, new RSASSASigner(foreign), "unknown", older));
    assertRefused(issuer.sign(claims().audience("elsewhere").build()));
    assertRefused(issuer.sign(claims().issuer("https://evil.example").build()));
    assertRefused(issuer.sign(claims().expirationTime(null).build()));
    assertRefused(issuer.sign(claims().expirationTime(Date.from(NOW.minusSeconds(60))).build()));
    assertRefused(issuer.sign(claims().notBeforeTime(Date.from(NOW.plusSeconds(60))).build()));
    assertRefused(issuer.sign(claims().subject(null).build()));
    assertRefused(issuer.sign(claims().subject("").build()));
  }

  @Test
  void algorithmsAndClaimsThatAreRequired() throws Exception {
    trust(
        new Keys.At(URI.create(issuer.keysAddress())),
        true,
        Set.of("PS256"),
        Map.of("tenant", "shop", "level", 3L));
    JWTClaimsSet good = claims().claim("tenant", List.of("bank", "shop")).claim("level", 3).build();

    assertThat(
            login(
                "ann",
                TestIssuer.sign(JWSAlgorithm.PS256, new RSASSASigner(issuer.key()), "first", good)))
        .isInstanceOf(Accept.class);
    assertRefused(issuer.sign(good));
    assertRefused(
        TestIssuer.sign(
            JWSAlgorithm.PS256,
            new RSASSASigner(issuer.key()),
            "first",
            claims().claim("tenant", "bank").claim("level", 3).build()));
  }

  // ---------------------------------------------------------------------------- the keys

  @Test
  void keysAreFetchedOnceAndAgainWhenThereIsANewOne() {
    accepted("ann", issuer.sign(claims().build()));
    accepted("ann", issuer.sign(claims().jwtID("2").build()));
    assertThat(issuer.requests()).isEqualTo(1);

    issuer.rotate("second");

    accepted("ann", issuer.sign(claims().build()));
    assertThat(issuer.requests()).isEqualTo(2);
  }

  @Test
  void keyThatIsWithdrawnIsNotUsedOnceTheKeysWereFetchedAnew() {
    String old = issuer.sign(claims().issueTime(Date.from(NOW.minusSeconds(30))).build());
    accepted("ann", old);
    issuer.rotate("second");
    issuer.publish(new com.nimbusds.jose.jwk.JWKSet(issuer.key()).toString());

    accepted("ann", issuer.sign(claims().build()));

    assertRefused(old);
  }

  @Test
  void keysThatWereFetchedGoOnWhenTheIssuerIsDown() {
    accepted("ann", issuer.sign(claims().build()));
    issuer.publish("");

    accepted("ann", issuer.sign(claims().jwtID("2").build()));
  }

  @Test
  void withoutKeysNobodyGetsIn() {
    issuer.publish("");
    assertPostponed(issuer.sign(claims().build()));
    issuer.publish("{\"keys\": 5}");
    assertPostponed(issuer.sign(claims().build()));
    issuer.publish("not json");
    assertPostponed(issuer.sign(claims().build()));
  }

  @Test
  void tokensOfAnIssuerThatIsBackLaterAreGoodThen() {
    String keys = new com.nimbusds.jose.jwk.JWKSet(issuer.key()).toString();
    String token = issuer.sign(claims().build());
    issuer.publish("");
    assertPostponed(token);

    issuer.publish(keys);

    accepted("ann", token);
  }

  @Test
  void olderTokensWithoutAKeyAreRefusedAndNewerOnesWaitForTheNextKeys() {
    accepted("ann", issuer.sign(claims().build()));
    String keys = new com.nimbusds.jose.jwk.JWKSet(issuer.key()).toString();
    issuer.rotate("second");
    issuer.publish(keys);

    assertRefused(issuer.sign(claims().issueTime(Date.from(NOW.minusSeconds(3_600))).build()));
    assertPostponed(issuer.sign(claims().issueTime(Date.from(NOW.plusSeconds(20))).build()));
  }

  @Test
  void keysAreFoundByTheIssuersMetadata() {
    trust(new Keys.Discovered(), true);
    String metadata = "/.well-known/openid-configuration";
    assertPostponed(issuer.sign(claims().build()));
    issuer.page(
        metadata, "{\"issuer\": \"https://evil\", \"jwks_uri\": \"" + issuer.keysAddress() + "\"}");
    assertPostponed(issuer.sign(claims().build()));

    issuer.page(
        metadata,
        "{\"issuer\": \"" + issuer.name() + "\", \"jwks_uri\": \"" + issuer.keysAddress() + "\"}");

    accepted("ann", issuer.sign(claims().build()));
  }

  @Test
  void keysMayBeWrittenDown() {
    trust(
        new Keys.Written(new com.nimbusds.jose.jwk.JWKSet(issuer.key().toPublicJWK()).toString()),
        true);

    accepted("ann", issuer.sign(claims().build()));
    assertThat(issuer.requests()).isZero();
  }

  @Test
  void nobodyIsAskedForKeysOverHttpElsewhere() {
    String own = issuer.keysAddress();
    // Names below localhost lead to this machine only, and the node cannot know that.
    for (String address :
        List.of(
            own.replace("https://127.0.0.1", "http://issuer.localhost"),
            own.replace("https://127.0.0.1", "http://127.0.0.1.localhost"),
            "file:///etc/keys")) {
      assertThat(address).isNotEqualTo(own);
      trust(new Keys.At(URI.create(address)), true);
      assertPostponed(issuer.sign(claims().build()));
    }
    assertThat(issuer.requests()).isZero();
  }

  @Test
  void badTokensKeepOutNobodyWhoHasAGoodOne() throws JOSEException {
    String good = issuer.sign(claims().build());
    String expired = issuer.sign(claims().expirationTime(Date.from(NOW.minusSeconds(600))).build());
    String forged = good.substring(0, good.length() - 8) + "AAAAAAAA";
    for (String bad : List.of(expired, forged, "nonsense")) {
      for (int i = 0; i < 12; i++) {
        assertThat(denied(login(null, bad))).isEqualTo(DENIED);
      }
    }

    assertThat(accepted(null, good).principal().authid()).isEqualTo("ann");
    assertThat(logins.authenticator.lockouts().size()).isZero();
  }

  @Test
  void tokensWithoutAKeyDoNotHoldOthersUp() throws JOSEException, InterruptedException {
    String good = issuer.sign(claims().build());
    accepted("ann", good);
    String unknown =
        TestIssuer.sign(
            JWSAlgorithm.RS256, new RSASSASigner(issuer.key()), "unknown", claims().build());
    CountDownLatch gate = new CountDownLatch(1);
    issuer.answerBehind(gate);
    BlockingQueue<Step> told = new LinkedBlockingQueue<>();
    for (int i = 0; i < 5; i++) {
      logins
          .challenge(Client.of("stranger", "oauth2"))
          .answer()
          .judge(unknown, Map.of(), told::add);
    }

    assertThat(accepted("ann", good).principal().authid()).isEqualTo("ann");

    // Two wait for keys of the issuer, and two for their turn.
    assertThat(told.poll(60, TimeUnit.SECONDS)).isInstanceOf(Postpone.class);
    assertThat(logins.authenticator.counters().count(Refusal.BUSY)).isPositive();
    gate.countDown();
  }

  @Test
  void requiredNumbersAreThoseOfTheToken() throws Exception {
    trust(
        new Keys.At(URI.create(issuer.keysAddress())),
        true,
        VerifyingKey.ALGORITHMS,
        Map.of("level", 2));

    accepted("ann", issuer.sign(claims().claim("level", 2L).build()));
    accepted("ann", issuer.sign(claims().claim("level", List.of(1L, 2L)).build()));
    assertRefused(issuer.sign(claims().claim("level", 2.9).build()));
    assertRefused(issuer.sign(claims().claim("level", List.of(1L, 3L)).build()));
  }

  @Test
  void cognitosClientIdIsTheAudienceOnlyIfTheIssuerSaysSo() {
    String token = issuer.sign(claims().claim("aud", null).claim("client_id", "starling").build());
    assertRefused(token);

    Map<String, Object> cognito =
        Map.of(
            "issuer",
            issuer.name(),
            "jwks_uri",
            issuer.keysAddress(),
            "audiences",
            List.of("starling"),
            "audience_claim",
            "client_id");
    RealmDefinition before = logins.realm().definition();
    Map<String, Object> form = new HashMap<>(ObjectForms.definition(before));
    form.put("oauth2_issuers", List.of(cognito));
    Map<String, Object> stored =
        ObjectForms.definition(StoredObjects.definition(form, before.routing()));
    logins.directory.define(StoredObjects.definition(stored, before.routing()));

    accepted("ann", token);
    assertRefused(issuer.sign(claims().claim("client_id", "another").build()));
    assertRefused(issuer.sign(claims().build()));
  }

  @Test
  void aGroupOverageDoesNotKeepAUserOfTheRealmOut() {
    JWTClaimsSet.Builder claims = claims().claim("_claim_names", Map.of("roles", "src1"));

    accepted("ann", issuer.sign(claims.build()));
    assertThat(denied(login(null, issuer.sign(claims.subject("zoe").build())))).isEqualTo(DENIED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"email", "phone_number"})
  void anUnverifiedAddressNamesNoUser(String claim) {
    String verified = claim + "_verified";
    accepted("ann", issuer.sign(claims().claim(verified, false).build()));
    OAuthIssuer byAddress =
        new OAuthIssuer(
            issuer.name(),
            new Keys.At(URI.create(issuer.keysAddress())),
            Set.copyOf(claims().build().getAudience()),
            claim,
            null,
            Map.of(),
            VerifyingKey.ALGORITHMS,
            Map.of(),
            OAuthIssuer.AUDIENCE,
            List.of());
    logins.directory.define(
        logins.realm().definition().withOAuth(new OAuth(List.of(byAddress), true)));

    accepted("ann", issuer.sign(claims().claim(claim, "ann").build()));
    accepted("ann", issuer.sign(claims().claim(claim, "ann").claim(verified, true).build()));
    assertRefused(issuer.sign(claims().claim(claim, "ann").claim(verified, false).build()));
    assertRefused(issuer.sign(claims().claim(claim, "ann").claim(verified, "false").build()));
  }

  @Test
  void rolesCanBeTheKeysOfAnObjectAndABooleanCanBeAString() {
    trust(
        new Keys.At(URI.create(issuer.keysAddress())),
        true,
        VerifyingKey.ALGORITHMS,
        Map.of("email_verified", true));
    Map<String, Object> roles = Map.of("employee", Map.of("7", "example.com"), "boss", false);
    String token =
        issuer.sign(
            claims().subject("zoe").claim("email_verified", "true").claim("roles", roles).build());

    assertThat(accepted(null, token).principal().authrole()).isEqualTo("staff");
    assertRefused(issuer.sign(claims().claim("email_verified", "false").build()));
  }
}
