package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.starling.client.PresenceListener;
import io.starling.client.PresenceUser;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.router.port.LinkOrder;
import io.starling.simulator.InVirtualTime;
import io.starling.simulator.Simulation;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One queue from the origin to the other node is delayed, and each feature must keep its documented
 * order. A node gives new connections to its loops in turn, so consecutive clients cover all loops.
 */
@FullTier
@InVirtualTime
class OrderBetweenNodesTest extends AlarmScenarios {

  private static final Duration DELAY = Duration.ofSeconds(15);
  private static final Duration MOMENT = Duration.ofMillis(500);

  /** Less than a connection waits for an earlier will. */
  private static final Duration SHORT_DELAY = Duration.ofMillis(1500);

  private static final Duration AFTER_DELAYED_WILL = Duration.ofSeconds(5);
  private static final int FIRST = 1;
  private static final int SECOND = 2;
  private static final int THIRD = 3;
  private static final int FOURTH = 4;

  /** Runs while a queue is delayed. */
  @FunctionalInterface
  private interface Step {
    void run() throws Exception;
  }

  private final DelayedQueue link = new DelayedQueue();
  private final List<Step> steps = new ArrayList<>();

  /** What each observer has received, and what it must have received at the end. */
  private final Map<String, List<Integer>> received = new TreeMap<>();

  private final Map<String, List<Integer>> expected = new TreeMap<>();
  private int loops;
  private Host origin;
  private Host other;

  @ParameterizedTest
  @CsvSource({"1,realm", "1,no realm", "3,realm", "3,no realm", "3,0", "3,1", "3,2"})
  void everyFeatureKeepsItsOrder(int loopCount, String queue) throws Exception {
    startWith(loopCount);
    aNewSubscriptionEndsWithTheCurrentRetainedValue(SECOND);
    aNewSubscriptionEndsWithTheCurrentRetainedValue(Device.EMPTY);
    aReturningDeviceEndsWithTheCurrentRetainedValue();
    aDeviceEndsWithTheValueOfAWampPublisher(false);
    aDeviceEndsWithTheValueOfAWampPublisher(true);
    qos1FollowsAnEarlierQos0();
    aNewSubscriptionGetsQos1AfterAnEarlierQos0();
    aBacklogFollowsAnEarlierQos0();
    aTestamentFollowsItsSessionsEvents();
    aRunningTaskKeepsItsRunner();
    presenceEndsWithTheLatestState();

    assertOrderWhileDelayed(queue, DELAY);
  }

  @ParameterizedTest
  @CsvSource({"1,realm", "1,no realm", "3,realm", "3,no realm", "3,0", "3,1", "3,2"})
  void aWillKeepsItsOrderDuringAShortDelay(int loopCount, String queue) throws Exception {
    startWith(loopCount);
    aWillPrecedesTheNextConnection("moves", other, false);
    aWillPrecedesTheNextConnection("replaces", origin, false);
    aWillPrecedesTheNextConnection("returns", origin, true);
    assertOrderWhileDelayed(queue, SHORT_DELAY);

    steps.clear();
    aDelayedWillPrecedesTheNextConnection();
    assertOrderWhileDelayed(queue, AFTER_DELAYED_WILL.plus(SHORT_DELAY));
  }

  private void assertOrderWhileDelayed(String queue, Duration delay) throws Exception {
    Thread.sleep(MOMENT);

    link.hold(origin, selectionOf(queue));
    List<Future<?>> running = new ArrayList<>();
    for (Step step : steps) {
      running.add(inBackground(step));
    }
    Thread.sleep(delay);
    assertThat(link.release()).as("delayed messages").isPositive();
    for (Future<?> step : running) {
      step.get();
    }
    Thread.sleep(DELAY);

    assertSoftly(
        all ->
            expected.forEach(
                (name, values) -> all.assertThat(received.get(name)).as(name).isEqualTo(values)));
  }

  /** A device that has no value, or whose value was cleared, counts as empty. */
  private void aNewSubscriptionEndsWithTheCurrentRetainedValue(int current) throws Exception {
    for (Device publisher : onEachLoop("setter" + current)) {
      String topic = topic("retained");
      publisher.publish(topic, 1, true, FIRST);
      IntConsumer last = lastValue(topic, current);
      last.accept(Device.EMPTY);
      Device device = new Device(other, topic, last);
      steps.add(
          () -> {
            publisher.publish(topic, 1, true, current);
            Thread.sleep(MOMENT);
            device.subscribe(topic);
          });
    }
  }

