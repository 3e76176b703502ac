package io.starling.router.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.loop.Stamps;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.router.port.EventLimits;
import io.starling.router.port.RemoteRoutes;
import io.starling.testing.Seeds;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Snapshots of a view. The test's thread is the view's loop. */
class RetainedCursorTest implements RetainedView.Listener {

  private static final int DEVICES = 40;
  private static final int SENSORS = 20;

  private final RetainedEvents store =
      new RetainedEvents(EventLimits.DEFAULT, new Stamps(RemoteRoutes.NONE), 0);
  private final RetainedView view = store.view(this);
  private final Queue<Uri> changes = new ConcurrentLinkedQueue<>();
  private final AtomicLong stamps = new AtomicLong(1);

  @Override
  public boolean follows(Uri topic) {
    return true;
  }

  @Override
  public void changed(Uri topic) {
    changes.add(topic);
  }

  @Override
  public void overflowed() {
    throw new AssertionError("the view has overflowed");
  }

  @Test
  void aLeadingWildcardReadsFewOtherTopics() {
    fill(DEVICES, SENSORS);
    Snapshot snapshot = new Snapshot(MatchPolicy.WILDCARD, ".s7");

    assertThat(snapshot.turn(2 * DEVICES)).isFalse();
    assertThat(snapshot.order).hasSize(DEVICES).isSorted();
  }

  @Test
  void anIndexedSnapshotIncludesATopicThatIsCreatedAheadOfIt() {
    fill(DEVICES, SENSORS);
    Snapshot snapshot = new Snapshot(MatchPolicy.WILDCARD, ".s7");
    snapshot.turn(DEVICES / 2);

    put(Uri.of("a.s7"));
    put(Uri.of("z.s7"));
    put(Uri.of("y.s7")); // The index has its topics in the order of their creation.
    snapshot.applyChanges();
    snapshot.turn(2 * DEVICES);

    assertThat(snapshot.order).hasSize(DEVICES + 2).isSorted().endsWith(Uri.of("z.s7"));
    snapshot.assertEqualsStore();
  }

  @Test
  void aSnapshotContinuesInTheTableWhenItsCandidatesBecomeTooMany() {
    fill(DEVICES, SENSORS);
    Snapshot snapshot = new Snapshot(MatchPolicy.WILDCARD, ".s0");
    snapshot.turn(DEVICES / 2);

    fill(10 * DEVICES, 1);
    do {
      snapshot.applyChanges();
    } while (snapshot.turn(50));

    assertThat(snapshot.order).isSorted().doesNotHaveDuplicates();
    snapshot.assertEqualsStore();
  }

  @ParameterizedTest
  @CsvSource({"EXACT, d1.s1", "PREFIX, d1", "WILDCARD, d1.", "WILDCARD, .s7", "FILTER, +.s7"})
  void eachChangeContinuesFromTheSnapshot(MatchPolicy match, String pattern) {
    fill(DEVICES, SENSORS);
    Random random = new Random(Seeds.first());
    Random other = new Random(random.nextLong());
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(() -> write(other, 10_000), task -> new Thread(task).start());
    Snapshot snapshot;
    do {
      snapshot = new Snapshot(match, pattern);
      do {
        snapshot.applyChanges();
        write(random, 100); // These changes are pending during the turn, whatever the writer does.
      } while (snapshot.turn(1 + random.nextInt(20)));
      snapshot.applyChanges();
      assertThat(snapshot.order).isSorted().doesNotHaveDuplicates();
    } while (!writer.isDone());
    writer.join();

    snapshot.applyChanges();
    snapshot.assertEqualsStore();
  }

  private void fill(int devices, int sensors) {
    for (int i = 0; i < devices * sensors; i++) {
      put(topic(i % devices, i / devices));
    }
  }

  private void write(Random random, int count) {
    for (int i = 0; i < count; i++) {
      Uri topic = topic(random.nextInt(DEVICES), random.nextInt(SENSORS));
      if (random.nextInt(3) == 0) {
        store.put(Change.removal(topic, stamps.incrementAndGet(), 0), 0);
      } else {
        put(topic);
      }
    }
  }

  private static Uri topic(int device, int sensor) {
    return Uri.of("d" + device + ".s" + sensor);
  }

  private void put(Uri topic) {
    long stamp = stamps.incrementAndGet();
    KeptEvent event =
        new KeptEvent(
            stamp, topic, 0, false, Receivers.ALL, null, -1, null, Map.of(), Payload.of(1), null);
    store.put(new Change(topic, stamp, event, 0), 0);
  }

  /** The publication ids that a watcher has got. */
  private final class Snapshot {
    final List<Uri> order = new ArrayList<>();
    private final Map<Uri, Long> ids = new HashMap<>();
    private final MatchPolicy match;
    private final Uri pattern;
    private final RetainedCursor cursor;
    private boolean hasEnded;

    Snapshot(MatchPolicy match, String pattern) {
      this.match = match;
      this.pattern = Uri.of(pattern);
      this.cursor = view.cursor(match, this.pattern);
      applyChanges();
    }

    /** Reads some topics, and returns whether more follow. */
    boolean turn(int topics) {
      RetainedCursor.Turn turn = cursor.resume();
      for (int i = 0; i < topics && turn.hasNext(); i++) {
        RetainedView.Value value = turn.next(_ -> true);
        if (value != null) {
          order.add(value.event().topic());
          ids.put(value.event().topic(), value.event().id());
        }
      }
      hasEnded = !turn.hasNext();
      return !hasEnded;
    }

    void applyChanges() {
      for (int left = changes.size(); left > 0; left--) {
        Uri topic = changes.remove();
        RetainedView.Step step = view.advance(topic);
        if (TopicMatch.matches(match, pattern, topic) && (hasEnded || cursor.hasPassed(topic))) {
          Long known = ids.remove(topic);
          if (known != null) { // A snapshot can omit a topic whose removal is pending.
            assertThat(step.before()).extracting(KeptEvent::id).containsExactly(known);
          }
          step.after().forEach(event -> ids.put(topic, event.id()));
        }
      }
    }

    void assertEqualsStore() {
      assertThat(ids)
          .isEqualTo(
              store.find(match, pattern, store.position(), _ -> true, 0).stream()
                  .collect(Collectors.toMap(KeptEvent::topic, KeptEvent::id)));
    }
  }
}
