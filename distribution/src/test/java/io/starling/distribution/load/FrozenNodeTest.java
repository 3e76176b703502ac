package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.DEAD_LETTERS;
import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.RegisterRequest;
import io.starling.client.SessionListener;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import io.starling.wamp.message.InvocationPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node resumes after SIGSTOP with overdue timers, and with a worker that is still connected. */
@FullTier
@InVirtualTime
class FrozenNodeTest {
  private static final String JOB = "com.job";
  private static final Duration FAILOVER = Duration.ofSeconds(7);

  private record Call(Host host, CompletableFuture<Object> result) {}

  @TempDir private Path folder;

  private final List<Call> calls = new ArrayList<>();
  private Fleet fleet;

  private void start(int nodes) throws Exception {
    fleet = new Fleet(folder, nodes, new Random());
    fleet.cluster.change("realm.create", Deployment.realm(Application.USER));
    fleet.cluster.change("grant.create", REALM, Deployment.grant(Application.USER, "wamp.call"));
  }

  private WampClient join(Host host) {
    return fleet.cluster.join(host, REALM, Application.USER, new SessionListener() {});
  }

  private WampClient startWorker(Host host) {
    WampClient worker = join(host);
    worker
        .register(
            RegisterRequest.of(JOB).withInvoke(InvocationPolicy.LAST),
            _ -> {
              calls.add(new Call(host, new CompletableFuture<>()));
              return calls.getLast().result;
            })
        .join();
    return worker;
  }

  private Host otherThan(Host host) {
    return fleet.hosts.stream().filter(it -> it != host).findFirst().orElseThrow();
  }

  private Host namedIn(Object status) {
    return fleet.hosts.stream()
        .filter(host -> status.toString().contains("=" + host))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no node is named in " + status));
  }

  private Object startTask(String delay) throws InterruptedException {
    fleet.cluster.change(
        "policy.load",
        REALM,
        Map.of("name", "job", "uri", JOB, "durable", true, "tasks", Map.of("attempts", 1)));
    CallRequest start =
        CallRequest.to("starling.task.start").withArgs(JOB).withKwargs(Map.of("delay", delay));
    return ((Map<?, ?>) join(fleet.hosts.getFirst()).call(start).join().value()).get("id");
  }

  private Host runner() {
    return namedIn(fleet.call(fleet.hosts.getFirst(), "realm.task.status", REALM));
  }

  private Object stateAfter(String procedure, Host host, Object task) {
    return ((Map<?, ?>) join(host).call("starling.task." + procedure, task).join().value())
        .get("state");
  }

  @ParameterizedTest
  @CsvSource({"3, true", "3, false", "2, true"})
  void aTaskThatWasCanceledElsewhereNeverRuns(int nodes, boolean isRunner) throws Exception {
    start(nodes);
    Object task = startTask("9s");
    Host frozen = isRunner ? runner() : otherThan(runner());
    startWorker(frozen);

    frozen.freeze();
    Thread.sleep(FAILOVER);
    assertThat(stateAfter("cancel", otherThan(frozen), task)).isEqualTo("canceled");
    Thread.sleep(Duration.ofSeconds(10));
    thawWithSlowLinks(frozen);

    assertThat(calls).isEmpty();
    assertThat(stateAfter("get", frozen, task)).isEqualTo("canceled");
  }

  /** A real node needs about a second for its new TLS connections. */
  private void thawWithSlowLinks(Host frozen) throws InterruptedException {
    List<Host> others = fleet.hosts.stream().filter(it -> it != frozen).toList();
    others.forEach(Host::freeze);
    frozen.thaw();
    Thread.sleep(Duration.ofMillis(1500));
    others.forEach(Host::thaw);
    Thread.sleep(FAILOVER);
  }

  @Test
  void aFormerRunnerNeitherFailsNorInterruptsTheAttemptOfItsSuccessor() throws Exception {
    start(3);
    Object task = startTask("1s");
    Host frozen = runner();
    WampClient worker = startWorker(frozen);
    fleet.await("the first attempt", () -> calls.size() == 1);

    frozen.freeze();
    Thread.startVirtualThread(worker::close);
    Thread.sleep(FAILOVER);
    startWorker(otherThan(frozen));
    fleet.await("the second attempt", () -> calls.size() == 2);
    thawWithSlowLinks(frozen);

    assertThat(stateAfter("get", frozen, task)).isEqualTo("running");
    assertThat(calls).hasSize(2);
  }

