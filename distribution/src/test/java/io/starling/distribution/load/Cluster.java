package io.starling.distribution.load;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.ClientConfig;
import io.starling.client.ClientLoops;
import io.starling.client.ReconnectPolicy;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.random.RandomGenerator;

/** The hosts of one cluster, as clients and an administrator reach them. */
final class Cluster {

  /** A change is acknowledged when two nodes have it. The third gets this long to follow. */
  static final Duration REPLICATION = Duration.ofMillis(100);

  private static final int JOIN_SECONDS_MAX = 60;

  private final List<Host> hosts;
  private final RandomGenerator random;
  private final ClientLoops loops = ClientLoops.create(1);

  Cluster(List<Host> hosts, RandomGenerator random) {
    this.hosts = hosts;
    this.random = random;
  }

  List<Host> hosts() {
    return hosts;
  }

  Host anyHost() {
    return hosts.get(random.nextInt(hosts.size()));
  }

  void startAll() {
    hosts.forEach(Host::start);
  }

  /** Joins a realm at a random node. The client does not reconnect. */
  WampClient join(String realm, String user, SessionListener listener) {
    return join(anyHost(), realm, user, listener);
  }

  /** Joins a realm at a node. The client does not reconnect. */
  WampClient join(Host host, String realm, String user, SessionListener listener) {
    return WampClient.connect(
            ClientConfig.builder(host.url(), realm)
                .authentication(new TrustedLogin(user))
                .reconnect(ReconnectPolicy.never())
                .listener(listener)
                .loops(loops)
                .build())
        .join();
  }

  /** Calls an administrative procedure that changes something. Forces it if the node asks. */
  void change(String procedure, Object... args) throws InterruptedException {
    Host host = runningHost();
    Simulation.current().log(procedure + " at " + host);
    CallRequest request = CallRequest.to("starling." + procedure).withArgs(args);
    try {
      call(host, request);
    } catch (CompletionException failed) {
      if (!(failed.getCause() instanceof WampException refusal)
          || !refusal.args().toString().contains("force")) {
        throw failed;
      }
      call(host, request.withKwargs(Map.of("force", true)));
    }
    Thread.sleep(REPLICATION);
  }

  /** Calls {@code history.erase}. */
  void erase(String realm, Map<String, Object> what) throws InterruptedException {
    Host host = runningHost();
    Simulation.current().log("history.erase at " + host);
    call(host, CallRequest.to("starling.history.erase").withArgs(realm).withKwargs(what));
    Thread.sleep(REPLICATION);
  }

  /** Creates a backup with events, and returns its file. */
  Path backUp() throws InterruptedException {
    Host host = runningHost();
    for (int second = 0; second < JOIN_SECONDS_MAX && !isReady(host); second++) {
      Thread.sleep(Duration.ofSeconds(1)); // A node with an empty disk refuses until it has joined.
    }
    Simulation.current().log("backup.create at " + host);
    CallRequest request = CallRequest.to("starling.backup.create").withArgs(Map.of("events", true));
    return host.backup(String.valueOf(((Map<?, ?>) call(host, request).value()).get("filename")));
  }

  /** Returns whether the node has the state in which {@code /ready} returns 200. */
  boolean isReady(Host host) {
    Map<?, ?> status = (Map<?, ?>) call(host, CallRequest.to("starling.node.status")).value();
    return status.get("state").equals("ready");
  }

  /** Calls an administrative procedure that is refused if it finds nothing to work on. */
  void attempt(String procedure, Map<String, Object> kwargs, Object... args)
      throws InterruptedException {
    Host host = runningHost();
    Simulation.current().log(procedure + " at " + host);
    try {
      call(host, CallRequest.to("starling." + procedure).withArgs(args).withKwargs(kwargs));
    } catch (CompletionException failed) {
      if (!(failed.getCause() instanceof WampException refusal)
          || !refusal.getMessage().contains("invalid_argument")) {
        throw failed;
      }
    }
    Thread.sleep(REPLICATION);
  }

  /** Calls an administrative procedure that returns one object. */
  Map<?, ?> get(String procedure, Object... args) {
    return (Map<?, ?>)
        call(runningHost(), CallRequest.to("starling." + procedure).withArgs(args)).value();
  }

  /** Calls an administrative procedure on every running node, and returns all rows. */
  List<Map<?, ?>> listOnAllNodes(String procedure) {
    List<Map<?, ?>> rows = new ArrayList<>();
    for (Host host : running()) {
      for (Object row : (List<?>) call(host, CallRequest.to("starling." + procedure)).value()) {
        rows.add((Map<?, ?>) row);
      }
    }
    return rows;
  }

  CallResult call(Host host, CallRequest request) {
    try (WampClient root = join(host, "starling.master", "root", new SessionListener() {})) {
      return root.call(request).join();
    }
  }

  private List<Host> running() {
    return hosts.stream().filter(Host::isUp).toList();
  }

  /** An administrator who finds no node running starts the cluster first. */
  private Host runningHost() {
    if (running().isEmpty()) {
      startAll();
    }
    List<Host> running = running();
    return running.get(random.nextInt(running.size()));
  }
}
