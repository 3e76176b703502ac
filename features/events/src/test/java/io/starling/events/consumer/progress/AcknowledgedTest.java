package io.starling.events.consumer.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.events.consumer.window.WindowTest;
import io.starling.kit.attempt.RetrySchedule;
import io.starling.kit.attempt.Suspicion;
import io.starling.kit.attempt.Tally;
import io.starling.router.history.api.Place;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AcknowledgedTest {

  private static Acknowledged upTo(long sequence, long read, Long... open) {
    EventSet left = new EventSet();
    List.of(open).forEach(number -> left.add(new EventNumber(sequence, number)));
    return new Acknowledged(Place.START.with(sequence, read), left);
  }

  @Test
  void excusedAttemptsAreSavedAtTheEndOfTheBlob() {
    EventNumber event = new EventNumber(1, 4);
    Acknowledged open = upTo(1, 9, 4L, 5L);
    Map<EventNumber, Retry> retries =
        Map.of(
            event,
            new Retry(new Tally(1, 2, 3, Suspicion.STRONG), 7, 0),
            new EventNumber(1, 5),
            new Retry(new Tally(0, 1, 0, Suspicion.NONE), 8, 8));
    Acknowledged saved = new Acknowledged(open.read(), open.open(), retries, 0);
    Retry counted = new Retry(new Tally(6, 0, 0, Suspicion.STRONG), 7, 0);

    assertThat(Acknowledged.ofBlob(saved.toBlob()).retries()).isEqualTo(retries);
    assertThat(Blob.read(saved.toBlob(), Acknowledged::read).retries())
        .containsEntry(event, counted);
    assertThat(Acknowledged.ofBlob(Blob.write(saved::write)).retries())
        .containsEntry(event, counted);
  }

  @Test
  void readingGoesOnBeforeTheFirstEventThatIsNotDone() {
    assertThat(upTo(1, 9).place()).isEqualTo(Place.START.with(1, 9));
    assertThat(upTo(1, 9, 4L, 7L).place()).isEqualTo(Place.START.with(1, 3));
  }

  @Test
  void whatEitherSideHasDoneIsDone() {
    Acknowledged one = upTo(1, 9, 4L, 7L);
    Acknowledged other = upTo(1, 12, 2L, 7L, 11L);

    assertThat(one.merged(other)).isEqualTo(upTo(1, 12, 7L, 11L)).isEqualTo(other.merged(one));
  }

  @Test
  void sidesThatHaveReadDifferentSequencesHaveReadBoth() {
    Acknowledged merged = upTo(1, 9, 4L).merged(upTo(2, 5));

    assertThat(merged.read().numbers()).isEqualTo(Map.of(1L, 9L, 2L, 5L));
    assertThat(merged.open().sequences()).containsOnly(1L);
  }

  @Test
  void theNextOwnerContinuesWithTheHighestAttemptCountOfEachOpenEvent() {
    Acknowledged open = upTo(1, 9, 4L, 7L);
    EventNumber fourth = new EventNumber(1, 4);
    EventNumber seventh = new EventNumber(1, 7);
    Retry third = new Retry(new Tally(3, 0, 0, Suspicion.STRONG), 2_000, 0);
    Acknowledged lost =
        new Acknowledged(open.read(), open.open(), Map.of(fourth, third, seventh, third), 0);
    Acknowledged own =
        new Acknowledged(
            open.read(),
            upTo(1, 9, 4L).open(),
            Map.of(fourth, new Retry(new Tally(1, 0, 0, Suspicion.NONE), 9_000, 0)),
            0);
    Report saved =
        new Report("billing", "a", 1, 1, false, lost, null, Report.State.NEW, Backlog.NONE, 0);

    Acknowledged merged = own.merged(Report.of(saved.entry(Uri.of("shop"))).acknowledged());

    assertThat(merged.retries()).isEqualTo(Map.of(fourth, third));
    assertThat(merged.limitedBy(RetrySchedule.DEFAULT.backoff(), 0).retries())
        .containsEntry(fourth, new Retry(third.tally(), 800, 0));
  }

  @Test
  void aReportCanListItsOpenEvents() {
    Acknowledged open = upTo(1, 9, 4L, 7L);
    String listed =
        """
        {"consumer": "billing", "node": "a", "made": 1, "behind_since": 0, "missed": 3,
         "read": "%s", "open": [[1, [4, 7]]]}\
        """
            .formatted(open.read().text());

    Report report = Report.of(new Entry(Uri.of("shop"), Report.KIND, "billing a", listed, null));
    Entry rewritten = report.entry(Uri.of("shop"));

    assertThat(report.acknowledged()).isEqualTo(open);
    assertThat(rewritten.value()).contains("\"missed\":3").doesNotContain("\"open\"");
    assertThat(Report.of(rewritten)).isEqualTo(report);
  }

  /** A replica that began after the marked event lacks it, and would pass for a restored log. */
  @Test
  void aReadThatContinuesIsMarkedWithItsLastEventEvenIfEarlierOnesAreOpen() {
    Acknowledgements progress = new Acknowledgements(Acknowledged.upTo(Place.START));
    for (long number = 1; number <= 5; number++) {
      progress.isNew(WindowTest.event(1, number));
    }
    progress.done(new EventNumber(1, 1));

    assertThat(progress.received().marks())
        .containsEntry(1L, Place.Mark.of(WindowTest.event(1, 5)));
    assertThat(progress.now().place().marks())
        .containsEntry(1L, Place.Mark.of(WindowTest.event(1, 1)));
  }
}
