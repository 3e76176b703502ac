package io.starling.events.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.starling.administration.backup.EventArchive.Count;
import io.starling.administration.backup.EventArchive.Outcome;
import io.starling.kit.log.LogBackup.Page;
import io.starling.kit.log.LogBackup.Run;
import io.starling.router.history.api.Place;
import io.starling.store.log.JournalEntry;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Removing one customer must not cost the others their backup. */
class DeletionDuringBackupTest {

  private static final Uri LEAVING = Uri.of("com.leaving");
  private static final Uri STAYING = Uri.of("com.staying");

  /** Each realm has one event. The leaving realm fails after a number of reads. */
  private static final class FailingSource implements EventSource {
    private final boolean isDeleted;
    private int readsLeft;

    FailingSource(int reads, boolean isDeleted) {
      this.readsLeft = reads;
      this.isDeleted = isDeleted;
    }

    @Override
    public List<Chunk.History> histories(Uri realm) {
      return List.of(new Chunk.History(realm, MatchPolicy.EXACT, Uri.of("com.orders"), 1, 1024));
    }

    @Override
    public boolean isDeleted(Chunk.History history) {
      return isDeleted && history.realm().equals(LEAVING);
    }

    @Override
    public Page read(Chunk.History history, Place after) throws IOException {
      if (history.realm().equals(LEAVING) && readsLeft-- == 0) {
        throw new IOException("the history has been closed");
      }
      return new Page(
          List.of(new Run(7, 1, 1, List.of(new JournalEntry(1, 1, new byte[1])))), true);
    }

    @Override
    public int countRetained(Uri realm) {
      return 0;
    }

    @Override
    public void readRetained(Uri realm, RetainedSink sink) {}
  }

  private static Outcome backUp(EventSource source) throws IOException {
    return new EventBackup(source).write(List.of(LEAVING, STAYING), chunk -> {});
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aDeletedHistoryIsLeftOutWithAWarning(int reads) throws IOException {
    Outcome outcome = backUp(new FailingSource(reads, true));

    assertThat(outcome.counts()).contains(new Count("durable_events", 1));
    assertThat(outcome.warnings())
        .singleElement()
        .asString()
        .startsWith("history com.orders in realm com.leaving was deleted during the backup");
  }

  @Test
  void aHistoryThatExistsAndCannotBeReadFailsTheBackup() {
    assertThatIOException().isThrownBy(() -> backUp(new FailingSource(1, false)));
  }
}
