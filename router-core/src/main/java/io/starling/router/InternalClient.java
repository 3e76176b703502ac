package io.starling.router;

import io.starling.router.broker.IngressBatch;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.loop.Loop;
import io.starling.router.meta.Refusal;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CallRequest;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.IngressWait;
import io.starling.router.port.Limits;
import io.starling.router.port.TaskCall;
import io.starling.router.port.Validator;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.Realm;
import io.starling.router.session.TaskCaller;
import io.starling.router.session.TopicReading;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Publishes, calls and reads for the node's own code, which has no session.
 *
 * <p>Threads: safe for all; never blocks.
 */
public final class InternalClient {

  private final List<RouterLoop> loops;
  private final Function<Uri, @Nullable Realm> realms;
  private final Validator validator;
  private final AtomicInteger nextCaller = new AtomicInteger();
  private final AtomicLong intakes = new AtomicLong();

  InternalClient(
      List<RouterLoop> loops, Function<Uri, @Nullable Realm> realms, Validator validator) {
    this.loops = loops;
    this.realms = realms;
    this.validator = validator;
  }

  /**
   * Publishes an event of the router's own in a realm; without effect when there is no such realm.
   * Events that one thread publishes arrive in their order.
   *
   * @param topic in one of the router's namespaces
   */
  public void publish(Uri realm, Uri topic, Payload payload) {
    inRealm(0, realm, local -> local.publish(topic, payload), () -> {});
  }

  /**
   * Publishes an event of the router's own to this node's exact subscribers of a topic. The event
   * is not dropped for slow subscribers. Publish the topic's next event only after {@code then}, or
   * it can overtake this one.
   *
   * @param realm one of the {@link ClusterNames}
   * @param payload is called only if there are subscribers. It must be encoded, and on the heap
   * @param then runs on any thread, once the event is queued for all subscribers
   */
  public void publishLocally(Uri realm, Uri topic, Supplier<Payload> payload, Runnable then) {
    Realm present = realms.apply(ClusterNames.realm(realm));
    if (present == null || !present.clusterName().equals(realm)) {
      then.run();
    } else {
      present.publishLocally(topic, payload, then);
    }
  }

  /**
   * Publishes events that came from another system, in their order, as clients do; no right is
   * asked.
   *
   * <p>They all reach the subscribers, however long the queues of these are. So there should be few
   * at a time, and more only after {@code then}.
   *
   * @param lane events of one lane, of any number, keep their order
   * @param patience how long to wait for a subscriber that is slow; it is then treated as {@link
   *     Limits#slowReceiver} says, until it has caught up
   * @param then is told when all are routed and the subscribers of all nodes keep up, on the thread
   *     of a loop, which it must not block: for each event why it was not published, or null. It is
   *     {@code wamp.error.unavailable} while the links to other nodes have no room
   */
  public void publish(
      Uri realm,
      int lane,
      List<IngressEvent> events,
      Duration patience,
      Consumer<List<@Nullable Uri>> then) {
    publish(realm, () -> true, lane, events, patience, then);
  }

  /**
   * Like the other method, for a source that can outlive its realm.
   *
   * @param isSameRealm is asked on the loop, after the realm was looked up. If it returns false,
   *     the events are refused with {@code wamp.error.unavailable}, so they cannot reach a new
   *     realm of the same name
   */
  public void publish(
      Uri realm,
      BooleanSupplier isSameRealm,
      int lane,
      List<IngressEvent> events,
      Duration patience,
      Consumer<List<@Nullable Uri>> then) {
    IngressWait ingressWait = new IngressWait(intakes.incrementAndGet(), patience.toMillis());
    RouterLoop loop = loop(lane);
    IngressValidation.publish(
        validator.of(realm),
        events,
        (valid, done) ->
            Loop.postFromOutside(
                loop.state(),
                new IngressMail(
                    loop, realm, isSameRealm, valid, new IngressBatch(ingressWait), done),
                payloadBytes(valid)),
        then);
  }

  /**
   * Calls a procedure that a client has registered in a realm, or one of the meta API, as the
   * router itself: no right is asked, and a callee that wants to know who calls is told {@code
   * starling}.
   *
   * @param payload values, or one that nobody needs to release
   * @param timeout positive; when it is over the call is cancelled and fails with {@code
   *     wamp.error.timeout}
   * @param then takes the one outcome, soon or later, on the thread of a loop, which it must not
   *     block
   */
  public void call(
      Uri realm, Uri procedure, Payload payload, Duration timeout, Consumer<CallOutcome> then) {
    call(realm, CallRequest.of(procedure, payload, timeout), then);
  }

  /** Like {@link #call(Uri, Uri, Payload, Duration, Consumer)}, with options. */
  public void call(Uri realm, CallRequest request, Consumer<CallOutcome> then) {
    RouterLoop loop = loop(nextCaller.getAndIncrement());
    loop.post(new InternalCall(loop, realm, request, then));
  }

  /**
   * Starts the attempt of a task, and returns the action that interrupts it. The calls of one
   * procedure keep their order.
   */
  public Runnable call(TaskCall call) {
    RouterLoop loop = loop(call.procedure().hashCode());
    TaskCaller caller = new TaskCaller(call, loop::realm);
    loop.post(caller);
    return () -> loop.post(caller::cancel);
  }

  /**
   * Reads a durable topic for a part of the node itself, from all nodes, until that is closed. No
   * right is asked.
   *
   * @param match how the topic is matched
   * @param start with which event it begins
   */
  public Following follow(
      Uri realm, MatchPolicy match, Uri topic, Start start, EventReader reader) {
    RouterLoop loop = loop(topic.hashCode());
    TopicReading reading =
        new TopicReading(loop.state(), loop::realm, realm, match, topic, start, reader);
    loop.post(reading::begin);
    return reading;
  }

  /**
   * Finds the position at which {@link #follow} would begin now, without subscribing. The future
   * completes on a loop; if it fails, the exception's message is the reason.
   */
  public CompletableFuture<Place> findPosition(
      Uri realm, MatchPolicy match, Uri topic, Start start) {
    CompletableFuture<Place> found = new CompletableFuture<>();
    inRealm(
        topic.hashCode(),
        realm,
        local -> local.broker().findPosition(match, topic, start, found),
        () ->
            found.completeExceptionally(
                new Refusal(WampUris.NO_SUCH_REALM, "there is no realm " + realm)));
    return found;
  }

  /**
   * Reports the revision of a topic's durable history, without waiting for other nodes. A caller
   * that asks regularly gets the same number until the history may have changed on any node, which
   * is detected about a second later. It is empty if the topic has no such history.
   */
  public void historyRevision(
      Uri realm, MatchPolicy match, Uri topic, Consumer<OptionalLong> then) {
    inRealm(
        topic.hashCode(),
        realm,
        local -> then.accept(local.broker().historyRevision(match, topic)),
        () -> then.accept(OptionalLong.empty()));
  }

  private void inRealm(int lane, Uri realm, Consumer<LocalRealm> work, Runnable ifMissing) {
    RouterLoop loop = loop(lane);
    loop.post(
        () -> {
          LocalRealm local = loop.realm(realm);
          if (local == null) {
            ifMissing.run();
          } else {
            work.accept(local);
          }
        });
  }

  private RouterLoop loop(int lane) {
    return loops.get(Math.floorMod(lane, loops.size()));
  }

  private static long payloadBytes(List<IngressEvent> events) {
    return events.stream().mapToLong(event -> event.payload().size()).sum();
  }
}
