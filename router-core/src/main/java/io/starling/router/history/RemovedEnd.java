package io.starling.router.history;

import io.starling.router.history.api.Place;
import io.starling.router.loop.Loop;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.Refusal;
import io.starling.router.protocol.NodeRequest.FindRemovedEnd;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The end of a history that was removed from its realm but not deleted. Nothing records it, because
 * the history can return with its events. Each node looks it up in the files that it still has.
 *
 * @param position after the last event that was found
 * @param isComplete whether every member of the cluster has reported its files
 */
record RemovedEnd(Place position, boolean isComplete) {

  /** Adds the procedure that other nodes call. */
  static void addTo(MetaProcedures procedures, Histories histories) {
    procedures.serve(
        FindRemovedEnd.class,
        (request, call, reply) ->
            HistoryPages.onLoop(
                call.loop(), findLocally(histories, request.position()), reply, call::refuse));
  }

  /** Asks all nodes for the end of a position's history. Unreadable files make it incomplete. */
  static void find(
      Loop loop,
      MetaProcedures procedures,
      Histories histories,
      Place position,
      Consumer<RemovedEnd> then,
      Consumer<Refusal> otherwise) {
    HistoryPages.onLoop(
        loop,
        findLocally(histories, position)
            .thenApply(end -> new RemovedEnd(end, true))
            .exceptionally(_ -> new RemovedEnd(Place.START, false)),
        local ->
            procedures
                .requests()
                .ask(
                    loop.nodes().nodes(),
                    new FindRemovedEnd(position),
                    replies -> then.accept(local.plus(replies, loop.nodes().isWhole()))),
        otherwise);
  }

  private static CompletableFuture<Place> findLocally(Histories histories, Place position) {
    return histories.storage().endOfRemoved(histories.realm(), position);
  }

  private RemovedEnd plus(List<Reply<Place>> replies, boolean isWhole) {
    List<Place> ends = Reply.results(replies);
    return new RemovedEnd(
        ends.stream().reduce(position, Place::merged),
        isComplete && isWhole && ends.size() == replies.size());
  }
}
