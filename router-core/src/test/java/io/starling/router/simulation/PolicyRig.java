package io.starling.router.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.policy.CallPolicies;
import io.starling.router.policy.CallPolicy;
import io.starling.router.policy.PolicyCounts;
import io.starling.router.policy.PolicyCounts.Event;
import io.starling.router.port.Authenticator;
import io.starling.router.port.Authorizer;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Limits;
import io.starling.router.port.Outlet;
import io.starling.router.port.Ports;
import io.starling.router.port.Principal;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.ServiceCall;
import io.starling.router.port.Services;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Yield;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Three simulated nodes of two loops each, with callers and callees of one procedure. */
final class PolicyRig implements AutoCloseable {

  static final Uri PROCEDURE = Uri.of("com.shop.price");
  static final int NODES = 3;
  static final int STEP_MILLIS = 10;

  private static final Uri REALM = Uri.of("shop");

  /** One call, and all that has happened to it. */
  static final class Attempt {
    final List<Service> runs = new ArrayList<>();
    long sentAt;
    long answeredAt;
    int answers;
    @Nullable Uri error;
    @Nullable Object dispatched;

    boolean succeeded() {
      return answers == 1 && error == null;
    }
  }

  final class Caller {
    final SimulatedClient client;
    final List<Attempt> calls = new ArrayList<>();

    private Caller(SimulatedClient client) {
      this.client = client;
      client.onReceive(
          received -> {
            if (received.message() instanceof Result result) {
              answered(result.request(), null);
            } else if (received.message() instanceof Error error) {
              answered(error.request(), error.error()).dispatched =
                  received.kwargs().get("dispatched");
            }
          });
    }

    private Attempt answered(long request, @Nullable Uri error) {
      Attempt attempt = calls.get((int) request - 1);
      attempt.answers++;
      attempt.answeredAt = millis;
      attempt.error = error;
      return attempt;
    }

    Attempt call(long timeoutMillis) {
      return call(PROCEDURE, timeoutMillis);
    }

    Attempt call(Uri procedure, long timeoutMillis) {
      Attempt attempt = new Attempt();
      attempt.sentAt = millis;
      calls.add(attempt);
      attempts.add(attempt);
      CallOptions options = CallOptions.DEFAULT.withTimeoutMillis(timeoutMillis);
      client.send(new Call(calls.size(), options, procedure, Payload.of(attempts.size() - 1L)));
      return attempt;
    }
  }

  final class Service {
    final SimulatedClient client;
    final List<Attempt> served = new ArrayList<>();
    int workMillis;
    @Nullable Uri error;

    private Service(SimulatedClient client) {
      this.client = client;
      client.onReceive(
          received -> {
            if (received.message() instanceof Invocation invocation) {
              Attempt attempt = attempts.get(((Number) received.args().getFirst()).intValue());
              attempt.runs.add(this);
              served.add(attempt);
              due.add(new Due(millis + workMillis, () -> answer(invocation.request())));
            }
          });
    }

    private void answer(long request) {
      if (!client.isOver()) {
        client.send(
            error == null
                ? new Yield(request, YieldOptions.DEFAULT, Payload.EMPTY)
                : new Error(
                    MessageType.INVOCATION, request, ErrorDetails.DEFAULT, error, Payload.EMPTY));
      }
    }
  }

  private record Due(long millis, Runnable work) {}

  final SimulatedCluster cluster;
  final List<Attempt> attempts = new ArrayList<>();
  long millis;

  /** The calls that the connector has answered; null while the procedure has no connector. */
  @Nullable List<Attempt> byConnector;

  private final List<CallPolicies> policies =
      new ArrayList<>(Stream.generate(CallPolicies::new).limit(NODES).toList());
  private final PriorityQueue<Due> due = new PriorityQueue<>(Comparator.comparingLong(Due::millis));

  PolicyRig(long seed) {
    cluster = SimulatedCluster.of(policies.stream().map(this::node).toList(), seed);
  }

