package io.starling.router.history;

import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.loop.Mail;
import io.starling.router.meta.MetaCall;
import io.starling.router.protocol.FoundEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs a query against this node's history. It reads a bounded batch of events at a time, and
 * yields the loop between batches.
 *
 * <p>Threads: belongs to the loop of the call.
 */
public final class HistoryReading implements Mail {

  private static final int EVENTS_AT_ONCE = 1_000;

  private final MetaCall call;
  private final HistoryView view;
  private final HistoryQuery query;
  private final EventHistory history;
  private final Consumer<List<FoundEvent>> then;
  private final List<FoundEvent> found = new ArrayList<>();
  private long bytesLeft;

  /** The exclusive bounds of the unread range, which shrinks from one end. */
  private long after;

  private long before;

  /**
   * Creates a search.
   *
   * @param call the call to answer
   * @param then gets the events; the last has no content if it exceeded the size limit
   */
  public HistoryReading(
      MetaCall call,
      HistoryView view,
      HistoryQuery query,
      HistoryBounds bounds,
      EventHistory history,
      Consumer<List<FoundEvent>> then) {
    this.call = call;
    this.view = view;
    this.query = query;
    this.history = history;
    this.then = then;
    this.bytesLeft = call.loop().limits().outboundSoft();
    this.after = bounds.after();
    // Excludes events that are published after the call.
    this.before = Math.min(bounds.before(), history.position() + 1);
  }

  @Override
  public void deliver() {
    call.attempt(this::search);
  }

  @Override
  public void failed() {
    call.fail();
  }

  /** Starts the search, which may complete asynchronously. */
  public void search() {
    long now = call.loop().now();
    HistorySearch.run(call, history, () -> next(now), this::take);
  }

  private void take(List<Entry> entries) {
    for (Entry entry : entries) {
      if (entry.position() <= after || entry.position() >= before) {
        then.accept(found);
        return;
      }
      passOn(entry.position());
      // WAMP's "Event History" omits events whose lists name sessions.
      if (!entry.event().receivers().namesSessions()
          && view.shows(entry.event())
          && query.fits(entry)) {
        Map<?, ?> dict = RecordedEvent.dict(entry, view.subscription(), view.match());
        add(new FoundEvent(entry.position(), entry.event().bytes(), Optional.of(dict)));
        if (found.size() == query.limit() || bytesLeft < 0) {
          then.accept(found);
          return;
        }
      }
    }
    if (entries.isEmpty()) {
      then.accept(found);
    } else {
      call.loop().post(call.loop(), this, 0);
    }
  }

  private List<Entry> next(long now) {
    TopicFilter topics = TopicFilter.of(view, query);
    return query.reverse()
        ? history.before(before, EVENTS_AT_ONCE, now, topics)
        : history.after(after, EVENTS_AT_ONCE, now, topics);
  }

  private void passOn(long position) {
    if (query.reverse()) {
      before = position;
    } else {
      after = position;
    }
  }

  private void add(FoundEvent event) {
    bytesLeft -= event.bytes();
    found.add(bytesLeft < 0 ? event.withoutContent() : event);
  }
}
