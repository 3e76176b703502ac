package io.starling.router.meta;

import io.starling.router.loop.LongMap;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.WhenFull;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This loop's pending requests to other nodes. Every request ends: a node counts as silent if it
 * times out or its reply is unreadable. A request that a full queue refuses also waits for its
 * timeout, so that a retrying caller does not spin.
 *
 * <p>Threads: belongs to one loop.
 */
public final class NodeQuestions {

  private static final Logger LOG = LoggerFactory.getLogger(NodeQuestions.class);

  /** A question causes no further messages if it is answered within this time. */
  private static final Duration USUAL_REPLY_TIME = Duration.ofMillis(500);

  private final Loop loop;
  private final LongMap<Question<?>> open = new LongMap<>();
  private final LinkNumbers numbers = new LinkNumbers(number -> open.get(number) != null);

  /**
   * Decodes another node's result.
   *
   * @param <T> the decoded type
   */
  @FunctionalInterface
  public interface Reader<T> {

    /** Decodes the arguments without side effects. It may throw anything for malformed ones. */
    T read(List<@Nullable Object> arguments);
  }

  /**
   * One node's reply.
   *
   * @param <T> the decoded type
   * @param node the node's name
   * @param result its result, or null
   * @param refusal its error, or null
   */
  public record Reply<T>(String node, @Nullable T result, @Nullable Refusal refusal) {

    /** Returns whether the node sent no reply, or an unreadable one. */
    public boolean isSilent() {
      return result == null && refusal == null;
    }

    /** Returns whether the node's version does not know the request. */
    public boolean isUnsupported() {
      return refusal != null && refusal.error().equals(WampUris.NO_SUCH_PROCEDURE);
    }

    /** Returns the results of the successful replies. */
    public static <T> List<T> results(List<Reply<T>> replies) {
      List<T> results = new ArrayList<>();
      for (Reply<T> reply : replies) {
        if (reply.result != null) {
          results.add(reply.result);
        }
      }
      return results;
    }
  }

  private final class Question<T> extends Timer {

    private final long number;
    private final Uri procedure;
    private final List<RemoteNode> missing;
    private final Reader<T> reader;
    private final List<Reply<T>> replies = new ArrayList<>();
    private final Consumer<List<Reply<T>>> then;

    /** Takes each node that has not answered when the timer expires. */
    private Consumer<RemoteNode> onLate = this::isSilent;

    Question(
        long number,
        Uri procedure,
        List<RemoteNode> asked,
        Reader<T> reader,
        Consumer<List<Reply<T>>> then) {
      this.number = number;
      this.procedure = procedure;
      this.missing = new ArrayList<>(asked);
      this.reader = reader;
      this.then = then;
    }

    void answered(RemoteNode by, Replied message) {
      answered(by, read(by.name(), message));
    }

    /** Decodes another node's reply, which is untrusted. An unreadable one counts as silence. */
    private Reply<T> read(String node, Replied message) {
      try {
        List<@Nullable Object> arguments = arguments(message.payload());
        Uri error = message.error();
        return error == null
            ? new Reply<>(node, reader.read(arguments), null)
            : new Reply<>(
                node, null, new Refusal(error, String.valueOf(NodePoll.first(arguments))));
      } catch (RuntimeException malformed) {
        LOG.atWarn()
            .addKeyValue("node", node)
            .addKeyValue("procedure", procedure)
            .addKeyValue("error", FailureText.of(malformed))
            .log("Another node's response cannot be read and is ignored");
        return silent(node);
      }
    }

    void isSilent(RemoteNode node) {
      if (missing.contains(node)) {
        answered(node, silent(node.name()));
      }
    }

    private Reply<T> silent(String node) {
      return new Reply<>(node, null, null);
    }

    private void answered(RemoteNode by, Reply<T> reply) {
      missing.remove(by);
      replies.add(reply);
      if (missing.isEmpty()) {
        end();
      }
    }

    @Override
    public void expired(long nowNanos) {
      List.copyOf(missing).forEach(onLate);
    }

    private void end() {
      loop.timers().cancel(this);
      open.remove(number);
      then.accept(replies);
    }
  }

  public NodeQuestions(Loop loop) {
    this.loop = loop;
  }

  /** Returns the number of the loop that has asked a question. */
  public static int loopOf(long question) {
    return LinkOrder.loopOf(question);
  }

