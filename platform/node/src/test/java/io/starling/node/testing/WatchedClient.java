package io.starling.node.testing;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.PublishRequest;
import io.starling.client.Registration;
import io.starling.client.SessionListener;
import io.starling.client.Subscription;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** A client that notes what the router takes from it, and the error of each of its requests. */
public final class WatchedClient implements SessionListener {

  public static final String DONE = "done";
  public static final String NOT_AUTHORIZED = "wamp.error.not_authorized";

  private final BlockingQueue<String> news = new LinkedBlockingQueue<>();
  private final WampClient client;

  public WatchedClient(TestNode node, String realm, Authentication authentication) {
    client = node.join(realm, authentication, this);
  }

  @Override
  public void subscriptionEnded(Subscription subscription, String reason) {
    news.add("lost subscription " + subscription.topic());
  }

  @Override
  public void registrationEnded(Registration registration, String reason) {
    news.add("lost registration " + registration.procedure());
  }

  @Override
  public void closed(RuntimeException cause) {
    news.add(String.valueOf(cause.getMessage()));
  }

  /** What the router has taken from the client next, or why it has ended the session. */
  public String next() throws InterruptedException {
    return String.valueOf(news.poll(60, SECONDS));
  }

  public boolean hasNews() {
    return !news.isEmpty();
  }

  public String call(String procedure) {
    return outcome(client.call(procedure));
  }

  public String publish() {
    return outcome(client.publish(PublishRequest.to("com.shop.sold").withAcknowledge()));
  }

  public String subscribe(String topic) {
    return outcome(client.subscribe(topic, event -> {}));
  }

  public String register(String procedure) {
    return outcome(client.register(procedure, invocation -> null));
  }

  /** Makes sure that a session that had all rights has lost them, with all that it had by them. */
  public void assertLosesAllRights(Runnable change) throws InterruptedException {
    assertThat(subscribe("com.shop.news")).isEqualTo(DONE);
    assertThat(register("com.shop.order")).isEqualTo(DONE);

    change.run();

    assertThat(List.of(next(), next()))
        .containsExactlyInAnyOrder(
            "lost subscription com.shop.news", "lost registration com.shop.order");
    assertThat(
            List.of(
                call("wamp.session.count"),
                publish(),
                subscribe("com.shop.news"),
                register("com.shop.order")))
        .containsOnly(NOT_AUTHORIZED);
    assertThat(news).as("the session stays").isEmpty();
  }

  /** A login with a new ticket of this client's user. */
  public Authentication ticket() {
    Map<?, ?> issued = (Map<?, ?>) client.call("starling.ticket.issue").join().value();
    return Authentication.ticket(
        String.valueOf(issued.get("authid")), String.valueOf(issued.get("ticket")));
  }

  private static String outcome(CompletableFuture<? extends @Nullable Object> request) {
    try {
      request.join();
      return DONE;
    } catch (CompletionException e) {
      if (e.getCause() instanceof WampException refused) {
        return refused.uri();
      }
      throw e;
    }
  }
}
