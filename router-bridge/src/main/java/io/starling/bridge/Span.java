package io.starling.bridge;

import io.starling.administration.feature.FeatureContext;
import io.starling.client.Registration;
import io.starling.client.SessionListener;
import io.starling.client.Subscription;
import io.starling.client.WampClient;
import io.starling.router.memory.Start;
import io.starling.router.port.Pauses;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins a realm on this side with one on the other: has a session in each, and between them what
 * crosses. When one of the two ends, both are made anew, for ever.
 *
 * <p>Threads: one of its own, which waits; the rest is safe for all.
 */
final class Span {

  private static final Logger LOG = LoggerFactory.getLogger(Span.class);

  private static final Duration STOP_MAX = Duration.ofSeconds(2);

  private static final String NOT_YET = "not connected yet";
  private static final String OUT = "out ";
  private static final String IN = "in ";

  /** After an outage of this length, the other side is tried less often. */
  private static final Duration LONG_OUTAGE = Duration.ofMinutes(10);

  private final BridgeDocument bridge;
  private final SpanDocument shared;
  private final FeatureContext node;
  private final Dialer dialer;
  private final Traffic out = new Traffic();
  private final Traffic in = new Traffic();
  private final Map<String, String> refused = new ConcurrentHashMap<>();
  private final Map<String, Progress> durable = new ConcurrentHashMap<>();
  private final Pauses soon = pauses(Duration.ofMillis(200), Duration.ofSeconds(10));
  private final Pauses later = pauses(Duration.ofMinutes(1), Duration.ofMinutes(1));
  private final Thread thread;

  /** Why nothing crosses; null when it does. */
  private volatile @Nullable String problem = NOT_YET;

  /** When that became so. */
  private volatile Instant since = Instant.now();

  /** Why the latest connection has ended. */
  private volatile String end = "";

  private Span(
      BridgeDocument bridge,
      SpanDocument shared,
      Map<String, String> places,
      FeatureContext node,
      Dialer dialer) {
    this.dialer = dialer;
    this.bridge = bridge;
    this.shared = shared;
    this.node = node;
    this.thread = Thread.ofVirtual().name("starling-bridge-" + bridge.name()).unstarted(this::run);
    for (Share share : shared.topics()) {
      if (share.delivery() == Delivery.DURABLE && share.direction().isOut()) {
        String topics = topics(OUT, share);
        durable.put(topics, new Progress(places.getOrDefault(topics, since.toString())));
      }
      if (share.delivery() == Delivery.DURABLE && share.direction().isIn()) {
        String topics = topics(IN, share);
        durable.put(topics, new Progress(places.get(topics))); // The clock here may be wrong.
      }
    }
  }

  /** Returns what the place of durable topics is known by. */
  private static String topics(String direction, Share share) {
    return direction + share.names().match().wireName() + " " + share.names().from();
  }

  /**
   * Begins.
   *
   * @param places how far durable topics have crossed before, as {@link #places} has told
   */
  static Span start(
      BridgeDocument bridge,
      SpanDocument shared,
      Map<String, String> places,
      FeatureContext node,
      Dialer dialer) {
    Span span = new Span(bridge, shared, places, node, dialer);
    span.thread.start();
    return span;
  }

  /** Ends, and returns at once. */
  void stop() {
    thread.interrupt();
  }