  /**
   * Asks nodes for their partial results, with a timeout.
   *
   * @param nodes at least one
   * @param arguments the call's arguments, borrowed
   * @param reader decodes a result
   * @param then gets the replies, on this loop
   */
  <T> void askWithin(
      Duration time,
      List<RemoteNode> nodes,
      Uri realm,
      Uri procedure,
      Payload arguments,
      Reader<T> reader,
      Consumer<List<Reply<T>>> then) {
    Question<T> question = newQuestion(nodes, realm, procedure, reader, then);
    send(question, realm, arguments, time, WhenFull.FAIL_LAST);
  }

  /** Like {@link #askWithin}, for a client's call. Clients can make any number of short ones. */
  void forward(
      List<RemoteNode> nodes,
      Uri realm,
      Uri procedure,
      Payload arguments,
      Consumer<List<Reply<List<@Nullable Object>>>> then) {
    Question<?> question =
        this.<List<@Nullable Object>>newQuestion(nodes, realm, procedure, result -> result, then);
    send(question, realm, arguments, NodeRequests.REPLY_TIME, WhenFull.SHED_LATE);
  }

  /** Like {@link #askWithin}, but the time that messages wait on a link does not count. */
  <T> void ask(
      Duration time,
      List<RemoteNode> nodes,
      Uri realm,
      Uri procedure,
      Payload arguments,
      Reader<T> reader,
      Consumer<List<Reply<T>>> then) {
    Question<T> question = newQuestion(nodes, realm, procedure, reader, then);
    Duration rest = time.minus(USUAL_REPLY_TIME);
    question.onLate = node -> whenOverdue(node, realm, rest, () -> question.isSilent(node));
    send(question, realm, arguments, USUAL_REPLY_TIME, WhenFull.FAIL_LAST);
  }

  /** Starts a {@link ReplyDeadline} for the messages that this loop has sent in a realm. */
  void whenOverdue(RemoteNode node, Uri realm, Duration replyTime, Runnable then) {
    NodeRequests requests = new NodeRequests(this, realm, Duration.ZERO);
    new ReplyDeadline(loop, requests, node, replyTime, then).start();
  }

  private <T> Question<T> newQuestion(
      List<RemoteNode> nodes,
      Uri realm,
      Uri procedure,
      Reader<T> reader,
      Consumer<List<Reply<T>>> then) {
    return new Question<>(numbers.next(realm, loop.index()), procedure, nodes, reader, then);
  }

  private void send(
      Question<?> question, Uri realm, Payload arguments, Duration untilLate, WhenFull whenFull) {
    open.put(question.number, question);
    loop.timers().schedule(question, loop.now() + untilLate.toNanos());
    Asked message = new Asked(question.number, realm, question.procedure, arguments);
    for (RemoteNode node : List.copyOf(question.missing)) {
      if (node.isReachable()) {
        boolean _ = node.send(loop.index(), message, whenFull);
      } else {
        question.isSilent(node);
      }
    }
  }

  /** Sends a request and ignores any reply. Returns false if a queue has refused it. */
  public boolean tell(
      List<RemoteNode> nodes, Uri realm, Uri procedure, Payload arguments, WhenFull whenFull) {
    Asked message = new Asked(loop.index(), realm, procedure, arguments); // Matches no question.
    boolean isTaken = true;
    for (RemoteNode node : nodes) {
      isTaken &= !node.isReachable() || node.send(loop.index(), message, whenFull);
    }
    return isTaken;
  }

  /** Handles a node's reply. */
  public void replied(RemoteNode from, Replied message) {
    Question<?> question = open.get(message.question());
    if (question != null && question.missing.contains(from)) {
      question.answered(from, message);
    }
  }

  @SuppressWarnings("NullAway") // Decoded values may be null, which their type does not show.
  private List<@Nullable Object> arguments(Payload payload) {
    return loop.nodeArguments(payload);
  }

  /** Stops waiting for a node that has become unreachable. */
  public void forget(RemoteNode node) {
    List<Question<?>> waiting = new ArrayList<>();
    open.forEach(
        (number, question) -> {
          if (question.missing.contains(node)) {
            waiting.add(question);
          }
        });
    for (Question<?> question : waiting) {
      question.isSilent(node);
    }
  }
}
