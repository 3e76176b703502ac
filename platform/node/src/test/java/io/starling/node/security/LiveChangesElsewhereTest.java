package io.starling.node.security;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.Registration;
import io.starling.client.Subscription;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.Services;
import io.starling.security.authentication.AuthenticationSettings;
import io.starling.security.authentication.LoginSecret;
import io.starling.security.authentication.MemoryLogins;
import io.starling.security.authentication.RealmAuthenticator;
import io.starling.security.authorization.DirectoryAuthorizer;
import io.starling.security.authorization.Enforcement;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.durable.DurableDirectory;
import io.starling.security.durable.DurableSecrets;
import io.starling.security.durable.MergeRules;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Grant;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.security.oauth.Issuers;
import io.starling.security.oauth.OAuthSettings;
import io.starling.security.password.PasswordSettings;
import io.starling.security.password.Passwords;
import io.starling.security.ticket.TicketRequest;
import io.starling.security.ticket.TicketScope;
import io.starling.security.ticket.TicketSettings;
import io.starling.security.ticket.Tickets;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.TokenVerifier;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.Write;
import io.starling.testkit.EmbeddedRouter;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What is changed on another node is in force on sessions that are open here. */
@Timeout(60)
class LiveChangesElsewhereTest {

  private static final Uri SHOP = Uri.of("com.shop");
  private static final Passwords PASSWORDS =
      new Passwords(PasswordSettings.DEFAULT.withPbkdf2(10).withLengthMin(1));
  private static final List<PasswordRecord> ANNS =
      PASSWORDS.make("open sesame", List.of(AuthMethod.WAMPCRA));

  @TempDir Path folder;

  private Node here;
  private Node there;
  private RealmAuthenticator authenticator;
  private EmbeddedRouter router;

  /** What a node has of the realms. */
  private static final class Node {
    final Store store;
    final SecurityDirectory directory = new SecurityDirectory();
    final DurableDirectory durable;
    final Tickets tickets;
    private final List<List<Write>> untold = new ArrayList<>();
    private @Nullable Node other;

    Node(Path folder) throws IOException {
      store = Store.open(folder, StoreSettings.defaults().withConflicts(new MergeRules()));
      store.listen(
          commit -> {
            List<Write> own =
                commit.writes().stream()
                    .filter(write -> write.dot().actor().equals(store.self()))
                    .toList();
            if (!own.isEmpty()) {
              wrote(own);
            }
          });
      durable = DurableDirectory.open(store, directory, RealmSettings::lenient);
      DurableSecrets secrets = new DurableSecrets(durable);
      tickets =
          new Tickets(
              directory,
              new RealmKeys(secrets, Duration.ofDays(31), Clock.systemUTC()),
              new TokenVerifier(Clock.systemUTC(), Duration.ofSeconds(30)),
              TicketSettings.DEFAULT,
              secrets,
              Clock.systemUTC());
    }

    private synchronized void wrote(List<Write> own) {
      if (other == null) {
        untold.add(own);
      } else {
        other.store.apply(own);
      }
    }

    /** Carries each write of this node to another one, from the first. */
    synchronized void tell(Node to) {
      untold.forEach(to.store::apply);
      other = to;
    }

    void put(User user) {
      durable.run(draft -> draft.putUser(SHOP, user));
    }
  }

