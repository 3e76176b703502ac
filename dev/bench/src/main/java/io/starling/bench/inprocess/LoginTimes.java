package io.starling.bench.inprocess;

import io.starling.router.port.Authenticator.Attempt;
import io.starling.router.port.Authenticator.Challenge;
import io.starling.router.port.Authenticator.Deny;
import io.starling.router.port.Authenticator.Step;
import io.starling.router.port.Origin;
import io.starling.router.port.RealmSettings;
import io.starling.security.authentication.AuthenticationSettings;
import io.starling.security.authentication.LockoutSettings;
import io.starling.security.authentication.LoginSecret;
import io.starling.security.authentication.LoginServices;
import io.starling.security.authentication.RealmAuthenticator;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.durable.DurableDirectory;
import io.starling.security.durable.DurableSecrets;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.security.oauth.Issuers;
import io.starling.security.oauth.OAuthSettings;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.password.PasswordSettings;
import io.starling.security.password.Passwords;
import io.starling.security.ticket.TicketSettings;
import io.starling.security.ticket.Tickets;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.TokenVerifier;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.disk.FileFolder;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.PeerRoles;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Whether the time of a refusal tells who exists: wrong passwords of users who exist and of others,
 * in turn, from HELLO to ABORT, without sockets. The figures are medians.
 *
 * <p>Arguments: attempts of each kind by methods that derive keys; by those that do not.
 */
public final class LoginTimes {

  private static final Uri REALM = Uri.of("com.example");
  private static final String WRONG = "bm90IHRoZSByaWdodCBvbmUsIGJ5IG5vIG1lYW5zISE=";
  private static final int USERS = 1_000;

  private LoginTimes() {}

  /** Runs it. */
  public static void main(String[] arguments) throws IOException {
    int slow = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 200;
    int fast = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 20_000;
    SecurityDirectory directory = users();
    Path data = Files.createTempDirectory("login-times");
    try (Store store = Store.open(data, StoreSettings.defaults());
        RealmAuthenticator authenticator =
            new RealmAuthenticator(
                directory,
                AuthenticationSettings.DEFAULT.withLockout(LockoutSettings.OFF),
                Clock.systemUTC(),
                LoginSecret.of(new byte[32]),
                services(directory, store),
                System::nanoTime)) {
      Report.line("| method | attempts | exists us | does not us | ratio |");
      Report.line("|---|--:|--:|--:|--:|");
      for (String method : List.of("password", "wampcra", "wamp-scram", "cryptosign")) {
        int attempts = method.equals("password") ? slow : fast;
        measure(authenticator, method, Math.min(attempts, 2_000));
        List<List<Double>> micros = measure(authenticator, method, attempts);
        double exists = median(micros.getFirst());
        double unknown = median(micros.getLast());
        Report.line(
            "| %s | %,d | %.1f | %.1f | %.3f |",
            method, attempts, exists, unknown, unknown / exists);
      }
    } finally {
      FileFolder.delete(data);
    }
  }

  /** The store stays empty, because no login succeeds. */
  private static LoginServices services(SecurityDirectory directory, Store store) {
    Clock clock = Clock.systemUTC();
    DurableSecrets secrets =
        new DurableSecrets(
            DurableDirectory.open(store, new SecurityDirectory(), RealmSettings::lenient));
    RealmKeys keys = new RealmKeys(secrets, TicketSettings.DEFAULT.maxExpiryTime(), clock);
    TokenVerifier verifier = new TokenVerifier(clock, Duration.ZERO);
    return new LoginServices(
        directory::restatePasswords,
        new Tickets(directory, keys, verifier, TicketSettings.DEFAULT, secrets, clock),
        new Issuers(OAuthSettings.DEFAULT),
        new RevokedTokens(secrets, clock));
  }

  private static SecurityDirectory users() {
    AuthMethod[] methods = {
      AuthMethod.PASSWORD, AuthMethod.WAMPCRA, AuthMethod.WAMP_SCRAM, AuthMethod.CRYPTOSIGN
    };
    SecurityDirectory directory = new SecurityDirectory();
    directory.merge(RealmContent.empty(RealmDefinition.of(REALM).withAuthmethods(methods)));
    List<Source> sources = new ArrayList<>();
    for (AuthMethod method : methods) {
      sources.add(Source.everywhere(Role.ALL, method));
    }
    directory.setSources(REALM, sources);
    List<PasswordRecord> passwords =
        new Passwords(PasswordSettings.DEFAULT).make("open sesame", List.of(methods));
    for (int i = 0; i < USERS; i++) {
      directory.putUser(
          REALM,
          User.of("some" + i)
              .withPasswords(passwords)
              .withAuthorizedKeys(Set.of(String.format(Locale.ROOT, "%064x", i))));
    }
    return directory;
  }

  /** Returns the times of those who exist, and of others. */
  private static List<List<Double>> measure(
      RealmAuthenticator authenticator, String method, int attempts) {
    List<List<Double>> micros = List.of(new ArrayList<>(), new ArrayList<>());
    for (int i = 0; i < 2 * attempts; i++) {
      int kind = i & 1;
      String name = (kind == 0 ? "some" : "none") + (i / 2) % USERS;
      long began = System.nanoTime();
      refuse(authenticator, method, name);
      micros.get(kind).add((System.nanoTime() - began) / 1e3);
    }
    return micros;
  }

  private static void refuse(RealmAuthenticator authenticator, String method, String name) {
    Attempt attempt =
        new Attempt(
            REALM,
            123456,
            HelloDetails.anonymous(PeerRoles.NONE)
                .withAuthMethods(List.of(method))
                .withAuthid(name)
                .withAuthExtra(
                    Map.of("nonce", "AAECAwQFBgcICQoLDA0ODw==", "pubkey", "ab".repeat(32))),
            new Origin("http", "websocket", "127.0.0.1", Set.of(), false, null, Map.of()),
            "random");
    if (!(await(next -> authenticator.begin(attempt, next)) instanceof Challenge challenge)) {
      throw new IllegalStateException(method + " was not asked for");
    }
    String answer = method.equals("cryptosign") ? "ab".repeat(64) : WRONG;
    Object nonce = challenge.extra().get("nonce");
    Map<String, Object> extra = nonce == null ? Map.of() : Map.of("nonce", nonce);
    if (!(await(next -> challenge.answer().judge(answer, extra, next)) instanceof Deny)) {
      throw new IllegalStateException(method + " was not refused");
    }
  }

  private static Step await(Consumer<Consumer<Step>> ask) {
    CompletableFuture<Step> step = new CompletableFuture<>();
    ask.accept(step::complete);
    return step.join();
  }

  private static double median(List<Double> micros) {
    return Report.median(micros.stream().mapToDouble(Double::doubleValue));
  }
}
