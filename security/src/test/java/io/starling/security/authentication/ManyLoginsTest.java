package io.starling.security.authentication;

import static io.starling.security.authentication.Logins.PASSWORD;
import static io.starling.security.authentication.Logins.REALM;
import static io.starling.security.authentication.Logins.accepted;
import static io.starling.security.authentication.Logins.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Authenticator.Accept;
import io.starling.router.port.Authenticator.Attempt;
import io.starling.router.port.Authenticator.Challenge;
import io.starling.router.port.Authenticator.Postpone;
import io.starling.router.port.Authenticator.Step;
import io.starling.security.authentication.Logins.Client;
import io.starling.security.model.AuthMethod;
import io.starling.security.ticket.TicketRequest;
import io.starling.security.ticket.TicketScope;
import io.starling.testing.FullTier;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Logins that come while others keep the one thread busy that checks passwords. */
@Timeout(60)
@FullTier
class ManyLoginsTest {

  /** As many as may wait, of each kind. */
  private static final int PLACES = 100;

  /** What a client was told. */
  private record Told(String authid, Step step) {}

  private Logins logins = new Logins(AuthMethod.TICKET);
  private final CountDownLatch go = new CountDownLatch(1);
  private final BlockingQueue<Told> told = new LinkedBlockingQueue<>();

  @BeforeEach
  void addUsers() {
    logins.addUser("ann");
    logins.addUser("bob");
  }

  @AfterEach
  void close() {
    go.countDown();
    logins.close();
  }

  private static Client client(String authid, String address) {
    return Client.of(authid, "ticket").from(address);
  }

  private void keepBusy() throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    logins
        .challenge(client("busy", "10.9.9.9"))
        .answer()
        .judge(
            "wrong",
            Map.of(),
            step -> {
              begun.countDown();
              awaitGo();
            });
    assertThat(begun.await(60, TimeUnit.SECONDS)).isTrue();
  }

  private void awaitGo() {
    try {
      go.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void tryToLogIn(String authid, String address, String password) {
    Challenge challenge = logins.challenge(client(authid, address));
    challenge.answer().judge(password, Map.of(), step -> told.add(new Told(authid, step)));
  }

  private Told next() throws InterruptedException {
    Told next = told.poll(60, TimeUnit.SECONDS);
    assertThat(next).isNotNull();
    return next;
  }

  @Test
  void ticketsDoNotWaitForPasswords() throws InterruptedException {
    String ticket =
        logins
            .tickets
            .issue(new TicketRequest(REALM, "ann", "wampcra", TicketScope.LOCAL, null, null, null))
            .token();
    keepBusy();
    for (int i = 0; i < 4 * PLACES; i++) {
      tryToLogIn("stranger" + i, "10.0.0." + i % 250, "wrong");
    }

    Step step = answer(logins.challenge(client("ann", "10.1.0.1")), ticket);

    assertThat(accepted(step).authid()).isEqualTo("ann");
    assertThat(logins.authenticator.waiting()).isEqualTo(PLACES);
  }

  @Test
  void whoIsKnownDoesNotWaitForStrangers() throws InterruptedException {
    accepted(answer(logins.challenge(client("ann", "10.1.0.1")), PASSWORD));
    keepBusy();
    for (int i = 0; i < PLACES; i++) {
      tryToLogIn("stranger" + i, "10.0.0." + i, "wrong");
    }

    tryToLogIn("ann", "10.1.0.1", PASSWORD);

    Told first = next();
    assertThat(first.authid()).isEqualTo("ann");
    assertThat(first.step()).isInstanceOf(Accept.class);
  }

  @Test
  void everybodyComesBackAtOnceAfterARestart() throws InterruptedException {
    logins.close();
    logins = Logins.withRoom(8 << 20, AuthMethod.TICKET); // As with a heap of 256 MiB.
    addUsers();
    keepBusy();
    int clients = 3_000;
    for (int i = 0; i < clients; i++) {
      tryToLogIn(i % 2 == 0 ? "ann" : "bob", "10.0." + i % 7 + "." + i % 250, PASSWORD);
    }
    assertThat(logins.authenticator.waiting()).isEqualTo(clients);

    go.countDown();

    for (int i = 0; i < clients; i++) {
      assertThat(next().step()).isInstanceOf(Accept.class);
    }
  }

  /** Returns what belongs to the client. */
  private WeakReference<Object> tryToLogInUntil(CompletableFuture<Void> gone) {
    Object connection = new Object();
    Attempt attempt = logins.attempt(client("ann", "10.0.0.1"));
    logins.authenticator.begin(
        new Attempt(
            attempt.realm(),
            attempt.session(),
            attempt.hello(),
            attempt.origin(),
            attempt.randomAuthid(),
            gone),
        step ->
            ((Challenge) step)
                .answer()
                .judge(
                    PASSWORD, Map.of(), late -> told.add(new Told("ann at " + connection, late))));
    return new WeakReference<>(connection);
  }

  @Test
  void whoDoesNotWaitAnyLongerCostsNothing() throws InterruptedException {
    keepBusy();
    CompletableFuture<Void> gone = new CompletableFuture<>();
    WeakReference<Object> connection = tryToLogInUntil(gone);
    tryToLogIn("bob", "10.0.0.1", PASSWORD);

    gone.complete(null);

    while (!connection.refersTo(null)) {
      System.gc();
    }
    assertThat(logins.authenticator.waiting()).isEqualTo(2);

    go.countDown();

    assertThat(next().authid()).isEqualTo("bob");
    assertThat(logins.authenticator.counters().count(AuthMethod.TICKET)).isEqualTo(1);
  }

  @Test
  void oneUserTakesNoTurnAwayFromOthersAtTheSameAddress() throws InterruptedException {
    keepBusy();
    for (int i = 0; i < 50; i++) {
      tryToLogIn("ann", "10.0.0.1", PASSWORD);
    }
    tryToLogIn("bob", "10.0.0.1", PASSWORD);

    go.countDown();

    assertThat(next().authid()).isEqualTo("ann");
    assertThat(next().authid()).isEqualTo("bob");
  }

  @Test
  void oneAddressTakesNoPlaceAwayFromAnother() throws InterruptedException {
    keepBusy();
    for (int i = 0; i < PLACES; i++) {
      tryToLogIn("stranger" + i, "10.0.0.1", "wrong");
    }
    assertThat(told).isEmpty();
    tryToLogIn("bob", "10.0.0.2", PASSWORD);
    Told refused = next();

    go.countDown();

    assertThat(refused).isEqualTo(new Told("stranger" + (PLACES - 1), new Postpone()));
    assertThat(logins.authenticator.counters().count(Refusal.BUSY)).isEqualTo(1);
    assertThat(next().authid()).isEqualTo("stranger0");
    Told second = next();
    assertThat(second.authid()).isEqualTo("bob");
    assertThat(second.step()).isInstanceOf(Accept.class);
  }
}
