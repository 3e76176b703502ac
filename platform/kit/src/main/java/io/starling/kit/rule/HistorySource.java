package io.starling.kit.rule;

import io.starling.kit.history.Backlog;
import io.starling.kit.outbox.Outbox;
import io.starling.kit.report.LossCause;
import io.starling.kit.rule.OutgoingEvents.Item;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.Fate;
import io.starling.router.port.PageGate;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads durable events from a saved position.
 *
 * <p>Threads: safe for all. The router calls the reader's methods from one thread at a time.
 */
final class HistorySource implements EventSource, EventReader {

  private final RuleContext rule;
  private final Backlog backlog;
  private final Outbox<Item, Place> outbox;
  private final SendBuffer buffer;

  private final Runnable wake;
  private final String authid;
  private volatile @Nullable Following following;
  private Place read = Place.START;
  private volatile @Nullable String problem;

  private HistorySource(RuleContext rule, Backlog backlog, SendBuffer buffer, Runnable wake) {
    this.rule = rule;
    this.backlog = backlog;
    this.outbox = buffer.outbox();
    this.buffer = buffer;
    this.wake = wake;
    this.authid = LiveSubscription.authid(rule.subject());
  }

  static EventSource open(RuleContext rule, Backlog backlog, SendBuffer buffer, Runnable wake) {
    HistorySource source = new HistorySource(rule, backlog, buffer, wake);
    source.following = backlog.history().follow(backlog.start(), source);
    return source;
  }

  @Override
  public void close() {
    Objects.requireNonNull(following).close();
  }

  @Override
  public @Nullable String problem() {
    String reason = problem;
    return reason == null ? buffer.window().problem() : reason;
  }

  @Override
  public PageGate pageGate() {
    return buffer.window();
  }

  @Override
  public void take(List<PlacedEvent> events, Runnable proceed) {
    if (rule.isDeleted()) {
      return;
    }
    problem = null;
    Map<LossCause, Long> skipped = new HashMap<>();
    for (PlacedEvent placed : events) {
      KeptEvent event = placed.event();
      read = read.after(placed);
      if (isEcho(event)) {
        skipped.merge(RuleLosses.ECHO, 1L, Long::sum);
      } else if (!isListed(event)) {
        skipped.merge(rule.causes().receiverLists(), 1L, Long::sum);
      } else {
        countOnce(skipped);
        outbox.add(new Item(event, placed.unixMillis(), true), event.bytes(), read);
      }
    }
    countOnce(skipped);
    outbox.pass(read);
    buffer.whenRoom(proceed);
    wake.run();
  }

  private boolean isEcho(KeptEvent event) {
    return rule.mark().isIn(event.attributes().get(RealmMark.OPTION));
  }

  private boolean isListed(KeptEvent event) {
    return event.receivers().include(0, authid, rule.subject().kind());
  }

  @Override
  public @Nullable Passage passage(KeptEvent event) {
    Party receiver = Party.ofQueue(rule.subject().label(), authid);
    Fate fate = isListed(event) ? Fate.QUEUED : Fate.NOT_LISTED;
    return isEcho(event) ? null : event.passage(rule.realm(), receiver, fate);
  }

  /** Counts skipped events when the position passes them, because until then they can be reread. */
  private void countOnce(Map<LossCause, Long> skipped) {
    skipped.forEach((cause, events) -> outbox.gap(() -> rule.counts().skip(cause, events)));
    skipped.clear();
  }

  @Override
  public void begins(Place place) {
    passed(place);
  }

  @Override
  public void moved(Place place) {
    passed(place);
  }

  @Override
  public void passed(Place place) {
    problem = null;
    read = place;
    outbox.pass(place);
  }

  @Override
  public void caughtUp() {
    problem = null;
  }

  @Override
  public void missed(long events) {
    Map<LossCause, Long> causes = rule.clearings().causesOfGap(rule.realm(), read, events);
    String detail = backlog.topic() + ": the history deleted events before they were sent";
    outbox.gap(() -> causes.forEach((cause, count) -> rule.lost(cause, count, detail)));
  }

  @Override
  public void missed(long events, Place end) {
    missed(events);
    passed(end);
  }

  @Override
  public void waits(String reason) {
    problem = reason;
  }
}
