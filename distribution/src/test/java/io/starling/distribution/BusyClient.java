package io.starling.distribution;

import io.starling.client.CallResult;
import io.starling.client.ClientConfig;
import io.starling.client.Event;
import io.starling.client.ReconnectPolicy;
import io.starling.client.RegisterRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.uri.MatchPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The client of one node of a cluster, among as many as there are nodes. It calls all others and
 * publishes to them all the time, answers and listens, and remembers what came of it.
 *
 * <p>Threads: safe for all; the traffic is begun and ended by one thread at a time.
 */
final class BusyClient implements AutoCloseable {
  /** The callee of calls that any client may answer. */
  static final int ANYBODY = -1;

  /** How many procedures, and as many topics, belong to each client alone. */
  private static final int ROUTES = 30;

  private static final int SHARED_CALLS = 2;
  private static final Duration PAUSE = Duration.ofMillis(8);
  private static final ReconnectPolicy QUICKLY =
      new ReconnectPolicy(Duration.ofMillis(100), Duration.ofMillis(400), Integer.MAX_VALUE);

  /** The error of a call whose callee may be on a node that cannot be reached. */
  static final String NOT_REACHED = "wamp.error.network_failure, not dispatched";

  /**
   * A call that has ended.
   *
   * @param callee who has the procedure, or {@link #ANYBODY}
   * @param error null for the right answer
   */
  record Call(int caller, int callee, long startNanos, long endNanos, @Nullable String error) {}

  private final int number;
  private final int clients;
  private final ScheduledExecutorService clock;
  private final WampClient client;

  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  private final AtomicLong answers = new AtomicLong();
  private final Map<String, CompletableFuture<?>> underWay = new LinkedHashMap<>();
  private volatile boolean isBusy;

  private final AtomicLong published = new AtomicLong();
  private final AtomicLong probed = new AtomicLong();
  private final AtomicInteger unpublished = new AtomicInteger();
  private final AtomicLongArray latest;
  private final AtomicLongArray arrived;
  private final Collection<String> disorder = new ConcurrentLinkedQueue<>();
  private final AtomicLongArray probes;

  /**
   * Connects, registers and subscribes.
   *
   * @param number of this client, from 0
   * @param clients how many there are
   * @param clock paces the traffic
   */
  BusyClient(int number, int clients, String url, ScheduledExecutorService clock) {
    this.number = number;
    this.clients = clients;
    this.clock = clock;
    this.latest = new AtomicLongArray(clients);
    this.arrived = new AtomicLongArray(clients);
    this.probes = new AtomicLongArray(clients * ROUTES);
    this.client =
        WampClient.connect(ClientConfig.builder(url, "realm1").reconnect(QUICKLY).build()).join();
    List<CompletableFuture<?>> made = new ArrayList<>();
    made.add(client.register(procedure(number), call -> answer(call.args())));
    made.add(
        client.register(
            RegisterRequest.of(procedure(ANYBODY)).withInvoke(InvocationPolicy.ROUNDROBIN),
            call -> answer(call.args())));
    made.add(
        client.subscribe(
            SubscribeRequest.to("com.kill.news.").withMatch(MatchPolicy.PREFIX), this::heardNews));
    for (int i = 0; i < ROUTES; i++) {
      int route = i;
      MatchPolicy match = MatchPolicy.choices()[i % MatchPolicy.choices().length];
      made.add(
          client.register(
              RegisterRequest.of(pattern("procedure", i, match)).withMatch(match),
              _ -> List.of(number, route)));
      made.add(
          client.subscribe(
              SubscribeRequest.to(pattern("topic", i, match)).withMatch(match),
              event -> heardProbe(event, route)));
    }
    made.forEach(CompletableFuture::join);
  }

  private List<?> answer(List<?> args) {
    return List.of(args.getFirst(), number);
  }

  private static String procedure(int callee) {
    return callee == ANYBODY ? "com.kill.anybody" : "com.kill.client" + callee;
  }

  private static String route(String kind, int owner, int i) {
    return "com.kill." + kind + ".n" + owner + "_" + i + ".some.end";
  }

  private String pattern(String kind, int i, MatchPolicy match) {
    String whole = route(kind, number, i);
    return switch (match) {
      case FILTER -> throw new IllegalArgumentException("WAMP has no filters");
      case EXACT -> whole;
      case PREFIX -> whole.replace("some.end", "");
      case WILDCARD -> whole.replace("some", "");
    };
  }

  /** The session, or 0 while there is none. */
  long session() {
    return client.session().map(session -> session.id()).orElse(0L);
  }

  // ---------------------------------------------------------------------------- traffic

  /** Begins to call and to publish. */
  void begin() {
    isBusy = true;
    underWay.clear();
    for (int callee = 0; callee < clients; callee++) {
      underWay.put("calls to " + callee, keepCalling(callee));
    }
    for (int i = 0; i < SHARED_CALLS; i++) {
      underWay.put("shared calls " + i, keepCalling(ANYBODY));
    }
    underWay.put("events", repeat(this::publish));
  }

  /** Stops calling and publishing; what is under way still has to end. */
  void end() {
    isBusy = false;
  }

