package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.PREFIX;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.HistoryPage;
import io.starling.client.PublishRequest;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.wamp.uri.MatchPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

/**
 * Clients on three nodes publish, while the first one opens lists and loads older pages. The other
 * two nodes crash and return with skewed clocks. In the end, each list has each message once.
 */
public final class ChatRooms implements Callable<Integer> {

  private static final int STEPS = 100;
  private static final List<String> ROOMS = List.of(PREFIX + "busy", PREFIX + "quiet", PREFIX);

  private record Message(String room, int node) {}

  private final Path folder;
  private final List<Message> messages = new ArrayList<>();
  private final List<View> views = new ArrayList<>();
  private final WampClient[] clients = new WampClient[3];
  private Random random;
  private Cluster cluster;

  /** Creates a run that keeps the nodes' data directories in a folder. */
  public ChatRooms(Path folder) {
    this.folder = folder;
  }

  private final class View {
    private final String room = ROOMS.get(random.nextInt(ROOMS.size()));
    private final int size = 1 + random.nextInt(20);
    private final List<Object> shown = new ArrayList<>();
    private HistoryPage oldest;

    View() {
      MatchPolicy match = room.equals(PREFIX) ? MatchPolicy.PREFIX : MatchPolicy.EXACT;
      prepend(clients[0].history(room, match, size, "now").join());
      publish(0);
      oldest.follow(event -> shown.add(event.value())).join();
    }

    void loadOlder() {
      prepend(oldest.older().join());
    }

    private void prepend(HistoryPage page) {
      assertThat(page.events()).hasSizeBetween(page.hasOlder() ? size : 0, size);
      shown.addAll(0, page.events().stream().map(event -> event.args().getFirst()).toList());
      oldest = page;
    }

    void check() {
      do {
        loadOlder();
        assertThat(oldest.isIncomplete()).isFalse();
      } while (oldest.hasOlder());
      // Sorting is stable, so this compares the order of each publisher.
      Comparator<Integer> byNode = Comparator.comparing(id -> messages.get(id).node);
      assertThat(shown.stream().map(id -> ((Number) id).intValue()).sorted(byNode))
          .containsExactlyElementsOf(
              IntStream.range(0, messages.size())
                  .filter(id -> messages.get(id).room.startsWith(room))
                  .boxed()
                  .sorted(byNode)
                  .toList());
    }
  }

  /** Returns the number of lists that were checked. */
  @Override
  public Integer call() throws Exception {
    start();
    for (int step = 0; step < STEPS; step++) {
      switch (random.nextInt(16)) {
        case 0 -> toggle(1 + random.nextInt(2));
        case 1, 2 -> views.add(new View());
        case 3, 4 -> views.stream().filter(_ -> random.nextBoolean()).forEach(View::loadOlder);
        default -> publish(random.nextInt(3));
      }
    }
    cluster.startAll();
    Thread.sleep(Duration.ofSeconds(30));
    views.forEach(View::check);
    return views.size();
  }

  private void start() throws Exception {
    random = new Random(); // The simulation seeds it.
    List<Host> hosts = new ArrayList<>();
    for (int i = 0; i < clients.length; i++) {
      hosts.add(new Host(folder, "node-" + i, i, /* isClustered= */ true).withOneLoop());
    }
    cluster = new Cluster(hosts, random);
    cluster.startAll();
    cluster.change("realm.create", Deployment.realm(Application.USER));
    Thread.sleep(Duration.ofSeconds(1));
    int copies = 1 + random.nextInt(2);
    cluster.change(
        "history.set",
        REALM,
        Map.of("uri", PREFIX, "match", "prefix", "durable", true, "copies", copies));
    Thread.sleep(Duration.ofSeconds(1));
    hosts.forEach(this::join);
  }

  private void join(Host host) {
    clients[host.number()] = cluster.join(host, REALM, Application.USER, new SessionListener() {});
  }

  private void toggle(int node) throws InterruptedException {
    Host host = cluster.hosts().get(node);
    if (host.isUp()) {
      host.kill();
    } else {
      host.start();
      host.skewClock(Duration.ofMillis(random.nextInt(-2_000, 2_000)));
      join(host);
    }
    Thread.sleep(random.nextInt(2_000));
  }

  private void publish(int node) {
    if (!cluster.hosts().get(node).isUp()) {
      return;
    }
    String room = ROOMS.get(random.nextInt(6) == 0 ? 1 : 0);
    try {
      clients[node]
          .publish(PublishRequest.to(room).withArgs(messages.size()).withAcknowledge())
          .join();
    } catch (CompletionException failed) { // The event is stored, but its replica has crashed.
      assertThat(failed).hasMessageContaining("starling.error.deferred");
    }
    messages.add(new Message(room, node));
  }
}
