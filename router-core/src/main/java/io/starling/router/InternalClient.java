package io.starling.router;

import io.starling.router.broker.IngressBatch;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Observers;
import io.starling.router.meta.Refusal;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CallRequest;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.IngressWait;
import io.starling.router.port.Limits;
import io.starling.router.port.Passage;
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
  private final Observers observers;
  private final AtomicInteger nextCaller = new AtomicInteger();
  private final AtomicLong intakes = new AtomicLong();

  InternalClient(
      List<RouterLoop> loops,
      Function<Uri, @Nullable Realm> realms,
      Validator validator,
      Observers observers) {
    this.observers = observers;
    this.loops = loops;
    this.realms = realms;
    this.validator = validator;
  }

  /**
   * Publishes one of the router's own events. Does nothing if the realm does not exist. Events from
   * one thread arrive in order.
   *
   * @param topic in a reserved namespace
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
   * Publishes events from another system in order, without checking permissions.
   *
   * <p>The events are never dropped for a full subscriber queue. So publish small batches, and wait
   * for {@code then} before the next one.
   *
   * @param lane any number; events of the same lane keep their order
   * @param patience how long to wait for a slow subscriber. After that, {@link Limits#slowReceiver}
   *     applies to it until it has caught up
   * @param then receives each event's error or null, once all are routed and the subscribers on all
   *     nodes have room. It runs on a loop and must not block. The error is {@code
   *     wamp.error.unavailable} while the links to other nodes are full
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
   * Calls a client's procedure or the meta API as the router itself, without checking permissions.
   * The disclosed caller is {@code starling}.
   *
   * @param payload decoded values, or another payload that needs no release
   * @param timeout positive; after it, the call is canceled and fails with {@code
   *     wamp.error.timeout}
   * @param then receives exactly one outcome. It runs on a loop and must not block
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
   * Reads a durable topic from all nodes until the result is closed, without checking permissions.
   *
   * @param match how the topic is matched
   * @param start the first event to read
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

  /** Returns whether any realm is traced, so that {@link #trace} is worth calling. */
  public boolean isTracing() {
    return observers.hasAny();
  }

  /**
   * Reports to any traces what a feature has done with a message, outside the loops.
   *
   * @param passages is called only if the realm is traced. The payloads must be on the heap
   */
  public void trace(Uri realm, Supplier<List<Passage>> passages) {
    if (observers.covers(realm)) {
      Loop loop = loop(realm.hashCode()).state();
      List<Passage> all = passages.get();
      Loop.postFromOutside(loop, () -> all.forEach(loop::tell), 0);
    }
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
