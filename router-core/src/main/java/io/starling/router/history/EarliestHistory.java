package io.starling.router.history;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlaceCursor;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.meta.Refusal;
import io.starling.wamp.uri.Uri;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Chooses the history for a reader that has only a time: the one whose events for that reader begin
 * earliest. A history that was added after that time lacks the events in between.
 *
 * <p>Threads: belongs to one loop.
 */
final class EarliestHistory {

  /** Bounds the search in a history that is full of other topics. */
  private static final int PAGES_MAX = 8;

  private final Place start;
  private final Predicate<Uri> isWanted;
  private final Iterator<HistoryPages> candidates;
  private final Consumer<Place> then;
  private final Consumer<Refusal> otherwise;
  private History best;
  private long bestMillis = Long.MAX_VALUE;

  /**
   * Prepares the choice.
   *
   * @param start a position that has nothing but a time
   * @param candidates at least one; of two that begin equally early, the first is chosen
   * @param then takes the start as a position in the chosen history
   */
  EarliestHistory(
      Place start,
      Predicate<Uri> isWanted,
      List<HistoryPages> candidates,
      Consumer<Place> then,
      Consumer<Refusal> otherwise) {
    this.start = start;
    this.isWanted = isWanted;
    this.candidates = candidates.iterator();
    this.then = then;
    this.otherwise = otherwise;
    this.best = candidates.getFirst().history();
  }

  /** Searches the remaining candidates, and then reports the choice. */
  void choose() {
    if (candidates.hasNext()) {
      read(candidates.next(), start, PAGES_MAX);
    } else {
      then.accept(start.in(best));
    }
  }

  private void read(HistoryPages pages, Place place, int pagesLeft) {
    pages
        .memory()
        .forPage(
            memory ->
                pages.next(
                    place,
                    page -> {
                      memory.close();
                      take(pages, page, pagesLeft - 1);
                    },
                    ReadMemory.closing(memory, otherwise)),
            otherwise);
  }

  private void take(HistoryPages pages, EventPage page, int pagesLeft) {
    PlaceCursor reached = new PlaceCursor(page.start());
    for (PlacedEvent event : page.events()) {
      if (event.unixMillis() >= bestMillis) {
        choose();
        return;
      }
      if (isWanted.test(event.event().topic())) {
        prefer(pages.history(), event);
        return;
      }
      reached.advance(event);
    }
    if (page.events().isEmpty()) {
      choose();
    } else if (pagesLeft == 0) { // The history existed by then, so it has all later events.
      prefer(pages.history(), page.events().getLast());
    } else {
      read(pages, reached.place(), pagesLeft);
    }
  }

  private void prefer(History history, PlacedEvent first) {
    best = history;
    bestMillis = first.unixMillis();
    choose();
  }
}
