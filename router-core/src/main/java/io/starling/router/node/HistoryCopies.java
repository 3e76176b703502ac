package io.starling.router.node;

import io.starling.router.history.api.HistoryStorage;
import io.starling.router.history.api.HistoryStorage.Copy;
import io.starling.router.loop.Loop;
import io.starling.router.meta.NodeQuestions;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.port.RemoteNode;
import io.starling.router.session.LocalRealm;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Has other nodes keep what durable histories of this one have, and keeps what theirs have.
 *
 * <p>Threads: belongs to one loop.
 */
final class HistoryCopies {

  private static final Uri COPY = Uri.of("starling.nodes.history_copy");

  private final Loop loop;
  private final NodeQuestions questions;
  private final Function<Uri, @Nullable LocalRealm> realms;
  private final Supplier<HistoryStorage> storage;

  HistoryCopies(
      Loop loop,
      NodeQuestions questions,
      Function<Uri, @Nullable LocalRealm> realms,
      Supplier<HistoryStorage> storage) {
    this.loop = loop;
    this.questions = questions;
    this.realms = realms;
    this.storage = storage;
  }

  /** Returns the nodes that can keep copies now; from any thread. */
  List<RemoteNode> nodes() {
    return loop.nodes().nodes().stream()
        .filter(node -> node.keepsEvents() && node.isReachable())
        .toList();
  }

  /** Returns whether all members can be reached; from any thread. */
  boolean isWhole() {
    return loop.nodes().isWhole();
  }

  /** Sends a copy; see {@link HistoryStorage.Copier#copy}. */
  void copy(RemoteNode to, Copy copy, LongConsumer then) {
    questions.ask(
        List.of(to),
        copy.realm(),
        COPY,
        Payload.of(copy.match().wireName(), copy.uri().text(), copy.events()),
        result -> (Long) result.getFirst(),
        replies -> {
          Long last = replies.getFirst().result();
          then.accept(last == null ? HistoryStorage.REFUSED : last);
        });
  }

  /** Keeps a copy of another node and answers; false for another question. */
  boolean answer(RemoteNode from, Asked asked) {
    if (!asked.procedure().equals(COPY)) {
      return false;
    }
    List<?> arguments = loop.nodeArguments(asked.payload());
    if (realms.apply(asked.realm()) == null) {
      reply(from, asked, HistoryStorage.REFUSED);
      return true;
    }
    Copy copy =
        new Copy(
            asked.realm(),
            Objects.requireNonNull(MatchPolicy.of((String) arguments.get(0))),
            Uri.of((String) arguments.get(1)),
            (byte[]) arguments.get(2));
    storage
        .get()
        .keep(
            from.name(),
            copy,
            last -> Loop.postFromOutside(loop, () -> reply(from, asked, last), 0));
    return true;
  }

  private void reply(RemoteNode to, Asked asked, long last) {
    to.send(loop.index(), new Replied(asked.question(), null, Payload.of(last)));
  }
}
