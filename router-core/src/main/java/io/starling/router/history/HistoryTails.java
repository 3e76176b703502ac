package io.starling.router.history;

import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.loop.Loop;
import io.starling.router.memory.TopicMatch;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.Refusal;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The durable histories of a realm that somebody on a loop reads on.
 *
 * <p>Threads: belongs to one loop.
 */
public final class HistoryTails {

  private final Loop loop;
  private final Histories histories;
  private final Map<History, HistoryTail> tails = new HashMap<>();
  private final ReadMemory memory;
  private @Nullable MetaProcedures procedures;
  private boolean isClosed;

  public HistoryTails(Loop loop, Histories histories) {
    this.loop = loop;
    this.histories = histories;
    this.memory = new ReadMemory(loop, histories.realm());
  }

  /** Adds what other nodes ask for, and has them asked. */
  public void addTo(MetaProcedures all) {
    procedures = all;
    HistoryPages.addTo(all, histories);
  }

  ReadMemory memory() {
    return memory;
  }

  /** Returns the closest durable history that covers a subscription, or null. */
  public @Nullable HistoryTail of(MatchPolicy match, Uri uri) {
    History history = TopicMatch.closest(histories.numbered(), match, uri);
    return history == null || isClosed ? null : of(history);
  }

  private HistoryTail of(History history) {
    return tails.computeIfAbsent(
        history,
        _ ->
            new HistoryTail(
                loop,
                new HistoryPages(
                    loop, Objects.requireNonNull(procedures), history, memory, this::ownerOf)));
  }

  private @Nullable HistoryPages ownerOf(Place place) {
    return histories.numbered().stream()
        .filter(place::belongsTo)
        .findAny()
        .map(history -> of(history).pages())
        .orElse(null);
  }

  /**
   * Finds the history that a subscription reads from a start; see {@link Place#historyAmong}.
   *
   * @param then takes the history, and the start to use with it
   */
  public void find(
      MatchPolicy match,
      Uri uri,
      Start start,
      BiConsumer<HistoryTail, Start> then,
      Consumer<Refusal> otherwise) {
    Place place = start instanceof Start.After(Place after) ? after : Place.START;
    Consumer<Place> choose =
        identified ->
            open(
                match,
                uri,
                identified,
                identified.hasHistory() ? new Start.After(identified) : start,
                then,
                otherwise);
    List<HistoryPages> covering = covering(match, uri);
    Predicate<Uri> isWanted = topic -> TopicMatch.matches(match, uri, topic);
    Place time = timeOf(start);
    if (time != null && covering.size() > 1) {
      new EarliestHistory(time, isWanted, covering, choose, otherwise).choose();
      return;
    }
    HistoryPages own = place.numbers().isEmpty() ? null : ownerOf(place);
    if (own != null && covering.size() > 1 && covering.contains(own)) {
      // If the position's history was recreated, another one may have the events in between.
      Place unread = Place.at(place.unreadSince(place.marks().values()));
      Consumer<Place> moveTo = earliest -> open(match, uri, earliest, start, then, otherwise);
      own.recognizes(
          place,
          isKnown -> {
            if (isKnown) {
              choose.accept(place);
            } else {
              new EarliestHistory(unread, isWanted, covering, moveTo, otherwise).choose();
            }
          },
          otherwise);
      return;
    }
    boolean isAmbiguous = !place.hasHistory() && !place.numbers().isEmpty();
    List<History> candidates = isAmbiguous ? overlapping(match, uri) : List.of();
    if (candidates.size() > 1) {
      identify(place, candidates.iterator(), choose, otherwise);
    } else {
      choose.accept(place);
    }
  }

  /** Reads the history that {@code chosen} selects, from {@code start}. */
  private void open(
      MatchPolicy match,
      Uri uri,
      Place chosen,
      Start start,
      BiConsumer<HistoryTail, Start> then,
      Consumer<Refusal> otherwise) {
    History history = chosen.historyAmong(histories.numbered(), match, uri);
    if (history == null || isClosed) {
      otherwise.accept(HistoryPages.noHistory(uri.text()));
    } else {
      then.accept(of(history), start);
    }
  }

  /** Returns a start that is only a time as a position; null for any other start. */
  private static @Nullable Place timeOf(Start start) {
    return switch (start) {
      case Start.Since(Instant time) -> Place.at(time.toEpochMilli());
      case Start.After(Place place)
          when !place.hasHistory() && place.numbers().isEmpty() && place.since() > 0 ->
          place;
      default -> null;
    };
  }

  /** Returns the histories that cover a subscription, the closest first. */
  private List<HistoryPages> covering(MatchPolicy match, Uri uri) {
    List<History> left = new ArrayList<>(isClosed ? List.of() : histories.numbered());
    List<HistoryPages> covering = new ArrayList<>();
    History next = TopicMatch.closest(left, match, uri);
    while (next != null) {
      covering.add(of(next).pages());
      left.remove(next);
      next = TopicMatch.closest(left, match, uri);
    }
    return covering;
  }

  /** Returns the histories that cover a subscription or are covered by it, the narrowest first. */
  private List<History> overlapping(MatchPolicy match, Uri uri) {
    return histories.numbered().stream()
        .filter(
            history ->
                TopicMatch.covers(history.match(), history.uri(), match, uri)
                    || TopicMatch.covers(match, uri, history.match(), history.uri()))
        .sorted(Comparator.comparingInt(history -> -history.uri().length()))
        .toList();
  }

  /** Finds the history of a position that names none, as older versions wrote, by its sequences. */
  private void identify(
      Place place,
      Iterator<History> candidates,
      Consumer<Place> then,
      Consumer<Refusal> otherwise) {
    if (!candidates.hasNext()) {
      then.accept(place);
      return;
    }
    History history = candidates.next();
    of(history)
        .pages()
        .recognizes(
            place,
            isKnown -> {
              if (isKnown) {
                then.accept(place.in(history));
              } else {
                identify(place, candidates, then, otherwise);
              }
            },
            otherwise);
  }

  /** Ends those that the settings do not name any more. */
  public void settingsChanged() {
    for (History history : List.copyOf(tails.keySet())) {
      if (!history.equals(histories.get(history.id()))) {
        end(history);
      }
    }
  }

  /** The realm is gone. */
  public void close() {
    isClosed = true;
    List.copyOf(tails.keySet()).forEach(this::end);
  }

  private void end(History history) {
    HistoryTail tail = tails.remove(history);
    if (tail != null) {
      tail.end();
    }
  }
}
