package io.starling.kit.member;

import io.starling.router.port.NodeChannel;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Exchanges questions and answers with a feature's counterparts on other nodes. A linked node
 * becomes a peer with its first message, because it ignores the channel while it starts.
 *
 * <p>Threads: safe for all.
 */
public final class Peers implements NodeChannel.Listener {

  /** Answers the questions of other nodes. */
  @FunctionalInterface
  public interface Handler {

    /** Runs on an event loop, which it must not block. Any thread can pass the answer. */
    void serve(RemoteNode asker, Uri realm, List<?> message, Consumer<List<?>> answer);
  }

  private static final String HELLO = "hello";
  private static final String QUESTION = "question";
  private static final String ANSWER = "answer";

  /** The last part of a timeout, which the channel measures. */
  private static final Duration WATCHED_TIME = Duration.ofSeconds(2);

  private record Question(
      RemoteNode to, Uri queue, long deadline, Consumer<List<?>> answer, AtomicBoolean isWatched) {}

  private final NodeChannel channel;
  private final Handler handler;
  private final Set<RemoteNode> listening = new CopyOnWriteArraySet<>();
  private final Map<Long, Question> open = new ConcurrentHashMap<>();
  private final AtomicLong numbers = new AtomicLong();

  /** Creates the listener of a channel. */
  public Peers(NodeChannel channel, Handler handler) {
    this.channel = channel;
    this.handler = handler;
  }

  /** Returns the reachable nodes that listen. */
  public List<RemoteNode> all() {
    return listening.stream().filter(RemoteNode::isReachable).toList();
  }

  /** Returns the given nodes that are not peers. */
  public Set<String> missingOf(Set<String> names) {
    Set<String> missing = new HashSet<>(names);
    all().forEach(peer -> missing.remove(peer.name()));
    return missing;
  }

  /**
   * Passes a message to the {@link Handler} of a peer. It and its answer wait only for the same
   * realm's earlier questions and answers.
   *
   * @param timeoutMillis does not include the time that messages wait on the link
   * @param answer is called once, on any thread. It gets an empty list if the peer does not answer
   */
  public void ask(
      RemoteNode to, Uri realm, List<?> message, long timeoutMillis, Consumer<List<?>> answer) {
    long number = numbers.incrementAndGet();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    Uri queue = queueOf(realm);
    open.put(number, new Question(to, queue, deadline, answer, new AtomicBoolean()));
    channel.send(to, queue, List.of(QUESTION, number, realm.text(), message));
  }

  /** A separate queue: in the realm's own, a burst of events would make clients time out. */
  private static Uri queueOf(Uri realm) {
    return Uri.of("starling.peers." + realm.text());
  }

  /** Ends the questions that will get no answer in time. Call it once a second. */
  public void expire() {
    long now = System.nanoTime();
    open.forEach(
        (number, question) -> {
          Duration left = Duration.ofNanos(Math.max(0, question.deadline - now));
          if (!question.to.isReachable()) {
            complete(number, List.of());
          } else if (left.compareTo(WATCHED_TIME) <= 0 && !question.isWatched.getAndSet(true)) {
            channel.whenOverdue(
                question.to, question.queue, left, () -> complete(number, List.of()));
          }
        });
  }

  private void complete(long number, List<?> answer) {
    Question question = open.remove(number);
    if (question != null) {
      question.answer.accept(answer);
    }
  }

  @Override
  public void linked(RemoteNode node) {
    if (!listening.contains(node)) {
      channel.send(node, NodeChannel.NO_REALM, List.of(HELLO));
    }
  }

  @Override
  public void received(RemoteNode node, List<?> values) {
    if (listening.add(node)) {
      channel.send(node, NodeChannel.NO_REALM, List.of(HELLO));
    }
    switch ((String) values.getFirst()) {
      case QUESTION -> {
        Object number = values.get(1);
        Uri realm = Uri.of((String) values.get(2));
        handler.serve(
            node,
            realm,
            (List<?>) values.get(3),
            answer -> channel.send(node, queueOf(realm), List.of(ANSWER, number, answer)));
      }
      case ANSWER -> complete(((Number) values.get(1)).longValue(), (List<?>) values.get(2));
      default -> {}
    }
  }

  @Override
  public void lost(RemoteNode node) {
    listening.remove(node);
    expire();
  }
}
