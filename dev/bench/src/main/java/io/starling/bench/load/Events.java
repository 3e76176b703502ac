package io.starling.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * One operation is a delivered event. A publication stays in its publisher's window until all
 * subscribers have received it, so no backlog can grow in the server.
 */
@Command(name = "pubsub", description = "Keeps publications in flight, and checks their order.")
final class Events extends SteadyScenario {

  /** A subscription is confirmed before other nodes know it. */
  private static final double ROUTE_EXCHANGE_SECONDS = 2;

  @Option(names = "--publishers", description = "Number of publishers.")
  int publisherCount = 1;

  @Option(names = "--topics", description = "Number of topics. The publishers divide them.")
  int topics = 1;

  @Option(names = "--topic-prefix", description = "The part of a topic before its number.")
  String topicPrefix = "bench.topic.t";

  @Option(names = "--subscribers", description = "Subscribers per topic.")
  int subscribersPerTopic = 1;

  @Option(names = "--window", description = "Publications in flight per publisher.")
  int window = 1;

  @Option(names = "--payload", description = "Bytes of payload in each event.")
  int payloadBytes = Stamp.LENGTH;

  @Option(names = "--mix", split = ",", description = "Serializers that subscribers use in turn.")
  List<Serializer> mix = new ArrayList<>();

  @Option(names = "--url2", description = "URL for the subscribers, if it differs.")
  @Nullable Endpoint subscriberEndpoint;

  private final List<Publisher> publishers = new ArrayList<>();
  private long undelivered;

  @Override
  void run(Driver driver, Result result) throws Exception {
    require(
        publisherCount > 0 && topics > 0 && subscribersPerTopic > 0 && window > 0,
        "--publishers, --topics, --subscribers and --window must be positive");
    require(
        publisherCount <= Stamp.PUBLISHERS_MAX,
        "--publishers is limited to " + Stamp.PUBLISHERS_MAX);
    require(payloadBytes >= Stamp.LENGTH, "--payload must be at least " + Stamp.LENGTH);
    Workload workload = new Workload(0, topics, payloadBytes, false, topicPrefix);
    Target target = target(endpoint, serializer, workload);
    Endpoint forSubscribers = Objects.requireNonNullElse(subscriberEndpoint, endpoint);
    List<Target> mixed =
        (mix.isEmpty() ? List.of(serializer) : mix)
            .stream().map(each -> target(forSubscribers, each, workload)).toList();
    List<Client> subscribers =
        driver.open(topics * subscribersPerTopic, i -> mixed.get(i % mixed.size()));
    driver.run(() -> subscribers.forEach(client -> client.listen(new Subscriber(driver))));
    driver.awaitAll(
        "subscriptions",
        subscribers.size(),
        i -> subscribers.get(i).subscribe(i / subscribersPerTopic));
    if (subscriberEndpoint != null) {
      sleep(ROUTE_EXCHANGE_SECONDS);
    }

    for (Client client : driver.open(publisherCount, _ -> target)) {
      publishers.add(new Publisher(client, publishers.size()));
    }
    driver.run(() -> publishers.forEach(Publisher::start));
    measure(driver, result, 1);
  }

  @Override
  long inFlight() {
    return undelivered + publishers.stream().mapToLong(each -> each.unacknowledged).sum();
  }

  private final class Publisher implements Client.Listener {
    private final Client client;
    private final int index;

    // Each publication in the window has a slot, which is its sequence number modulo the window.
    private final long[] startNanos = new long[window];
    private final int[] waitingSubscribers = new int[window];
    private final int[] freeSlots = IntStream.range(0, window).toArray();
    private int freeSlotCount = window;
    private int unacknowledged;
    private long published;
    private int topic;

    Publisher(Client client, int index) {
      this.client = client;
      this.index = index;
      this.topic = index % topics;
    }

    void start() {
      if (sessionOptions.acknowledge) {
        client.listen(this);
      }
      fillWindow(System.nanoTime());
    }

    @Override
    public void result(long request) {
      unacknowledged--;
      fillWindow(System.nanoTime());
    }

    void delivered(long sequence) {
      long now = System.nanoTime();
      int slot = (int) (sequence % window);
      undelivered--;
      completed(now - startNanos[slot]);
      if (--waitingSubscribers[slot] == 0) {
        freeSlots[freeSlotCount++] = slot;
        fillWindow(now);
      }
    }

    private void fillWindow(long now) {
      while (freeSlotCount > 0 && unacknowledged < window && !isStopping()) {
        int slot = freeSlots[--freeSlotCount];
        startNanos[slot] = now;
        waitingSubscribers[slot] = subscribersPerTopic;
        undelivered += subscribersPerTopic;
        unacknowledged += sessionOptions.acknowledge ? 1 : 0;
        client.publish(topic, Stamp.of(index, published++ * window + slot));
        topic = topic + publisherCount < topics ? topic + publisherCount : index % topics;
      }
    }
  }

  private final class Subscriber implements Client.Listener {
    private final Driver driver;
    private final long[] nextSequences = new long[publisherCount];

    Subscriber(Driver driver) {
      this.driver = driver;
    }

    @Override
    public void event(long stamp) {
      int publisher = Stamp.publisher(stamp);
      long sequence = Stamp.sequence(stamp);
      if (sequence < nextSequences[publisher]) {
        driver.countError("an event was duplicated or reordered");
        return;
      }
      nextSequences[publisher] = sequence + 1;
      publishers.get(publisher).delivered(sequence);
    }
  }
}