  @Test
  void aNodeThatFindsNoOtherMemberContinuesAlone() throws Exception {
    start(3);
    startTask("5s");
    Host frozen = otherThan(runner());
    startWorker(frozen);

    frozen.freeze();
    fleet.kill(otherThan(frozen));
    fleet.kill(otherThan(frozen));
    Thread.sleep(FAILOVER);
    frozen.thaw();

    Thread.sleep(Duration.ofSeconds(4));
    assertThat(calls).isEmpty();
    Thread.sleep(Duration.ofSeconds(3));
    assertThat(calls).hasSize(1);
  }

  @Test
  void aBridgeRunsOnAResumedNodeOnlyWhenThatHasStoppedWaiting() throws Exception {
    Deployment deployment = new Deployment(folder, 2, new Random());
    deployment.start();
    List<Host> hosts = deployment.site.hosts();
    hosts.forEach(Host::freeze);
    Thread.sleep(FAILOVER);
    hosts.getLast().kill();
    hosts.getFirst().thaw();
    Supplier<String> sessions =
        () ->
            deployment
                .centre
                .call(
                    deployment.centre.anyHost(),
                    CallRequest.to("starling.session.list").withArgs(REALM))
                .value()
                .toString();

    Thread.sleep(Duration.ofSeconds(4));
    assertThat(sessions.get()).doesNotContain(Deployment.BRIDGE_USER);
    Thread.sleep(Duration.ofSeconds(3));
    assertThat(sessions.get()).contains(Deployment.BRIDGE_USER);
  }

  /** Returns the consumer's owner, which has the only worker and one event. */
  private Host startConsumer(Map<String, Object> settings) throws Exception {
    start(3);
    for (String topic : List.of(ORDERS, DEAD_LETTERS)) {
      fleet.cluster.change("history.set", REALM, Map.of("uri", topic, "durable", true));
    }
    Map<String, Object> consumer = new HashMap<>(settings);
    consumer.putAll(Map.of("name", "billing", "topic", ORDERS, "procedure", JOB));
    fleet.cluster.change("consumer.create", REALM, consumer);
    Host owner = namedIn(fleet.cluster.get("consumer.get", REALM, "billing"));
    startWorker(owner).publish(PublishRequest.to(ORDERS).withArgs(1).withAcknowledge()).join();
    Thread.sleep(Duration.ofSeconds(2));
    return owner;
  }

  @Test
  void aConsumerThatWasPausedElsewhereDeliversNothingUntilItResumes() throws Exception {
    Host frozen = startConsumer(Map.of("delay", "6s"));

    frozen.freeze();
    Thread.sleep(FAILOVER);
    fleet.call(otherThan(frozen), "consumer.pause", REALM, "billing");
    thawWithSlowLinks(frozen);

    assertThat(calls).isEmpty();
    fleet.cluster.change("consumer.resume", REALM, "billing");
    fleet.await("the event", () -> calls.size() == 1);
  }

  @Test
  void anEventThatWasProcessedElsewhereBecomesNoDeadLetter() throws Exception {
    Host frozen =
        startConsumer(Map.of("timeout", "5s", "attempts", 1, "dead_letter", DEAD_LETTERS));
    List<Object> letters = new ArrayList<>();

    frozen.freeze();
    Thread.sleep(FAILOVER);
    startWorker(otherThan(frozen));
    fleet.await("the second delivery", () -> calls.size() == 2);
    calls.getLast().result.complete(true);
    Thread.sleep(Duration.ofSeconds(2));
    thawWithSlowLinks(frozen);
    join(frozen)
        .subscribe(SubscribeRequest.to(DEAD_LETTERS).withAfter("earliest"), letters::add)
        .join();
    Thread.sleep(Duration.ofSeconds(1));

    assertThat(letters).isEmpty();
    assertThat(calls).extracting(Call::host).containsExactly(frozen, otherThan(frozen));
  }
}
