package io.starling.router.history;

import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.loop.Loop;
import io.starling.router.memory.TopicMatch;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.Refusal;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One loop's {@code HistoryTail}s for the durable histories of a realm, created on demand.
 *
 * <p>Threads: belongs to one loop.
 */
public final class HistoryTails {

  private final Loop loop;
  private final Histories histories;
  private final Map<History, HistoryTail> tails = new HashMap<>();
  private final ReadMemory memory;
  private final WatchRequests watches;
  private final RemovedEndLookups removedEnds;
  private @Nullable MetaProcedures procedures;
  private boolean isClosed;

  public HistoryTails(Loop loop, Histories histories) {
    this.loop = loop;
    this.histories = histories;
    this.memory = new ReadMemory(loop, histories.realm());
    this.watches = new WatchRequests(loop, histories);
    this.removedEnds = new RemovedEndLookups(loop, this::procedures, histories, memory);
  }

  /** Registers the request handlers, and enables requests to other nodes. */
  public void addTo(MetaProcedures all) {
    procedures = all;
    HistoryPages.addTo(all, histories);
    RemovedEnd.addTo(all, histories);
    watches.addTo(all);
  }

  private MetaProcedures procedures() {
    return Objects.requireNonNull(procedures);
  }

  /** Returns whether the realm was deleted. */
  public boolean isClosed() {
    return isClosed;
  }

  ReadMemory memory() {
    return memory;
  }

  /** Returns the closest durable history that covers a subscription, or null. */
  public @Nullable HistoryTail of(MatchPolicy match, Uri uri) {
    History history = TopicMatch.closest(histories.numbered(), match, uri);
    return history == null || isClosed ? null : of(history);
  }

  HistoryTail of(History history) {
    return tails.computeIfAbsent(
        history,
        _ ->
            new HistoryTail(
                loop, new HistoryPages(loop, procedures(), history, memory, this::ownerOf)));
  }

  private @Nullable HistoryPages ownerOf(Place place) {
    return histories.numbered().stream()
        .filter(place::belongsTo)
        .findAny()
        .map(history -> of(history).pages())
        .orElse(null);
  }

  /**
   * Finds the history that a subscription reads from a start; see {@link HistoryChoice}.
   *
   * @param then takes the history, and the start to use with it
   */
  public void find(
      MatchPolicy match,
      Uri uri,
      Start start,
      BiConsumer<HistoryTail, Start> then,
      Consumer<Refusal> otherwise) {
    if (isClosed) {
      otherwise.accept(HistoryPages.noHistory(uri.text()));
      return;
    }
    new HistoryChoice(this, histories, match, uri, then, otherwise).choose(start);
  }

  /** Continues a client's position in a history; see {@link Resumption#resolve}. */
  public void resume(
      HistoryTail tail, Place position, BiConsumer<Place, Gap> then, Consumer<Refusal> otherwise) {
    Resumption resumption = Resumption.of(histories, tail.pages(), position);
    if (resumption.isHistoryGone()) {
      removedEnds.find(
          position,
          end ->
              withPageMemory(
                  (found, failed) -> resumption.resolve(end, found, failed), then, otherwise),
          otherwise);
    } else if (resumption.readsPage()) {
      withPageMemory(resumption::resolve, then, otherwise);
    } else {
      resumption.resolve(then, otherwise);
    }
  }

  /** A step of a {@link Resumption} that may read a page. */
  @FunctionalInterface
  private interface Resolver {
    void resolve(BiConsumer<Place, Gap> then, Consumer<Refusal> otherwise);
  }

  private void withPageMemory(
      Resolver resolver, BiConsumer<Place, Gap> then, Consumer<Refusal> otherwise) {
    memory.forPage(
        reserved ->
            resolver.resolve(
                (place, gap) -> {
                  reserved.close();
                  then.accept(place, gap);
                },
                ReadMemory.closing(reserved, otherwise)),
        otherwise);
  }

  /** Ends the tails whose histories were removed from the settings. */
  public void settingsChanged() {
    removedEnds.settingsChanged();
    for (History history : List.copyOf(tails.keySet())) {
      if (!history.equals(histories.get(history.id()))) {
        end(history);
      }
    }
  }

  /** Called when the realm is deleted. */
  public void close() {
    isClosed = true;
    watches.close();
    List.copyOf(tails.keySet()).forEach(this::end);
  }

  private void end(History history) {
    HistoryTail tail = tails.remove(history);
    if (tail != null) {
      tail.end();
    }
  }
}
