package io.starling.bridge;

import io.starling.administration.HistoryReader;
import io.starling.router.Router;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Start;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** An outgoing durable entry as a reader of its local history. */
record EntryPosition(Bridges bridges, SpanId span, DurableEntry entry, Backlog backlog)
    implements HistoryReader {

  /** Returns the entries that read a realm's histories. */
  static List<HistoryReader> allIn(Uri realm, Bridges bridges, Supplier<Router> router) {
    List<HistoryReader> all = new ArrayList<>();
    for (StoredBridge stored : bridges.all().values()) {
      SpanId span = new SpanId(stored.bridge().name(), realm.text());
      Map<String, String> positions = bridges.positions(stored, realm);
      List<DurableEntry> entries =
          stored.bridge().realms().stream()
              .filter(shared -> shared.realm().equals(realm))
              .flatMap(shared -> DurableEntry.allOf(shared).stream())
              .toList();
      for (DurableEntry entry : entries) {
        String position = positions.get(entry.key());
        if (entry.direction() == Direction.OUT && position != null) {
          Backlog backlog = Backlog.of(router, realm, entry, position);
          all.add(new EntryPosition(bridges, span, entry, backlog));
        }
      }
    }
    return all;
  }

  @Override
  public String name() {
    return "bridge " + span.bridge();
  }

  @Override
  public MatchPolicy match() {
    return entry.match();
  }

  @Override
  public Uri topic() {
    return entry.source();
  }

  @Override
  public Start start() {
    return backlog.start();
  }

  @Override
  public Following follow(Start from, EventReader reader) {
    return backlog.history().follow(from, reader);
  }

  @Override
  public void countDeleted(long events) {
    bridges
        .ledger(span)
        .out()
        .lostDurable(LossCause.DISCARDED, entry.uri(), events, "deleted with their history");
  }
}
