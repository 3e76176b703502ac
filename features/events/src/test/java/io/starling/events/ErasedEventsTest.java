package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place;
import io.starling.router.memory.KeptEvent;
import io.starling.store.log.JournalEntry;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@FullTier
class ErasedEventsTest {

  private final EventWriter writer = new EventWriter(Uri.of("r"));
  private final EventReader reader = new EventReader();

  private JournalEntry stored(Payload payload, Place watermarks) {
    KeptEvent event =
        new KeptEvent(
            7, Uri.of("t"), 0, false, Receivers.ALL, null, -1, null, Map.of(), payload, null);
    return writer.write(new Entry(99, 1_000_000, event), watermarks);
  }

  private void assertReplaced(JournalEntry original) {
    JournalEntry placeholder = ErasedEvents.placeholder(original, 99);
    Entry read = reader.read(placeholder);

    assertThat(placeholder.bytes()).hasSameSizeAs(original.bytes());
    assertThat(EventReader.watermarks(placeholder)).isEqualTo(EventReader.watermarks(original));
    assertThat(read.position()).isEqualTo(99);
    assertThat(read.event().id()).isEqualTo(7);
    assertThat(read.event().payload().isEmpty()).isTrue();
    assertThat(read.event().receivers().include(1, "ann", "admin")).isFalse();
  }

  /** The length of the padding takes one more byte at 128 and at 16,384. */
  @Test
  void anEventOfAnySizeHasAPlaceholderOfThatSize() {
    assertReplaced(stored(Payload.EMPTY, null));
    IntStream.concat(IntStream.range(0, 200), IntStream.range(16_330, 16_430))
        .mapToObj(size -> Payload.of("x".repeat(size)))
        .forEach(
            payload -> {
              assertReplaced(stored(payload, null));
              assertReplaced(stored(payload, Place.at(5).with(1, 2)));
            });
  }
}
