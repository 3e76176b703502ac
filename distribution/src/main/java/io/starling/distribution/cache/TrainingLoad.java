package io.starling.distribution.cache;

import io.starling.client.ClientConfig;
import io.starling.client.ClientLoops;
import io.starling.client.PublishRequest;
import io.starling.client.TlsTrust;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The traffic from which the JVM learns which methods are busy. Each round mixes all kinds of
 * requests, because a method's profile stops growing once the method is optimized.
 */
final class TrainingLoad implements AutoCloseable {

  private static final int USERS_PER_ROUND = 20;
  private static final int REQUESTS_PER_USER = 3;
  private static final List<SerializerFormat> FORMATS =
      List.of(SerializerFormat.JSON, SerializerFormat.MSGPACK, SerializerFormat.JSON);

  private final ClientLoops loops = ClientLoops.create(1);
  private final TrainingIssuer issuer;
  private final List<String> urls;
  private final List<String> tokens = new ArrayList<>();
  private int logins;

  /** The users connect to these URLs in turn. */
  TrainingLoad(TrainingIssuer issuer, List<String> urls) {
    this.issuer = issuer;
    this.urls = List.copyOf(urls);
  }

  /** Runs the rounds against a service that connects to each of {@code serviceUrls}. */
  void run(int rounds, List<String> serviceUrls) throws IOException, InterruptedException {
    try {
      List<WampClient> services = new ArrayList<>();
      for (String url : serviceUrls) {
        WampClient service = await(logIn(url));
        await(service.register("training.echo" + services.size(), call -> call.args().getFirst()));
        await(service.subscribe("training.news", _ -> {}));
        await(service.subscribe("training.durable", _ -> {}));
        services.add(service);
      }
      for (int round = 0; round < rounds; round++) {
        runRound("training.echo" + round % services.size());
      }
      services.forEach(WampClient::close);
    } catch (ExecutionException | TimeoutException | GeneralSecurityException failed) {
      throw new IOException("the training load failed: " + FailureText.of(failed), failed);
    }
  }

  private void runRound(String procedure)
      throws GeneralSecurityException, ExecutionException, InterruptedException, TimeoutException {
    List<CompletableFuture<?>> visits = new ArrayList<>();
    for (int i = 0; i < USERS_PER_ROUND; i++) {
      int user = logins;
      visits.add(
          logIn(urls.get(user % urls.size()))
              .thenCompose(client -> visit(client, user, procedure)));
    }
    await(all(visits));
  }

  private CompletableFuture<WampClient> logIn(String url) throws GeneralSecurityException {
    if (tokens.size() < USERS_PER_ROUND) {
      tokens.add(issuer.token(logins)); // Signing costs more than a login, so users return.
    }
    String token = tokens.get(logins++ % USERS_PER_ROUND);
    return WampClient.connect(
        ClientConfig.builder(url, "realm1")
            .authentication(Authentication.token(() -> token))
            .serializers(FORMATS.get(logins % FORMATS.size()))
            .trust(TlsTrust.insecure()) // The node is our own child process, on loopback.
            .connectTimeout(Workspace.TIMEOUT)
            .loops(loops)
            .build());
  }

  private static CompletableFuture<?> visit(WampClient client, int user, String procedure) {
    List<CompletableFuture<?>> requests = new ArrayList<>();
    for (int i = 0; i < REQUESTS_PER_USER; i++) {
      Object order = Map.of("id", user, "price", 9.5, "notes", List.of("note ".repeat(user % 80)));
      requests.add(client.subscribe("training.rooms.r" + user * i, _ -> {}));
      requests.add(client.call(procedure, order));
      requests.add(
          client.publish(
              PublishRequest.to("training.news").withArgs(order).withAcknowledge(false)));
      requests.add(client.publish("training.durable", order));
    }
    return all(requests).thenCompose(_ -> client.leave());
  }

  private static CompletableFuture<?> all(List<CompletableFuture<?>> futures) {
    return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
  }

  private static <T> T await(CompletableFuture<T> future)
      throws ExecutionException, InterruptedException, TimeoutException {
    return future.get(Workspace.TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void close() {
    loops.close();
  }
}
