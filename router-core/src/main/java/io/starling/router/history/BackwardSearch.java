package io.starling.router.history;

import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlaceCursor;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.meta.MetaCall;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.ReadableValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One call of {@code starling.topic.history}. A position divides a history in two, so a page before
 * it and a subscription after it have no gap or duplicate between them.
 *
 * <p>Threads: belongs to the loop of the call.
 */
final class BackwardSearch {

  private static final int BATCH_MAX = 1_024;

  private final MetaCall call;
  private final HistoryView view;
  private final HistoryPages pages;
  private final long limit;
  private final List<Object> found = new ArrayList<>();
  private Place after = Place.START;
  private PlaceCursor before = new PlaceCursor(Place.START);
  private long bytesLeft;
  private boolean isIncomplete;

  BackwardSearch(MetaCall call, HistoryView view, HistoryPages pages, long limit) {
    this.call = call;
    this.view = view;
    this.pages = pages;
    this.limit = limit;
    this.bytesLeft =
        Math.min(
            pages.memory().pageBytes(),
            ReadableValues.pageBytes(call.caller().link().messageSizeMax()));
  }

  void begin(Start end) {
    pages.begin(end, view::shows, this::beginAt, call::refuse);
  }

  private void beginAt(Place end) {
    if (end.hasHistory() && !end.belongsTo(pages.history())) {
      call.refuse(WampUris.NO_SUCH_HISTORY, "the position belongs to another history");
    } else if (end.scope().isComplete() || end.equals(PageDelivery.rounded(end))) {
      readFrom(end);
    } else { // A time divides the events of missing nodes, and must be the one that followers use.
      pages.next(end, page -> readFrom(PageDelivery.rounded(page.start())), call::refuse);
    }
  }

  private void readFrom(Place end) {
    after = end.in(pages.history());
    before = new PlaceCursor(after);
    read(limit + 1); // One more event shows whether there is an older page.
  }

  private void read(long wanted) {
    int batch = (int) Math.min(wanted, BATCH_MAX);
    TopicFilter topics = new TopicFilter(view.match(), view.uri());
    pages
        .reads()
        .readBefore(before.place(), topics, batch, read -> take(read, batch), call::refuse);
  }

  private void take(BackwardMerge read, int batch) {
    isIncomplete |= read.isIncomplete();
    for (PlacedEvent event : read.events()) {
      before.advance(event);
      if (view.shows(event.event()) && !add(event)) {
        answer(true);
        return;
      }
      before.moveBefore(event);
    }
    if (read.hasMore() && call.caller().isOpen()) {
      read(2L * batch);
    } else {
      answer(false);
    }
  }

  /** Returns false if the page is full. */
  private boolean add(PlacedEvent event) {
    String position = before.text();
    bytesLeft -= event.event().bytes() + position.length();
    if (found.size() == limit || (bytesLeft < 0 && !found.isEmpty())) {
      return false;
    }
    Map<String, Object> dict =
        RecordedEvent.dict(new Entry(0, event.unixMillis(), event.event()), 0, view.match());
    dict.remove("subscription");
    dict.put("topic", event.event().topic());
    dict.put("position", position);
    return found.add(dict);
  }

  private void answer(boolean hasOlder) {
    call.result(
        Map.of(
            "events", found.reversed(),
            "before", before.text(),
            "after", after.text(),
            "has_older", hasOlder,
            "incomplete", isIncomplete));
  }
}