  /** The device gets the new value from its queue, and then repeats its subscription. */
  private void aReturningDeviceEndsWithTheCurrentRetainedValue() throws Exception {
    for (Device publisher : onEachLoop("configurer")) {
      String topic = topic("desired");
      publisher.publish(topic, 1, true, FIRST);
      IntConsumer last = lastValue(topic, SECOND);
      Device sleeper = new Device(other, topic, last);
      sleeper.subscribe(topic);
      steps.add(
          () -> {
            sleeper.close();
            Thread.sleep(MOMENT);
            publisher.publish(topic, 1, true, SECOND);
            Thread.sleep(MOMENT);
            Device device = new Device(other, topic, last);
            Thread.sleep(MOMENT);
            device.subscribe(topic);
          });
    }
  }

  /** Neither the live event nor the stored message of such a value has MQTT's retain flag. */
  private void aDeviceEndsWithTheValueOfAWampPublisher(boolean returns) throws Exception {
    String topic = topic("setting");
    WampClient publisher = join(origin);
    PublishRequest value = PublishRequest.to(topic.replace('/', '.')).withRetain();
    publisher.publish(value.withArgs(FIRST).withAcknowledge()).join();
    IntConsumer last = lastValue(topic, SECOND);
    Device sleeper = new Device(other, topic, last);
    if (returns) {
      sleeper.subscribe(topic);
    }
    sleeper.close();
    steps.add(
        () -> {
          publisher.publish(value.withArgs(SECOND));
          Thread.sleep(MOMENT);
          new Device(other, topic, last).subscribe(topic);
        });
  }

  /** The device misses the QoS 0 message, unless that arrives after the subscription. */
  private void aNewSubscriptionGetsQos1AfterAnEarlierQos0() throws Exception {
    for (Device publisher : onEachLoop("dimmer")) {
      String topic = topic("new");
      join(other).subscribe(topic.replace('/', '.'), _ -> {}).join();
      Device device = new Device(other, topic, lastValue(topic, SECOND));
      steps.add(
          () -> {
            publisher.publish(topic, 0, false, FIRST);
            Thread.sleep(MOMENT);
            device.subscribe(topic);
            publisher.publish(topic, 1, false, SECOND);
          });
    }
  }

  private void qos1FollowsAnEarlierQos0() throws Exception {
    for (Device publisher : onEachLoop("switch")) {
      String topic = topic("live");
      new Device(other, topic, observer(topic, FIRST, SECOND)).subscribe(topic);
      steps.add(
          () -> {
            publisher.publish(topic, 0, false, FIRST);
            publisher.publish(topic, 1, false, SECOND);
          });
    }
  }

  /** The device misses the QoS 0 message, unless that arrives after the device has returned. */
  private void aBacklogFollowsAnEarlierQos0() throws Exception {
    for (Device publisher : onEachLoop("timer")) {
      String topic = topic("backlog");
      IntConsumer last = lastValue(topic, SECOND);
      join(other).subscribe(topic.replace('/', '.'), _ -> {}).join();
      Device sleeper = new Device(other, topic, last);
      sleeper.subscribe(topic);
      sleeper.close();
      steps.add(
          () -> {
            publisher.publish(topic, 0, false, FIRST);
            publisher.publish(topic, 1, false, SECOND);
            Thread.sleep(MOMENT);
            new Device(other, topic, last);
          });
    }
  }

  private void aWillPrecedesTheNextConnection(String name, Host next, boolean dropsFirst)
      throws Exception {
    for (int i = 0; i < loops; i++) {
      String topic = topic(name);
      new Device(other, "w" + topic, observer(topic, FIRST, SECOND)).subscribe(topic);
      Device old = withWill(origin, topic, 0);
      steps.add(
          () -> {
            if (dropsFirst) {
              old.close();
              Thread.sleep(MOMENT);
            }
            new Device(next, topic, _ -> {}).publish(topic, 0, false, SECOND);
          });
    }
  }

