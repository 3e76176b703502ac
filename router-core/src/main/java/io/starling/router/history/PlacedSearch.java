package io.starling.router.history;

import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlaceCursor;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.meta.MetaCall;
import io.starling.wamp.message.Payload;
import io.starling.wamp.serializer.ReadableValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A history query that starts after a position, and returns the next position.
 *
 * <p>Threads: belongs to the loop of the call.
 */
public final class PlacedSearch {

  private final MetaCall call;
  private final HistoryView view;
  private final HistoryQuery query;
  private final HistoryPages pages;
  private final List<Object> found = new ArrayList<>();
  private Place place = Place.START;
  private Gap gap = Gap.NONE;
  private long bytesLeft;

  /** Bytes left of the caller's message size. Only the first event can exceed it. */
  private long room;

  public PlacedSearch(MetaCall call, HistoryView view, HistoryQuery query, HistoryPages pages) {
    this.call = call;
    this.view = view;
    this.query = query;
    this.pages = pages;
    this.bytesLeft = call.loop().limits().outboundSoft() / 2;
    this.room = ReadableValues.pageBytes(call.caller().link().messageSizeMax());
  }

  public void begin(Start start, Histories histories) {
    pages.begin(
        start,
        view::shows,
        position -> Resumption.of(histories, pages, position).resolve(this::resume, call::refuse),
        call::refuse);
  }

  private void resume(Place after, Gap before) {
    gap = before;
    next(after);
  }

  private void next(Place after) {
    pages.next(after, TopicFilter.of(view, query), page -> take(after, page), call::refuse);
  }

  private void take(Place after, EventPage page) {
    PlaceCursor cursor = new PlaceCursor(page.start());
    gap = gap.plus(page.missed());
    for (PlacedEvent event : page.events()) {
      if (!found.isEmpty() && event.event().bytes() > room) {
        bytesLeft = -1;
      }
      if (found.size() == query.limit() || bytesLeft < 0) {
        break;
      }
      cursor.advance(event);
      gap = gap.reaching(event.unixMillis());
      Entry entry = new Entry(0, event.unixMillis(), event.event());
      if (view.shows(event.event()) && query.fits(entry)) {
        found.add(RecordedEvent.dict(entry, view.subscription(), view.match()));
        bytesLeft -= event.event().bytes();
        room -= event.event().bytes();
      }
    }
    place = cursor.place();
    boolean isEnd = page.events().isEmpty() && place.equals(after);
    if (isEnd || found.size() == query.limit() || bytesLeft < 0) {
      answer();
    } else {
      next(place);
    }
  }

  private void answer() {
    Map<String, Object> kwargs = new LinkedHashMap<>();
    kwargs.put("place", place.text());
    kwargs.putAll(gap.fields(""));
    call.result(Payload.of(List.of(found), kwargs));
  }
}
