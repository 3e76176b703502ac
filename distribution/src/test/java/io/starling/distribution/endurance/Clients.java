package io.starling.distribution.endurance;

import io.starling.client.CallRequest;
import io.starling.client.ClientConfig;
import io.starling.client.ClientLoops;
import io.starling.client.ReconnectPolicy;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.distribution.endurance.NodeLayout.Listener;
import io.starling.distribution.load.TrustedLogin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Opens sessions at the nodes. It also has an administrator's session at each, which stays. */
final class Clients implements AutoCloseable {

  static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration RETRY = Duration.ofMillis(100);

  private final List<NodeLayout> nodes;
  private final ClientLoops loops = ClientLoops.create(1);
  private final List<WampClient> administrators = new ArrayList<>();

  Clients(List<NodeLayout> nodes) throws InterruptedException {
    this.nodes = nodes;
    for (int node = 0; node < nodes.size(); node++) {
      administrators.add(join(node, "starling.master", "root"));
    }
  }

  /** Returns a node by any number, so that callers can take turns by counting. */
  NodeLayout node(int number) {
    return nodes.get(number % nodes.size());
  }

  WampClient join(int node, String realm, String user) throws InterruptedException {
    return eventually(() -> join(node, realm, new TrustedLogin(user)));
  }

  /** Joins over a WebSocket at the first node, and over a raw socket at the others. */
  WampClient join(int node, String realm, Authentication login) {
    String url =
        node % nodes.size() == 0
            ? "ws://127.0.0.1:" + node(node).port(Listener.HTTP) + "/ws"
            : "rs://127.0.0.1:" + node(node).port(Listener.RAW);
    return WampClient.connect(
            ClientConfig.builder(url, realm)
                .authentication(login)
                .reconnect(ReconnectPolicy.never())
                .loops(loops)
                .build())
        .join();
  }

  /**
   * Moves the following connections to each node's other event loop. A node assigns its loops in
   * turn, so identical rounds can leave one loop without large messages until a retry shifts them.
   */
  void shiftLoops() throws InterruptedException {
    for (int node = 0; node < nodes.size(); node++) {
      join(node, "starling.master", "root").close();
    }
  }

  /** Calls an administrative procedure, and forces the change if the node asks for that. */
  void administer(int node, String procedure, List<?> args) {
    WampClient administrator = administrators.get(node % nodes.size());
    CallRequest request = CallRequest.to("starling." + procedure).withArgs(args);
    try {
      administrator.call(request).join();
    } catch (CompletionException refusal) {
      if (!refusal.getMessage().contains("force")) {
        throw new CompletionException(procedure + ": " + refusal.getMessage(), refusal.getCause());
      }
      administrator.call(request.withKwargs(Map.of("force", true))).join();
    }
  }

  /** Repeats a request that a node refuses until it has heard of an earlier change. */
  static <T> T eventually(Supplier<T> request) throws InterruptedException {
    long start = System.nanoTime();
    while (true) {
      try {
        return request.get();
      } catch (CompletionException failure) {
        if (System.nanoTime() - start > PATIENCE.toNanos()) {
          throw failure;
        }
        Thread.sleep(RETRY);
      }
    }
  }

  @Override
  public void close() {
    administrators.forEach(WampClient::close);
    loops.close();
  }
}