  /** What has not ended yet. */
  List<String> unended() {
    return underWay.entrySet().stream()
        .filter(each -> !each.getValue().isDone())
        .map(each -> "client " + number + ": " + each.getKey())
        .toList();
  }

  private CompletableFuture<?> keepCalling(int callee) {
    return repeat(() -> call(callee));
  }

  /** Does something again and again, each time when the last one has ended, and a little later. */
  private CompletableFuture<?> repeat(Step step) {
    CompletableFuture<?> end = new CompletableFuture<>();
    repeat(step, end);
    return end;
  }

  private void repeat(Step step, CompletableFuture<?> end) {
    if (!isBusy) {
      end.complete(null);
      return;
    }
    CompletableFuture<?> _ =
        step.take()
            .whenComplete(
                (_, _) ->
                    clock.schedule(
                        () -> repeat(step, end), PAUSE.toMillis(), TimeUnit.MILLISECONDS));
  }

  /** What is done again and again. */
  private interface Step {
    CompletableFuture<?> take();
  }

  private CompletableFuture<?> call(int callee) {
    long started = System.nanoTime();
    Predicate<List<?>> isRight =
        answer ->
            answer.getFirst().equals(started)
                && (callee == ANYBODY || answer.getLast().equals((long) callee));
    return client
        .call(procedure(callee), started)
        .handle(
            (result, failure) -> {
              String error = outcome(result, failure, isRight);
              return calls.add(new Call(number, callee, started, System.nanoTime(), error));
            });
  }

  /** Counts an answer; returns null for the right one, else what is wrong. */
  private @Nullable String outcome(
      @Nullable CallResult result, @Nullable Throwable failure, Predicate<List<?>> isRight) {
    if (result != null) {
      answers.incrementAndGet();
      return isRight.test((List<?>) result.value()) ? null : "wrong answer " + result.value();
    }
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof WampException refusal) {
      answers.incrementAndGet();
      return NOT_REACHED.startsWith(refusal.uri())
              && "no".equals(refusal.kwargs().get("dispatched"))
          ? NOT_REACHED
          : refusal.uri();
    }
    return String.valueOf(cause);
  }

  /** The calls that have ended since the last time. */
  List<Call> takeCalls() {
    List<Call> taken = new ArrayList<>();
    for (Call call = calls.poll(); call != null; call = calls.poll()) {
      taken.add(call);
    }
    return taken;
  }

  /** How many answers have come to the calls of this client, errors included. */
  long answers() {
    return answers.get();
  }

  // ---------------------------------------------------------------------------- events

  /** Publishes the next number to all others. */
  CompletableFuture<?> publish() {
    return client
        .publish("com.kill.news.n" + number, number, published.incrementAndGet())
        .whenComplete(
            (_, failure) -> {
              if (failure != null) {
                unpublished.incrementAndGet();
              }
            });
  }

  private void heardNews(Event event) {
    int publisher = count(event);
    long news = (long) event.args().getLast();
    long before = latest.getAndSet(publisher, news);
    if (news <= before) {
      disorder.add("client %d heard %d of %d after %d".formatted(number, news, publisher, before));
    }
  }

  private int count(Event event) {
    int publisher = Math.toIntExact((long) event.args().getFirst());
    arrived.incrementAndGet(publisher);
    return publisher;
  }

  /** The number that this client has published last. */
  long published() {
    return published.get();
  }

  /** How many events each other client should have had from this one. */
  long addressed() {
    return published.get() + ROUTES * probed.get();
  }

  /** How many publications did not leave this client. */
  int unpublished() {
    return unpublished.get();
  }

  /** The latest number heard of another client. */
  long latest(int publisher) {
    return latest.get(publisher);
  }

  /** How many events of another client have come. */
  long arrived(int publisher) {
    return arrived.get(publisher);
  }

  /** Events that came twice or in the wrong order. */
  Collection<String> disorder() {
    return disorder;
  }

  // ---------------------------------------------------------------------------- all routes

  /** Calls each procedure of each client; returns whether all have answered. */
  boolean reachesAllProcedures() {
    List<CompletableFuture<Boolean>> reached = new ArrayList<>();
    for (int owner = 0; owner < clients; owner++) {
      for (int i = 0; i < ROUTES; i++) {
        List<Long> right = List.of((long) owner, (long) i);
        reached.add(
            client
                .call(route("procedure", owner, i))
                .handle((result, failure) -> outcome(result, failure, right::equals) == null));
      }
    }
    return reached.stream().allMatch(CompletableFuture::join);
  }

  /** Publishes a number to each topic of each client. */
  void probeAllTopics(long probe) {
    probed.incrementAndGet();
    for (int owner = 0; owner < clients; owner++) {
      for (int i = 0; i < ROUTES; i++) {
        CompletableFuture<?> _ = client.publish(route("topic", owner, i), number, probe);
      }
    }
  }

  private void heardProbe(Event event, int route) {
    int publisher = count(event);
    probes.set(publisher * ROUTES + route, (long) event.args().getLast());
  }

  /** Whether each topic has had a number from each other client, or a later one. */
  boolean wasProbed(long probe) {
    for (int i = 0; i < probes.length(); i++) {
      if (i / ROUTES != number && probes.get(i) < probe) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void close() {
    isBusy = false;
    client.close();
  }
}