  /** A hash of the client id selects the node that publishes the will. It can be repeated. */
  private void aDelayedWillPrecedesTheNextConnection() throws Exception {
    for (int i = 0; i < 12; i++) {
      String topic = topic("delayed");
      Host next = fleet.hosts.get(i % 2);
      new Device(other, "w" + topic, lastValue(topic, SECOND)).subscribe(topic);
      Device old = withWill(origin, topic, 1);
      steps.add(
          () -> {
            old.close();
            Thread.sleep(AFTER_DELAYED_WILL);
            new Device(next, topic, _ -> {}).publish(topic, 0, false, SECOND);
          });
    }
  }

  private void aTestamentFollowsItsSessionsEvents() {
    for (int i = 0; i < loops; i++) {
      String topic = topic("testament").replace('/', '.');
      subscribe(other, topic, observer(topic, FIRST, SECOND));
      WampClient testator = testator(topic);
      steps.add(
          () -> {
            testator.publish(PublishRequest.to(topic).withArgs(FIRST).withAcknowledge()).join();
            testator.close();
          });
    }
  }

  /** Another runner would repeat the attempt. Each node starts a task, and has a worker. */
  private void aRunningTaskKeepsItsRunner() throws InterruptedException {
    for (Host host : fleet.hosts) {
      IntConsumer attempts = observer("task of " + host, FIRST);
      String job = ItemKind.JOB + "." + host.number();
      change("policy.load", Map.of("name", "job" + host.number(), "uri", job, "durable", true));
      WampClient client = join(host);
      client
          .register(
              job,
              _ -> {
                attempts.accept(FIRST);
                Thread.sleep(DELAY.plusSeconds(5));
                return "done";
              })
          .join();
      client.call("starling.task.start", job).join();
    }
  }

  private void presenceEndsWithTheLatestState() {
    String room = "com.room";
    IntConsumer last = lastValue(room, SECOND);
    WampClient member = join(origin);
    member.presence().join(room, Map.of("n", 0)).join();
    join(other)
        .presence()
        .watch(
            room,
            new PresenceListener() {
              @Override
              public void updated(PresenceUser user) {
                last.accept(((Number) user.state().get("n")).intValue());
              }
            })
        .join();
    steps.add(
        () -> {
          member.presence().join(room, Map.of("n", FIRST)).join();
          Thread.sleep(MOMENT);
          member.presence().join(room, Map.of("n", SECOND)).join();
        });
  }

  /** A new cluster sends each claim to all nodes, and a stable one asks the claim's steward. */
  @ParameterizedTest
  @CsvSource({"1,0", "1,160", "3,0", "3,160"})
  void onlyTheMovingDeviceWaitsForItsWill(int loopCount, int clusterSeconds) throws Exception {
    startWith(loopCount);
    Thread.sleep(Duration.ofSeconds(clusterSeconds));
    new Device(other, "watcher", observer("mover")).subscribe("com/mover");
    new Device(other, "neighbor", observer("dropper")).subscribe("com/dropper");
    withWill(origin, "com/mover", 0);
    Device dropper = withWill(other, "com/dropper", 0);

    link.hold(origin, selectionOf("realm"));
    Future<?> move =
        inBackground(
            () -> new Device(other, "com/mover", _ -> {}).publish("com/mover", 0, false, SECOND));
    Thread.sleep(Duration.ofSeconds(2));
    Future<?> bystander = inBackground(() -> new Device(other, "bystander", _ -> {}));
    dropper.close();
    Thread.sleep(MOMENT);
    assertThat(bystander).as("another device's CONNECT").isDone();
    assertThat(received.get("dropper")).as("another device's will").containsExactly(FIRST);

    Thread.sleep(DELAY.multipliedBy(2));
    link.release();
    bystander.get();
    move.get();
    Thread.sleep(MOMENT);
    assertThat(received.get("mover")).containsExactlyInAnyOrder(FIRST, SECOND);
  }

