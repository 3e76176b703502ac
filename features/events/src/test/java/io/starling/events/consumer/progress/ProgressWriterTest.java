package io.starling.events.consumer.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.events.consumer.ConsumerNode;
import io.starling.events.consumer.progress.ProgressWriter.Update;
import io.starling.security.token.SecretStore.Entry;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

@FullTier
class ProgressWriterTest {

  private static final Uri SHOP = Uri.of("shop");
  private static final String KIND = "test-report";

  private static Update update(String name, int size) {
    Entry entry = new Entry(SHOP, KIND, name, '"' + "x".repeat(size) + '"', null);
    return new Update(new FullName(SHOP, name), entry, List.of());
  }

  @Test
  void aRefusedReportFailsAloneAndManyReportsAreSplitIntoBatches() {
    try (ConsumerNode shop = new ConsumerNode()) {
      Set<String> saved = ConcurrentHashMap.newKeySet();
      shop.node()
          .secrets()
          .follow(KIND, changes -> changes.forEach(change -> saved.add(change.after().id())));
      List<Update> updates = new ArrayList<>();
      for (int i = 0; i < 500; i++) {
        updates.add(update("c" + i, 10_000)); // Together, more than one transaction can hold.
      }
      updates.add(3, update("oversized", 1_100_000));

      List<FullName> failed = new ProgressWriter(shop.node().secrets()).save(updates);

      assertThat(failed).containsExactly(new FullName(SHOP, "oversized"));
      assertThat(saved).hasSize(500);
    }
  }
}
