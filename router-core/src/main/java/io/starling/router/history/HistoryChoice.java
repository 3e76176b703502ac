package io.starling.router.history;

import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.memory.TopicMatch;
import io.starling.router.meta.Refusal;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Chooses the history that a subscription reads. If several qualify, a position belongs to the one
 * whose logs have its sequences. A start that no history recognizes, such as a time, goes to the
 * history whose events begin earliest. If only one qualifies, no node is asked.
 *
 * <p>Threads: belongs to one loop.
 *
 * @param then takes the history, and the start to use with it
 */
record HistoryChoice(
    HistoryTails tails,
    Histories histories,
    MatchPolicy match,
    Uri uri,
    BiConsumer<HistoryTail, Start> then,
    Consumer<Refusal> otherwise) {

  void choose(Start start) {
    switch (start) {
      case Start.Since(Instant time) -> byTime(time.toEpochMilli());
      case Start.After(Place place) when !place.numbers().isEmpty() -> bySequences(place);
      case Start.After(Place place) when place.hasHistory() || place.since() == 0 -> open(place);
      case Start.After(Place place) -> byTime(place.since());
      case Start.Now _, Start.Earliest _, Start.AfterPublication _ -> open(Place.START, start);
    }
  }

  private void byTime(long unixMillis) {
    earliest(unixMillis, this::open);
  }

  private void bySequences(Place place) {
    if (!place.hasHistory()) { // Only its sequences show where it belongs.
      List<History> candidates = overlapping();
      recognize(place, candidates.size() > 1 ? candidates : List.of(), () -> open(place));
      return;
    }
    List<History> covering = covering();
    List<History> own = covering.stream().filter(place::belongsTo).toList();
    if (own.isEmpty() || covering.size() == 1) {
      open(place);
      return;
    }
    // If its history was recreated, another one may have the events in between.
    long unread = place.unreadSince(place.marks().values());
    recognize(place, own, () -> earliest(unread, chosen -> open(chosen, new Start.After(place))));
  }

  /** Opens the first candidate that has one of the position's sequences. */
  private void recognize(Place place, List<History> candidates, Runnable unknown) {
    if (candidates.isEmpty()) {
      unknown.run();
      return;
    }
    History history = candidates.getFirst();
    Consumer<Boolean> decide =
        isKnown -> {
          if (isKnown) {
            open(place.in(history));
          } else {
            recognize(place, candidates.subList(1, candidates.size()), unknown);
          }
        };
    tails.of(history).pages().recognizes(place, decide, otherwise);
  }

  private void earliest(long unixMillis, Consumer<Place> chosen) {
    Place time = Place.at(unixMillis);
    List<HistoryPages> candidates = covering().stream().map(one -> tails.of(one).pages()).toList();
    if (candidates.size() < 2) {
      chosen.accept(candidates.isEmpty() ? time : time.in(candidates.getFirst().history()));
    } else {
      new EarliestHistory(
              time, topic -> TopicMatch.matches(match, uri, topic), candidates, chosen, otherwise)
          .choose();
    }
  }

  private void open(Place place) {
    open(place, new Start.After(place));
  }

  /** Reads the history that {@code chosen} selects, from {@code start}. */
  private void open(Place chosen, Start start) {
    History history = chosen.historyAmong(histories.numbered(), match, uri);
    if (history == null || tails.isClosed()) {
      otherwise.accept(HistoryPages.noHistory(uri.text()));
    } else {
      then.accept(tails.of(history), start);
    }
  }

  /** Returns the histories that cover the subscription, the closest first. */
  private List<History> covering() {
    return narrowestFirst(histories.numbered().stream().filter(this::covers));
  }

  /** Returns the histories that cover the subscription or are covered by it. */
  private List<History> overlapping() {
    return narrowestFirst(
        histories.numbered().stream()
            .filter(one -> covers(one) || TopicMatch.covers(match, uri, one.match(), one.uri())));
  }

  private boolean covers(History history) {
    return TopicMatch.covers(history.match(), history.uri(), match, uri);
  }

  private List<History> narrowestFirst(Stream<History> some) {
    return some.sorted(
            Comparator.comparing((History one) -> one.match() != match || !one.uri().equals(uri))
                .thenComparingInt(one -> -one.uri().length()))
        .toList();
  }
}