  /** The will can arrive last, but does not replace the device's retained status. */
  @ParameterizedTest
  @CsvSource({"1,0,0", "3,0,0", "3,160,0", "3,0,1"})
  void aLongDelayHoldsAReturningDeviceOnlyBriefly(int loopCount, int clusterSeconds, int willDelay)
      throws Exception {
    startWith(loopCount);
    Thread.sleep(Duration.ofSeconds(clusterSeconds));
    List<String> topics = IntStream.range(0, 8).mapToObj(i -> "com/status/" + i).toList();
    List<Device> old = new ArrayList<>();
    for (String topic : topics) {
      old.add(withWill(origin, topic, willDelay));
    }

    link.hold(origin, selectionOf("realm"));
    old.forEach(Device::close);
    Thread.sleep(willDelay == 0 ? MOMENT : AFTER_DELAYED_WILL);
    for (int i = 0; i < topics.size(); i++) {
      Device device = new Device(fleet.hosts.get(i % 2), topics.get(i), _ -> {});
      device.publish("com/unread", 1, false, SECOND); // It has no reason to cross the link.
      Thread.sleep(MOMENT.plusSeconds(2));
      assertThat(device.firstAcknowledgement).as(topics.get(i)).isCompleted();
      device.publish(topics.get(i), 0, true, SECOND);
    }

    link.release();
    Thread.sleep(MOMENT);
    for (Host host : fleet.hosts) {
      new Device(host, "reader", observer("on " + host)).subscribe("com/status/+");
      Thread.sleep(MOMENT);
      assertThat(received.get("on " + host)).hasSameSizeAs(topics).containsOnly(SECOND);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aDeviceWithoutAWillDoesNotWaitForItsRealmsBacklog(int loopCount) throws Exception {
    startWith(loopCount);
    new Device(other, "setter", _ -> {}).publish("com/value", 1, true, FIRST);
    Device device = new Device(other, "device", observer("value"));
    Thread.sleep(MOMENT);

    link.hold(origin, selectionOf("realm"));
    Future<?> subscription = inBackground(() -> device.subscribe("com/value"));
    Thread.sleep(MOMENT);
    assertThat(subscription).as("SUBSCRIBE").succeedsWithin(Duration.ZERO);
    assertThat(received.get("value")).containsExactly(FIRST);

    Future<?> takeover = inBackground(() -> new Device(other, "setter", _ -> {}));
    Thread.sleep(MOMENT.plusSeconds(2));
    assertThat(takeover).as("CONNECT").succeedsWithin(Duration.ZERO);

    link.release();
    Thread.sleep(MOMENT);
    assertThat(received.get("value")).containsExactly(FIRST);
  }

  /** The successor's messages are delivered, even if it closes its connection first. */
  @ParameterizedTest
  @CsvSource({"1,0", "3,0", "3,160"})
  void aDeviceConnectsAndSubscribesWhileItsWillIsDelayed(int loopCount, int clusterSeconds)
      throws Exception {
    startWith(loopCount);
    Thread.sleep(Duration.ofSeconds(clusterSeconds));
    for (Host next : fleet.hosts) {
      String topic = topic("status");
      new Device(other, "w" + topic, observer(topic, FIRST, SECOND)).subscribe(topic);
      withWill(origin, topic, 0);
      steps.add(
          () -> {
            Device device = new Device(next, topic, _ -> {});
            device.publish(topic, 1, false, SECOND);
            device.subscribe("com/commands");
            device.close();
          });
    }

    link.hold(origin, selectionOf("realm"));
    List<Future<?>> running = steps.stream().<Future<?>>map(step -> inBackground(step)).toList();
    Thread.sleep(Duration.ofSeconds(4));
    assertThat(running).as("CONNECT and SUBSCRIBE").allMatch(Future::isDone);

    Thread.sleep(DELAY);
    link.release();
    Thread.sleep(MOMENT);
    assertThat(received.values())
        .allSatisfy(values -> assertThat(values).containsExactlyInAnyOrder(FIRST, SECOND));
  }

  @Test
  void aBurstThatStopsWaitingForAWillKeepsItsOwnOrder() throws Exception {
    List<Integer> all = publishBurst(DELAY);

    assertThat(received.get("burst"))
        .containsOnlyOnce(FIRST)
        .filteredOn(value -> value != FIRST)
        .isEqualTo(all.subList(1, all.size()));
  }

  @Test
  void aBurstThatWaitsForAWillIsNotLost() throws Exception {
    List<Integer> all = publishBurst(SHORT_DELAY);

    assertThat(received.get("burst")).isEqualTo(all);
  }

  /** Returns the values of the will, and of the next connection's messages. */
  private List<Integer> publishBurst(Duration delay) throws Exception {
    startWith(3);
    List<Integer> all = IntStream.rangeClosed(FIRST, 3000).boxed().toList();
    new Device(other, "watcher", observer("burst")).subscribe("com/burst");
    withWill(origin, "com/burst", 0);

    link.hold(origin, selectionOf("realm"));
    Device device = new Device(other, "com/burst", _ -> {});
    all.stream().skip(1).forEach(value -> device.publish("com/burst", 0, false, value));
    Thread.sleep(delay);
    link.release();
    Thread.sleep(MOMENT.multipliedBy(4));
    return all;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void storedMessagesPassABacklogWithoutQos0OnTheirTopic(int loopCount) throws Exception {
    startWith(loopCount);
    Device publisher = new Device(origin, "controller", _ -> {});
    new Device(other, "backend", _ -> {}).subscribe("com/telemetry");
    Device sleeper = new Device(other, "sleeper", _ -> {});
    sleeper.subscribe("com/command");
    sleeper.close();
    Thread.sleep(MOMENT);

    link.hold(origin, selectionOf("realm"));
    publisher.publish("com/telemetry", 0, false, FIRST);
    publisher.publish("com/command", 1, false, FIRST);
    Thread.sleep(MOMENT);
    new Device(other, "sleeper", observer("commands")).subscribe("com/command");
    Thread.sleep(MOMENT);
    assertThat(received.get("commands")).as("the queued message").containsExactly(FIRST);

    publisher.publish("com/command", 1, false, SECOND);
    Thread.sleep(MOMENT);
    assertThat(received.get("commands")).as("a new message").containsExactly(FIRST, SECOND);

    link.release();
    Thread.sleep(DELAY);
    assertThat(received.get("commands")).as("after the backlog").containsExactly(FIRST, SECOND);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aNewSubscriptionStartsAtOnceAndGetsEachValueOnce(int loopCount) throws Exception {
    startWith(loopCount);
    Device setter = new Device(origin, "setter", _ -> {});
    setter.publish("com/value/steady", 1, true, FIRST);
    Device device = new Device(other, "device", observer("values"));
    Thread.sleep(MOMENT);

    link.hold(origin, selectionOf("realm"));
    setter.publish("com/value/early", 1, true, SECOND);
    Thread.sleep(MOMENT);
    Duration start = Simulation.current().elapsed();
    device.subscribe("com/value/+");
    Duration waited = Simulation.current().elapsed().minus(start);
    setter.publish("com/value/late", 1, true, THIRD);
    join(other).publish(PublishRequest.to("com.value.wamp").withArgs(FOURTH).withRetain());
    Thread.sleep(DELAY);
    link.release();
    Thread.sleep(DELAY);

    assertSoftly(
        all -> {
          all.assertThat(waited).isLessThan(Duration.ofMillis(100));
          all.assertThat(received.get("values"))
              .containsExactlyInAnyOrder(FIRST, SECOND, THIRD, FOURTH);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aStoppingNodesMessagesKeepTheirOrder(int loopCount) throws Exception {
    startWith(loopCount);
    new Device(other, "watcher", observer("switch")).subscribe("com/switch");
    Device publisher = new Device(origin, "switch", _ -> {});
    Thread.sleep(MOMENT);

    link.hold(origin, selectionOf("realm"));
    publisher.publish("com/switch", 0, false, FIRST);
    publisher.publish("com/switch", 1, false, SECOND);
    Thread.sleep(MOMENT);
    origin.terminate();
    Thread.sleep(MOMENT.multipliedBy(5));
    link.release();
    Thread.sleep(DELAY);

    assertThat(received.get("switch")).containsExactly(FIRST, SECOND);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aDelayedTestamentSurvivesItsNode(int loopCount) throws Exception {
    startWith(loopCount);
    subscribe(other, "com.gone", observer("testament"));
    WampClient testator = testator("com.gone");
    Thread.sleep(MOMENT);

    link.hold(origin, selectionOf("realm"));
    testator.close();
    Thread.sleep(DELAY);
    origin.kill();
    Thread.sleep(DELAY);

    assertThat(received.get("testament")).containsExactly(SECOND);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aRevocationAndARealmsDeletionApplyToDelayedEvents(int loopCount) throws Exception {
    startWith(loopCount);
    Map<String, Object> reading = Deployment.grant(Application.USER, "wamp.subscribe");
    subscribe(other, "com.secret", observer("revoked"));
    WampClient publisher = join(origin);
    PublishRequest event = PublishRequest.to("com.secret").withArgs(FIRST).withAcknowledge();

    link.hold(origin, selectionOf("realm"));
    publisher.publish(event).join();
    change("grant.revoke", reading);
    link.release();
    Thread.sleep(MOMENT);

    change("grant.create", reading);
    subscribe(other, "com.secret", observer("deleted"));
    link.hold(origin, selectionOf("realm"));
    publisher.publish(event).join();
    fleet.cluster.change("realm.delete", REALM);
    createRealm();
    subscribe(other, "com.secret", observer("recreated"));
    link.release();
    Thread.sleep(MOMENT);

    assertThat(received).allSatisfy((_, values) -> assertThat(values).isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"realm", "no realm"})
  void tasksWaitForNoOtherQueue(String queue) throws Exception {
    startWith(1);
    change("policy.load", ItemKind.JOB_POLICY);
    startWorker();
    join(origin).call("starling.task.start", ItemKind.JOB).join();

    link.hold(origin, selectionOf(queue));
    Duration start = Simulation.current().elapsed();
    for (Host host : fleet.hosts) {
      join(host).call("starling.task.start", ItemKind.JOB).join();
    }

    assertThat(Simulation.current().elapsed().minus(start)).isLessThan(MOMENT);
  }

  private void startWith(int loopCount) throws Exception {
    loops = loopCount;
    Simulation.current().watchConnections(link);
    other = start(2, "transport.loops=" + loops, "cluster.link.idle-timeout=1h");
    origin = fleet.hosts.getFirst();
    createRealm();
    change(
        "grant.create",
        Deployment.grant(Application.USER, "starling.presence.join", "starling.presence.watch"));
    change(
        "grant.create",
        Map.of(
            "roles", List.of(Application.USER),
            "permissions", List.of("wamp.call"),
            "uri", "wamp.session.add_testament"));
  }

  private static DelayedQueue.Selection selectionOf(String queue) {
    return switch (queue) {
      case "realm" -> (key, _) -> key == LinkOrder.keyOf(Uri.of(REALM));
      case "no realm" -> (key, _) -> key == LinkOrder.NO_REALM;
      default -> (_, connection) -> connection == Integer.parseInt(queue);
    };
  }

  private List<Device> onEachLoop(String name) throws Exception {
    List<Device> devices = new ArrayList<>();
    for (int i = 0; i < loops; i++) {
      devices.add(new Device(origin, name + i, _ -> {}));
    }
    return devices;
  }

  /** Connects a device whose client id is the topic of its will. */
  private static Device withWill(Host host, String topic, int delaySeconds) throws Exception {
    Device.Will will = new Device.Will(topic, FIRST, delaySeconds);
    return new Device(host.mqttPort(), topic, Application.USER, will, _ -> {});
  }

  private WampClient testator(String topic) {
    WampClient client = join(origin);
    client.call("wamp.session.add_testament", topic, List.of(SECOND), Map.of()).join();
    return client;
  }

  private void subscribe(Host host, String topic, IntConsumer observer) {
    join(host)
        .subscribe(topic, event -> observer.accept(((Number) event.value()).intValue()))
        .join();
  }

  private String topic(String name) {
    return "com/" + name + "/" + received.size();
  }

  private IntConsumer observer(String name, Integer... values) {
    expected.put(name, List.of(values));
    return received.computeIfAbsent(name, _ -> new ArrayList<>())::add;
  }

  private IntConsumer lastValue(String name, int value) {
    observer(name, value);
    return next -> received.put(name, List.of(next));
  }

  private static Future<?> inBackground(Step step) {
    Callable<Void> call =
        () -> {
          step.run();
          return null;
        };
    FutureTask<Void> task = new FutureTask<>(call);
    Thread.ofVirtual().start(task);
    return task;
  }
}
