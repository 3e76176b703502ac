package io.starling.router.history;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Place.Mark;
import io.starling.router.memory.TopicMatch;
import io.starling.router.meta.Refusal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page for a position that belongs to another history, because that history was deleted
 * or the subscription has outgrown it.
 *
 * <p>Events that only the previous history has come first. Then an empty page carries the
 * translated position: after the marked events where the target has them, and at their time where
 * it does not. When in doubt, events are delivered again rather than skipped.
 *
 * <p>Threads: belongs to one loop.
 */
final class Handover {

  /** Clients supply the marks, and each one costs a search on every node. */
  private static final int MARKS_MAX = 64;

  private final HistoryPages target;
  private final Consumer<EventPage> then;
  private final Consumer<Refusal> otherwise;

  Handover(HistoryPages target, Consumer<EventPage> then, Consumer<Refusal> otherwise) {
    this.target = target;
    this.then = then;
    this.otherwise = otherwise;
  }

  /**
   * Reads the page.
   *
   * @param previous the history of the position, if it still exists
   */
  void read(Place place, @Nullable HistoryPages previous) {
    if (previous == null || !covers(target.history(), previous.history())) {
      new Translation(place).proceed();
      return;
    }
    previous.next(
        place,
        page -> {
          Place marked = place.marks().isEmpty() && page.missed() == 0 ? page.start() : place;
          drain(marked, page, 0, page.events().size());
        },
        otherwise);
  }

  private static boolean covers(History wider, History narrower) {
    return TopicMatch.covers(wider.match(), wider.uri(), narrower.match(), narrower.uri());
  }

  /** Bisects a page of the previous history for the first event that the target has too. */
  private void drain(Place place, EventPage page, int low, int high) {
    if (low < high) {
      int middle = (low + high) >>> 1;
      target.find(
          page.events().get(middle).event().id(),
          _ -> drain(place, page, low, middle),
          () -> drain(place, page, middle + 1, high),
          otherwise);
    } else if (low > 0) {
      then.accept(new EventPage(page.start(), page.events().subList(0, low), page.missed()));
    } else {
      new Translation(place).proceed();
    }
  }

  /** Looks up the marks of a position in the target, one after the other. */
  private final class Translation {

    private final Place place;
    private final Iterator<Mark> marks;
    private final List<Mark> missing = new ArrayList<>();
    private Place translated = Place.START;
    private int searches;

    Translation(Place place) {
      this.place = place;
      this.marks = place.marks().values().iterator();
    }

    void proceed() {
      if (!marks.hasNext() || ++searches > MARKS_MAX) {
        marks.forEachRemaining(missing::add);
        Place start =
            translated.withSince(place.unreadSince(missing)).in(target.history()).succeeding(place);
        target.later(new EventPage(start, List.of(), 0), then, otherwise);
        return;
      }
      Mark mark = marks.next();
      target.find(mark.publication(), found -> take(mark, found), () -> miss(mark), otherwise);
    }

    /** The event's own sequence is the marked one. A run can have no marks. */
    private void take(Mark mark, Place found) {
      if (found.marks().isEmpty()) {
        miss(mark);
        return;
      }
      long sequence = found.marks().firstKey();
      translated = translated.merged(Place.START.with(sequence, found.of(sequence), mark));
      proceed();
    }

    private void miss(Mark mark) {
      missing.add(mark);
      proceed();
    }
  }
}
