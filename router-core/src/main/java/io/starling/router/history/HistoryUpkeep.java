package io.starling.router.history;

import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.meta.Argument;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.Signature;
import io.starling.router.protocol.HistoryContents;
import io.starling.router.protocol.NodeRequest.ClearHistory;
import io.starling.router.protocol.NodeRequest.ListHistories;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Internal procedures with which the administration lists and clears histories on all nodes. No
 * client can call them.
 *
 * <p>Threads: belongs to one loop.
 */
public final class HistoryUpkeep {

  private static final String END = "starling.nodes.history_end";
  private static final Signature ONE = Signature.of(Argument.TEXT, Argument.TEXT);

  private final Histories histories;
  private final HistoryTails tails;

  public HistoryUpkeep(Histories histories, HistoryTails tails) {
    this.tails = tails;
    this.histories = histories;
  }

  public void addTo(MetaProcedures procedures) {
    procedures.gather(
        ListHistories.class, (_, call, reply) -> reply.accept(contents(call)), HistoryUpkeep::tell);
    procedures.gather(ClearHistory.class, this::clear, HistoryUpkeep::sum);
    procedures.addInside(END, ONE, this::end);
  }

  /**
   * Answers with each history's name and its contents on all nodes. Only histories that this node
   * knows are listed.
   */
  private static void tell(
      MetaCall call, List<HistoryContents> here, List<Reply<List<HistoryContents>>> replies) {
    Map<String, HistoryContents> all = new LinkedHashMap<>();
    here.forEach(one -> all.put(one.name(), one));
    for (List<HistoryContents> there : Reply.results(replies)) {
      there.forEach(one -> all.computeIfPresent(one.name(), (_, sum) -> sum.plus(one)));
    }
    call.result(
        all.values().stream().map(one -> List.of(one.name(), one.view())).toList(),
        withoutRefusals(replies));
  }

  private List<HistoryContents> contents(MetaCall call) {
    long now = call.loop().now();
    return histories.all().stream()
        .map(it -> HistoryContents.of(it.match().wireName() + " " + it.uri(), it.events(), now))
        .toList();
  }

  private static void sum(MetaCall call, long here, List<Reply<Long>> replies) {
    call.result(Reply.results(replies).stream().reduce(here, Long::sum), withoutRefusals(replies));
  }

  private void clear(ClearHistory request, MetaCall call, Consumer<Long> reply) {
    History history = named(request.uri(), request.match());
    reply.accept(history == null ? 0L : history.events().clear());
  }

  /** Answers with the position after the last event of a durable history. */
  private void end(MetaCall call) {
    History history = named(Uri.of(call.text(0)), call.text(1));
    if (history == null || history.numbered() == null) {
      throw HistoryPages.noHistory(call.text(0));
    }
    tails
        .of(history)
        .pages()
        .begin(
            new Start.Now(),
            _ -> true,
            end ->
                call.result(
                    new Place(end.since(), end.numbers(), new TreeMap<>(), end.scope()).text()),
            call::refuse);
  }

  private @Nullable History named(Uri uri, String policy) {
    MatchPolicy match = MatchPolicy.of(policy);
    return match == null ? null : histories.find(match, uri);
  }

  /** Treats a node's error like a missing reply. */
  private static <T> List<Reply<T>> withoutRefusals(List<Reply<T>> replies) {
    return replies.stream().map(reply -> new Reply<T>(reply.node(), reply.result(), null)).toList();
  }
}
