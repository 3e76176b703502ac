package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.HistoryReader;
import io.starling.kit.Feature;
import io.starling.kit.history.Backlog;
import io.starling.kit.history.Durability;
import io.starling.kit.report.Losses;
import io.starling.kit.testing.SmallNode;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.port.HistorySettings;
import io.starling.store.log.JournalKeys;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@FullTier
class HistoryLossesTest {

  private static final Uri SHOP = Uri.of("shop");
  private static final Uri TOPIC = Uri.of("com.sold");
  private static final String REALMS =
      "realms: [{uri: shop, event_history: [{uri: com.sold, durable: true}]}]";

  private final List<HistoryReader> readers = new ArrayList<>();

  private final class Readers implements Feature {
    @Override
    public List<HistoryReader> historyReaders(Uri realm) {
      return readers;
    }
  }

  @Test
  void lateEventsAreSavedAtOnceUnlessTheirRealmIsGone(@TempDir Path folder) {
    try (SmallNode node = SmallNode.start(REALMS, (_, _) -> new Readers());
        EventStorage storage =
            new EventStorage(folder, EventSettings.DEFAULT, JournalKeys.NONE, Clock.systemUTC())) {
      HistoryLosses losses = new HistoryLosses(node.context().realms(), node, storage);

      losses.saveDeletedLate(new EventStorage.Name(SHOP, MatchPolicy.EXACT, TOPIC), 2);
      losses.saveDeletedLate(new EventStorage.Name(Uri.of("gone"), MatchPolicy.EXACT, TOPIC), 3);

      Losses restarted = new Losses("next", node.secrets(), _ -> true, Clock.systemUTC(), _ -> {});
      assertThat(restarted.all()).extracting(Losses.Count::messages).containsExactly(2L);
    }
  }

  /** Every reader flushes the losses before it saves a position. */
  @Test
  void aPositionInARemovedHistoryIsSavedBeforeAnyLaterPosition(@TempDir Path folder) {
    try (SmallNode node = SmallNode.start(REALMS, (_, _) -> new Readers())) {
      HistorySettings history = node.directory().realm(SHOP).definition().histories().getFirst();
      Place position = Place.START.with(7, 3).in(history);
      readers.add(
          new Backlog((_, _) -> () -> {}, MatchPolicy.EXACT, TOPIC, new Start.After(position))
              .asReader("bridge centre", Durability.DURABLE, _ -> {}));
      EventStorage storage =
          new EventStorage(folder, EventSettings.DEFAULT, JournalKeys.NONE, Clock.systemUTC());
      HistoryLosses losses = new HistoryLosses(node.context().realms(), node, storage);
      node.directory().onChange(losses::changed);
      losses.start();
      storage.close(); // Its background tasks never run, as in a node that is about to crash.

      node.joinAsRoot().call("starling.history.delete", "shop", TOPIC.text()).join();
      node.losses().flush();

      HistoryReader moved =
          new Backlog((_, _) -> () -> {}, MatchPolicy.EXACT, TOPIC, new Start.Now())
              .asReader("bridge centre", Durability.DURABLE, _ -> {});
      assertThat(new AbandonedPositions(node.secrets()).startOf(SHOP, moved, history))
          .isEqualTo(new Start.After(position));
    }
  }
}