  @BeforeEach
  void start() throws IOException {
    here = new Node(folder.resolve("here"));
    there = new Node(folder.resolve("there"));
    here.tell(there);
    there.tell(here);
    authenticator =
        new RealmAuthenticator(
            here.directory,
            AuthenticationSettings.DEFAULT,
            Clock.systemUTC(),
            LoginSecret.of(new byte[LoginSecret.BYTES]),
            MemoryLogins.services(
                (realm, username, expected, improved) -> false,
                here.tickets,
                new Issuers(OAuthSettings.DEFAULT)),
            System::nanoTime);
    router =
        EmbeddedRouter.start(
            new Ports(
                here.directory,
                authenticator,
                new DirectoryAuthorizer(here.directory),
                Services.NONE));
    Enforcement enforcement = new Enforcement(here.directory, router.router());
    here.directory.onChange(enforcement);
    enforcement.follow(here.tickets);
    there.durable.run(
        draft ->
            draft.merge(
                new RealmContent(
                    RealmDefinition.of(SHOP),
                    List.of(User.of("ann").withPasswords(ANNS), User.of("bob")),
                    List.of(),
                    List.of(
                        Source.everywhere(Role.ALL, AuthMethod.WAMPCRA),
                        Source.everywhere(Role.ALL, AuthMethod.TICKET)),
                    List.of(everything()))));
    await().until(() -> here.directory.realm(SHOP) != null);
  }

  @AfterEach
  void close() throws IOException {
    router.close();
    authenticator.close();
    here.store.close();
    there.store.close();
  }

  private static Grant everything() {
    return new Grant(
        new Role.OfUser("ann"),
        Resource.ANY,
        Grant.Effect.ALLOW,
        Set.of("wamp.subscribe", "wamp.register"));
  }

  private WampClient connect(Authentication how) {
    return router.connect(router.config(SHOP.text()).authentication(how).build());
  }

  private WampClient ann() {
    return connect(Authentication.wampCra("ann", "open sesame"));
  }

  private static void assertEnds(WampClient client) throws Exception {
    client.closed().handle((nothing, failure) -> true).get(60, SECONDS);
  }

  @Test
  void aGrantThatIsRevokedThereEndsWhatItAllowedHere() throws Exception {
    WampClient ann = ann();
    Subscription subscription = ann.subscribe("com.news", event -> {}).get(60, SECONDS);
    Registration registration =
        ann.register("com.ask", call -> CompletableFuture.completedFuture(null)).get(60, SECONDS);

    there.durable.run(draft -> draft.removeGrants(SHOP, List.of(everything())));

    await().until(() -> !subscription.isActive() && !registration.isActive());
    assertThat(ann.session()).isPresent();
  }

  @Test
  void sessionsEndWithWhatTheyHaveLoggedInBy() throws Exception {
    List<Consumer<Node>> changes =
        List.of(
            node -> node.put(User.of("ann").withPasswords(ANNS).withEnabled(false)),
            node ->
                node.put(
                    User.of("ann")
                        .withPasswords(PASSWORDS.make("another", List.of(AuthMethod.WAMPCRA)))),
            node -> node.durable.run(draft -> draft.removeUser(SHOP, "ann")),
            node -> node.durable.run(draft -> draft.remove(SHOP)));
    for (Consumer<Node> change : changes) {
      there.put(User.of("ann").withPasswords(ANNS));
      await().until(() -> ANNS.equals(passwordsHere()));
      WampClient ann = ann();

      change.accept(there);

      assertEnds(ann);
    }
  }

  private List<PasswordRecord> passwordsHere() {
    User ann = Objects.requireNonNull(here.directory.realm(SHOP)).user("ann");
    return ann == null || !ann.enabled() ? List.of() : ann.passwords();
  }

  @Test
  void anotherFormOfTheSamePasswordEndsNothing() {
    WampClient ann = ann();
    List<PasswordRecord> better = PASSWORDS.make("open sesame", List.of(AuthMethod.WAMPCRA));

    there.durable.run(draft -> draft.restatePasswords(SHOP, "ann", ANNS, better));
    await().until(() -> better.equals(passwordsHere()));

    assertThat(ann.session()).isPresent();
  }

  @Test
  void aTicketOfThereLogsInHereUntilItIsRevokedThere() throws Exception {
    Tickets.Issued issued =
        there.tickets.issue(
            new TicketRequest(SHOP, "bob", "wampcra", TicketScope.LOCAL, null, null, null));
    // It may not be known here yet.
    WampClient bob = connect(Authentication.ticket("bob", issued.token()));

    there.tickets.revoke(issued.ticket());

    assertEnds(bob);
  }
}