  /** Waits until both sessions have ended, but not for a router that does not answer. */
  void awaitEnd() {
    try {
      thread.join(STOP_MAX);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static Pauses pauses(Duration first, Duration longest) {
    return new Pauses(first, longest, new Random());
  }

  // ------------------------------------------------------------------------------ its life

  private void run() {
    try {
      while (true) {
        Instant began = Instant.now();
        try {
          join();
        } catch (ExecutionException failed) {
          away(reason(failed));
        } catch (RuntimeException failed) {
          away(String.valueOf(failed.getMessage()));
        }
        Thread.sleep(pause(Duration.between(began, since)));
      }
    } catch (InterruptedException _) {
      problem = "stopped";
    }
  }

  private Duration pause(Duration calm) {
    boolean isLong = Duration.between(since, Instant.now()).compareTo(LONG_OUTAGE) > 0;
    return isLong ? later.next(Duration.ZERO) : soon.next(calm.isNegative() ? Duration.ZERO : calm);
  }

  /** Joins both realms, and returns when either session has ended. */
  private void join() throws InterruptedException, ExecutionException {
    end = "";
    InnerConnection inner = new InnerConnection();
    try (WampClient there = await(dialer.join(bridge, shared, new News(in)));
        WampClient here =
            await(
                inner.join(
                    node,
                    shared.realm(),
                    "bridge." + bridge.name(),
                    dialer.limits(),
                    new News(out)))) {
      begin(
          End.of(here, shared.realm().text(), inner::pace),
          End.of(there, bridge.urls().getFirst() + " " + shared.remoteRealm(), _ -> {}));
      back();
      await(CompletableFuture.anyOf(here.closed(), there.closed()));
      away("the connection is lost: " + end);
    }
  }

  private static <T> T await(CompletableFuture<T> future)
      throws InterruptedException, ExecutionException {
    try {
      return future.get();
    } finally {
      future.cancel(false); // Without effect, unless this thread was interrupted.
    }
  }

  private static String reason(ExecutionException failed) {
    Throwable cause = failed.getCause();
    return String.valueOf(cause == null ? failed.getMessage() : cause.getMessage());
  }

  private void begin(End here, End there) throws InterruptedException {
    Map<String, CompletableFuture<?>> begun = new LinkedHashMap<>();
    for (Share share : shared.topics()) {
      Names names = share.names();
      if (share.direction().isOut()) {
        begun.put("topic " + names.from(), events(new Way(here, there, names, out), share, OUT));
      }
      if (share.direction().isIn()) {
        begun.put(
            "topic " + names.to() + " of the other side",
            events(new Way(there, here, names.reversed(), in), share, IN));
      }
    }
    for (Share share : shared.procedures()) {
      Names names = share.names();
      if (share.direction().isOut()) {
        begun.put(
            "procedure " + names.to() + " on the other side",
            new CallCrossing(new Way(there, here, names.reversed(), in)).begin());
      }
      if (share.direction().isIn()) {
        begun.put(
            "procedure " + names.from(),
            new CallCrossing(new Way(here, there, names, out)).begin());
      }
    }
    refused.clear();
    for (Map.Entry<String, CompletableFuture<?>> each : begun.entrySet()) {
      try {
        await(each.getValue());
      } catch (ExecutionException failed) {
        refused.put(each.getKey(), reason(failed));
      }
    }
  }

  private CompletableFuture<?> events(Way way, Share share, String direction) {
    Progress progress = durable.get(topics(direction, share));
    return new EventCrossing(way, share.delivery(), progress).begin();
  }

  private void back() {
    problem = null;
    since = Instant.now();
    LOG.atInfo()
        .addKeyValue("bridge", bridge.name())
        .addKeyValue("realm", shared.realm())
        .log("a bridge is open");
  }

  private void away(String reason) {
    if (problem == null) {
      since = Instant.now();
    }
    if (!reason.equals(problem)) {
      LOG.atWarn()
          .addKeyValue("bridge", bridge.name())
          .addKeyValue("realm", shared.realm())
          .addKeyValue("error", reason)
          .log("a bridge is down");
    }
    problem = reason;
  }

  /** What a session tells while it lasts. */
  private final class News implements SessionListener {

    private final Traffic traffic;

    News(Traffic traffic) {
      this.traffic = traffic;
    }

    @Override
    public void closed(RuntimeException reason) {
      if (end.isEmpty()) {
        end = String.valueOf(reason.getMessage());
      }
    }

    @Override
    public void subscriptionEnded(Subscription subscription, String reason) {
      refused.put("topic " + subscription.topic(), reason);
    }

    @Override
    public void registrationEnded(Registration registration, String reason) {
      refused.put("procedure " + registration.procedure(), reason);
    }

    @Override
    public void eventDropped(Subscription subscription, long dropped) {
      traffic.lost(subscription.topic(), 1, "unreadable, or too many wait for the other side");
    }
  }

  // ------------------------------------------------------------------------------ its state

  /** Returns the realm on this side. */
  String realm() {
    return shared.realm().text();
  }

  /** Returns why nothing crosses; null when it does. */
  @Nullable String problem() {
    return problem;
  }

  /** Returns whether somebody should see to it: it was tried in vain, or something is refused. */
  boolean isImpaired() {
    String present = problem;
    return (present != null && !present.equals(NOT_YET)) || !refused.isEmpty();
  }

  /** Returns since when it is as it is. */
  Instant since() {
    return since.truncatedTo(ChronoUnit.SECONDS);
  }

  /** Returns what one of the sides does not let cross, and why. */
  Map<String, String> refused() {
    return new TreeMap<>(refused);
  }

  /** Returns how far durable topics have crossed. */
  Map<String, String> places() {
    Map<String, String> places = new TreeMap<>();
    durable.forEach((topics, progress) -> places.compute(topics, (_, _) -> progress.place()));
    return places;
  }

  /** Returns what has yet to go to the other side, for each entry of durable topics. */
  List<Backlog> backlogs() {
    List<Backlog> backlogs = new ArrayList<>();
    for (Share share : shared.topics()) {
      Progress progress = durable.get(topics(OUT, share));
      Start start = progress == null ? null : Start.of(progress.place());
      if (start != null) {
        backlogs.add(new Backlog(shared.realm(), share.names(), start));
      }
    }
    return backlogs;
  }

  /** Returns what has gone to the other side. */
  Traffic out() {
    return out;
  }

  /** Returns what has come from there. */
  Traffic in() {
    return in;
  }
}