  private SimulatedRouter.Settings node(CallPolicies policies) {
    Ports open = Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(REALM))));
    return new SimulatedRouter.Settings(
        2,
        false,
        Limits.DEFAULT,
        new Ports(
            open.realms(),
            PolicyRig::logIn,
            Authorizer.ALLOW_ALL,
            this::connector,
            RemoteRoutes.NONE,
            Outlet.NONE,
            Descriptions.NONE,
            open.values(),
            open.tracer(),
            policies));
  }

  private Services.@Nullable Service connector(Uri realm, Uri procedure) {
    List<Attempt> served = byConnector;
    if (served == null || !procedure.equals(PROCEDURE)) {
      return null;
    }
    return new Services.Service() {
      @Override
      public void handle(ServiceCall call) {
        served.add(attempts.get(((Number) call.args().getFirst()).intValue()));
        call.result(List.of(), Map.of());
      }

      @Override
      public boolean isConnector() {
        return true;
      }
    };
  }

  /** A user {@code NAME-X} is in the group {@code X}, and has the label {@code version: X}. */
  private static void logIn(Authenticator.Attempt attempt, Consumer<Authenticator.Step> next) {
    String user = String.valueOf(attempt.hello().authid());
    String suffix = user.substring(user.indexOf('-') + 1);
    Map<String, Object> extra =
        user.contains("-") ? Map.of("meta", Map.of("labels", Map.of("version", suffix))) : Map.of();
    Principal.Rights rights = new Principal.Rights(user, Set.of(suffix));
    next.accept(
        new Authenticator.Accept(new Principal(user, suffix, "anonymous", "test", extra, rights)));
  }

  void set(CallPolicy policy) {
    policies.forEach(node -> node.set(REALM, List.of(policy)));
  }

  void set(int node, List<CallPolicy> ofNode) {
    policies.get(node).set(REALM, ofNode);
  }

  /** Kills a node, and starts it again without policies. */
  void restart(int node) {
    cluster.kill(node);
    policies.set(node, new CallPolicies());
    cluster.restart(node, node(policies.get(node)));
  }

  /** Returns the counts of the current policies, and of deleted ones that have waiting calls. */
  List<PolicyCounts> counts() {
    List<PolicyCounts> all = new ArrayList<>();
    for (CallPolicies node : policies) {
      Stream.ofNullable(node.match(REALM, PROCEDURE)).forEach(it -> all.add(it.counts()));
      node.deleted().forEach(it -> all.add(it.counts()));
    }
    return all;
  }

  long count(Event event) {
    return counts().stream().mapToLong(it -> it.count(event)).sum();
  }

  /** Returns the sessions that any node reports as ejected. */
  List<Long> ejected() {
    return counts().stream().flatMap(it -> it.ejected(cluster.now()).stream()).toList();
  }

  int waiting() {
    return counts().stream().mapToInt(PolicyCounts::waiting).sum();
  }

  Caller caller(int place, String user) {
    Caller caller = new Caller(cluster.connect(place, SerializerFormat.CBOR));
    join(caller.client, user);
    return caller;
  }

  /** Registers a callee with more options, such as {@code , "concurrency": 1}. */
  Service service(int place, String user, String options) {
    Service service = new Service(cluster.connect(place, SerializerFormat.CBOR));
    join(service.client, user);
    service.client.sendJson(
        "[64, 1, {\"invoke\": \"roundrobin\"%s}, \"%s\"]".formatted(options, PROCEDURE));
    cluster.run();
    return service;
  }

  private void join(SimulatedClient client, String user) {
    client.sendJson(
        "[1, \"shop\", {\"authid\": \"%s\", \"roles\": {\"caller\": {}, \"callee\": {}}}]"
            .formatted(user));
    cluster.run();
  }

  /** Lets some time pass, and does something before each step of it. */
  void run(long forMillis, Runnable eachStep) {
    for (long end = millis + forMillis; millis < end; ) {
      eachStep.run();
      cluster.run();
      pass();
      cluster.run();
    }
  }

  void run(long forMillis) {
    run(forMillis, () -> {});
  }

  /** Lets one step of time pass, without delivering any message. */
  void pass() {
    millis += STEP_MILLIS;
    cluster.pass(Duration.ofMillis(STEP_MILLIS));
    while (!due.isEmpty() && due.peek().millis <= millis) {
      due.remove().work.run();
    }
  }

  @Override
  public void close() {
    assertThat(attempts).as("answers").allMatch(attempt -> attempt.answers <= 1);
    cluster.close();
  }
}
