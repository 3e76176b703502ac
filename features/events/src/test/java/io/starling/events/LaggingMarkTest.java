package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.TopicPattern;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A consumer of one topic has read event 1, and event 21 waits in it. Its position therefore has
 * the number 20 and the mark of event 1. A replica that starts at event 11 lacks the marked event.
 */
class LaggingMarkTest {

  private static final HistorySettings SETTINGS =
      new HistorySettings(
          MatchPolicy.PREFIX, Uri.of("shop."), 0, 0, Duration.ZERO, true, 2, MissingCopies.ACCEPT);
  private static final Uri SOLD = Uri.of("shop.item.sold");
  private static final Uri VIEWED = Uri.of("shop.item.viewed");

  private record Topics(MatchPolicy match, Uri uri) implements TopicPattern {}

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();
  private CopiedNode origin;
  private CopiedNode lateReplica;
  private Place position = Place.START.in(SETTINGS);

  @BeforeEach
  void changeReplica() {
    origin = new CopiedNode(cluster, folder, SETTINGS);
    CopiedNode firstReplica = new CopiedNode(cluster, folder, SETTINGS);
    publish(SOLD, 1, 1);
    EventPage page = read(origin, new Topics(MatchPolicy.EXACT, SOLD));
    PlacedEvent marked = page.events().getFirst();
    position = page.start().after(marked).with(marked.sequence(), 20);
    publish(VIEWED, 2, 10);
    lateReplica = new CopiedNode(cluster, folder, SETTINGS);
    firstReplica.leave();
  }

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  /** The topic index cannot narrow down the wildcard pattern. */
  @ParameterizedTest
  @CsvSource({"EXACT, shop.item.sold", "WILDCARD, shop..sold"})
  void aLateReplicaIsNotTakenForARestoredLog(MatchPolicy match, String uri) {
    publish(VIEWED, 11, 20);
    publish(SOLD, 21, 21);

    EventPage page = read(lateReplica, new Topics(match, Uri.of(uri)));

    assertThat(page.start().generation()).isEqualTo(position.generation());
    assertThat(page.events()).map(PlacedEvent::number).containsExactly(21L);
  }

  @Test
  void anEventOfTheTopicBetweenMarkAndNumberStillRewindsTheReader() {
    publish(VIEWED, 11, 19);
    publish(SOLD, 20, 21);

    EventPage page = read(lateReplica, new Topics(MatchPolicy.EXACT, SOLD));

    assertThat(page.start().generation()).isGreaterThan(position.generation());
    assertThat(page.events()).map(PlacedEvent::number).contains(20L);
  }

  private void publish(Uri topic, long from, long to) {
    origin.publish(topic, from, to);
    assertThat(origin.published()).isEmpty();
  }

  /** Reads a small page from a node's own disk. */
  private EventPage read(CopiedNode node, Topics topics) {
    return ((NumberedHistory) node.history())
        .next(new PageRequest(position, 100, topics), List.of(), 1);
  }
}
