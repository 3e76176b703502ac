package io.starling.bridge;

import io.starling.bridge.crossing.CallCrossing;
import io.starling.bridge.crossing.Crossing;
import io.starling.bridge.crossing.Crossings;
import io.starling.bridge.crossing.DeadLetters;
import io.starling.bridge.crossing.End;
import io.starling.bridge.crossing.EventCrossing;
import io.starling.bridge.crossing.Progress;
import io.starling.bridge.crossing.RunIds;
import io.starling.bridge.crossing.Way;
import io.starling.bridge.document.BridgeDocument;
import io.starling.bridge.document.Direction;
import io.starling.bridge.document.DurableEntry;
import io.starling.bridge.document.Names;
import io.starling.bridge.document.Share;
import io.starling.bridge.document.SpanDocument;
import io.starling.bridge.document.SpanId;
import io.starling.bridge.document.StoredBridge;
import io.starling.client.SessionInfo;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.kit.Messaging;
import io.starling.kit.delivery.BacklogWindow;
import io.starling.kit.document.RealmBindings;
import io.starling.kit.history.Backlog;
import io.starling.kit.history.BacklogLosses;
import io.starling.kit.history.Clearings;
import io.starling.kit.history.DurableHistories;
import io.starling.kit.outbox.ForbiddenTopics;
import io.starling.kit.report.Contact;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Status;
import io.starling.kit.secret.SecretMask;
import io.starling.router.Router;
import io.starling.router.history.api.Place;
import io.starling.router.loop.GuardedWork;
import io.starling.router.port.MemoryHolder;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.SecretStore;
import io.starling.settings.UrlSecrets;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.MatchPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins a local realm with a remote one: it has a session in each, and forwards between them. When
 * either session ends, it opens both again.
 *
 * <p>Threads: has one of its own, which blocks; the rest is safe for all.
 */
final class Span {

  private static final Logger LOG = LoggerFactory.getLogger(Span.class);

  private static final Duration STOP_MAX = Duration.ofSeconds(2);

  /** How often refused subscriptions and registrations are retried, and retained topics polled. */
  private static final Duration RETRY_PERIOD = Duration.ofSeconds(2);

  /** After an outage of this length, the remote side is tried less often. */
  private static final Duration LONG_OUTAGE = Duration.ofMinutes(10);

  /** How often a quiet entry passes other events, unless a full history would wait for it. */
  private static final Duration IDLE_PERIOD = Duration.ofMinutes(1);

  /** The services that a node's spans share. */
  record Services(
      SecurityDirectory directory,
      Messaging messaging,
      Supplier<Router> router,
      Dialer dialer,
      RunIds runs,
      Places places,
      Clearings clearings,
      RunAsUsers users,
      RealmBindings<StoredBridge> bindings) {}

  private final BridgeDocument bridge;
  private final SpanDocument shared;
  private final SecurityDirectory directory;
  private final Messaging messaging;
  private final Services services;
  private final SpanId id;
  private final Ledger ledger;
  private final Positions positions;
  private final Places.Writer writer;
  private final OutageCounter outage;

  /** The topics that each {@code RetainedMirror} watches, by the name of its entry. */
  private final Map<String, Set<String>> mirrored = new ConcurrentHashMap<>();

  private final Map<DurableEntry, ForbiddenTopics> forbidden = new ConcurrentHashMap<>();

  private final Backoff.Retries soon = retries(Duration.ofMillis(200), Duration.ofSeconds(10));
  private final Backoff.Retries later = retries(Duration.ofMinutes(1), Duration.ofMinutes(1));
  private final Thread thread;
  private final Contact remote =
      Contact.continuous("the remote router", Duration.ZERO, System::nanoTime);

  /** The entries of the current or the latest connection. */
  private volatile Crossings crossings = new Crossings();

  private volatile boolean isConnected;

  /** The local session of the current or the latest connection. */
  private volatile @Nullable SessionInfo localSession;

  /** The latest search for {@link IdleProgress}, and its time. Confined to the job's thread. */
  private CompletableFuture<?> idleSearch = CompletableFuture.completedFuture(true);

  private long idleSearchNanos = System.nanoTime();

  /** When the connection was opened or lost. */
  private volatile Instant since = Instant.now();

  /** The memory for local durable events of the current or the latest connection. */
  private volatile BacklogWindow window;

  Span(StoredBridge stored, SpanDocument shared, Ledger ledger, Services services) {
    this.services = services;
    this.id = stored.id(shared);
    this.bridge = stored.bridge();
    this.shared = shared;
    this.ledger = ledger;
    this.directory = services.directory();
    this.messaging = services.messaging();
    this.writer = services.places().writer(id);
    this.positions = new Positions(shared, services.places().of(stored, shared), since);
    this.window = new BacklogWindow(messaging.budget(), shared.realm(), System::nanoTime);
    this.outage =
        new OutageCounter(
            shared,
            ledger.out(),
            () ->
                joinLocally(
                    new InnerConnection(window.successor(), ledger.out()),
                    new SessionListener() {}));
    this.thread = Thread.ofVirtual().name("starling-bridge-" + bridge.name()).unstarted(this::run);
  }

  /** Starts from the saved state. */
  void start() {
    thread.start();
  }

  /** Stops, and returns at once. */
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

  /** Lets the outgoing entries pass the events that they do not forward. */
  void tick() {
    Realm realm = directory.realm(shared.realm());
    if (realm == null || !idleSearch.isDone() || detachment() != null) {
      return;
    }
    boolean isDue = System.nanoTime() - idleSearchNanos >= IDLE_PERIOD.toNanos();
    idleSearchNanos = isDue ? System.nanoTime() : idleSearchNanos;
    List<CompletableFuture<?>> searches = new ArrayList<>();
    DurableEntry.outgoingOf(shared)
        .forEach(
            (entry, durability) -> {
              if (isDue
                  || (durability.isAwaited()
                      && DurableHistories.mayRefuse(realm, entry.match(), entry.source()))) {
                searches.add(passOtherEvents(entry));
              }
            });
    idleSearch = CompletableFuture.allOf(searches.toArray(CompletableFuture[]::new));
  }

  private CompletableFuture<?> passOtherEvents(DurableEntry entry) {
    Progress progress = positions.of(entry);
    String from = Objects.requireNonNull(progress.place());
    Backlog backlog =
        Backlog.of(services.router(), shared.realm(), entry.match(), entry.source(), from);
    return IdleProgress.advance(progress, from, backlog, isConnected ? localSession : null);
  }

  private static Backoff.Retries retries(Duration first, Duration longest) {
    return Backoff.doubling(first, longest).start(new Random());
  }

  // ------------------------------------------------------------------------------ connecting

  private void run() {
    GuardedWork connections = new GuardedWork("bridge");
    try {
      while (true) {
        while (detachment() != null) {
          Thread.sleep(RETRY_PERIOD);
        }
        Instant began = Instant.now();
        if (!connections.attempt(this::serveOnce)) {
          disconnected("an internal error has occurred; see the node's log");
        }
        if (detachment() == null) {
          outage.start();
          Thread.sleep(pause(Duration.between(began, since)));
        }
      }
    } catch (InterruptedException _) {
      isConnected = false;
      remote.failed("stopped");
      outage.stop();
    }
  }

  private void serveOnce() throws InterruptedException {
    try {
      join();
    } catch (ExecutionException failed) {
      disconnected(FailureText.of(failed));
    } catch (RuntimeException failed) {
      disconnected(String.valueOf(failed.getMessage()));
    }
  }

  private Duration pause(Duration calm) {
    boolean isLong = Duration.between(since, Instant.now()).compareTo(LONG_OUTAGE) > 0;
    return isLong ? later.next() : soon.next(calm.isNegative() ? Duration.ZERO : calm);
  }

  /** Joins both realms, and returns when either session has ended. */
  private void join() throws InterruptedException, ExecutionException {
    BacklogWindow memory = window.successor();
    window = memory;
    InnerConnection inner = new InnerConnection(memory, ledger.out());
    try (memory;
        Crossings all = new Crossings();
        WampClient there =
            await(services.dialer().join(bridge, shared, all.listener(ledger.in(), "")));
        WampClient here = await(joinLocally(inner, all.listener(ledger.out(), asLocalUser())))) {
      if (detachment() != null) { // It was recreated while the sessions were opening.
        disconnected("the local realm or user was deleted");
        return;
      }
      String remoteName =
          UrlSecrets.hiddenWithQueriesIn(bridge.urls().getFirst()) + " " + shared.remoteRealm();
      End.Local local = new End.Local(inner.backlog(), services.runs(), ledger::cloneSeen);
      End localEnd = End.of(here, shared.realm().text(), Integer.MAX_VALUE, local);
      End remoteEnd = End.of(there, remoteName, bridge.messageSize(), null);
      if (localEnd.realm().equals(remoteEnd.realm())) {
        ledger.cloneSeen();
      }
      there
          .session()
          .map(session -> RemoteRealm.of(session.details()))
          .ifPresent(realm -> positions.connectedTo(realm, ledger::remoteRealmReplaced));
      addEntries(all, localEnd, remoteEnd);
      outage.stop();
      all.begin();
      crossings = all;
      localSession = here.session().orElse(null);
      connected();
      ledger.sampleRate();
      CountDownLatch ended = new CountDownLatch(1);
      CompletableFuture<?> _ =
          CompletableFuture.anyOf(here.closed(), there.closed()).thenRun(ended::countDown);
      while (!ended.await(RETRY_PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
        all.begin();
        all.poll();
        inner.backlog().settle();
        if (memory.mustYield()) {
          disconnected(
              "disconnected to free memory for other backlogs, because the bridge has forwarded no"
                  + " durable event for a long time");
          return;
        }
        ledger.sampleRate();
      }
      disconnected("the connection is lost: " + all.end());
    }
  }

  private CompletableFuture<WampClient> joinLocally(
      InnerConnection inner, SessionListener listener) {
    LocalLogin login = LocalLogin.of(bridge, shared, directory);
    return inner.join(messaging, shared.realm(), login, services.dialer().limits(), listener);
  }

  /** Returns why the span must not connect until an administrator agrees, or null. */
  private @Nullable String detachment() {
    if (!services.bindings().serves(bridge.name(), shared.realm())) {
      return services.bindings().refusal(bridge.name(), shared.realm());
    }
    return services.users().isDeleted(bridge.name(), shared)
        ? "the run_as user "
            + shared.runAs().orElseThrow()
            + " was deleted. To act for a new user of that name, run 'starling bridge resume "
            + bridge.name()
            + "' or load the document again"
        : null;
  }

  private static <T> T await(CompletableFuture<T> future)
      throws InterruptedException, ExecutionException {
    try {
      return future.get();
    } finally {
      future.cancel(false); // Without effect, unless this thread was interrupted.
    }
  }

  private void addEntries(Crossings all, End here, End there) {
    for (Share share : shared.topics()) {
      Names names = share.names();
      if (share.direction().isOut()) {
        Way way = new Way(here, there, names, ledger.out());
        all.add(
            "topic " + names.from() + asLocalUser(), () -> events(way, share, Direction.OUT, here));
      }
      if (share.direction().isIn()) {
        Way way = new Way(there, here, names.reversed(), ledger.in());
        all.add(
            "topic " + names.to() + " on the remote router",
            () -> events(way, share, Direction.IN, here));
      }
    }
    for (Share share : shared.procedures()) {
      Names names = share.names();
      if (share.direction().isOut()) {
        Way way = new Way(there, here, names.reversed(), ledger.in());
        all.add("procedure " + names.to() + " on the remote router", () -> calls(way));
      }
      if (share.direction().isIn()) {
        Way way = new Way(here, there, names, ledger.out());
        all.add("procedure " + names.from() + asLocalUser(), () -> calls(way));
      }
    }
  }

  /** Returns a suffix that attributes a refusal to the user of {@code run_as}, if there is one. */
  private String asLocalUser() {
    return shared.runAs().map(user -> " (as the local run_as user " + user + ")").orElse("");
  }

  private Crossing events(Way way, Share share, Direction direction, End here) {
    return switch (share.delivery(direction)) {
      case LIVE -> EventCrossing.live(way);
      case RETAINED -> EventCrossing.retained(way, retention(way.names()));
      case DURABLE -> EventCrossing.durable(way, durability(share, direction, here));
    };
  }

  private EventCrossing.Durability durability(Share share, Direction direction, End here) {
    DurableEntry entry = DurableEntry.of(direction, share, shared);
    return new EventCrossing.Durability(
        positions.of(entry),
        forbidden.computeIfAbsent(
            entry, _ -> ForbiddenTopics.of(share.durability(), entry.match(), System::nanoTime)),
        share.deadLetter().map(topic -> deadLetters(here, topic)).orElse(null),
        (position, events) -> gapCauses(direction, position, events));
  }

  private EventCrossing.Retention retention(Names names) {
    String entry =
        String.join(" ", id.toString(), names.match().wireName(), names.from(), names.to());
    return new EventCrossing.Retention(
        entry, mirrored.computeIfAbsent(entry, _ -> ConcurrentHashMap.newKeySet()));
  }

  private Map<LossCause, Long> gapCauses(
      Direction direction, @Nullable String position, long events) {
    Place place = position == null || direction == Direction.IN ? null : Place.of(position);
    return place == null
        ? Map.of(BacklogLosses.EXPIRED, events)
        : services.clearings().causesOfGap(shared.realm(), place, events);
  }

  private DeadLetters deadLetters(End here, String topic) {
    return new DeadLetters(
        here,
        topic,
        () ->
            DurableHistories.isDurable(directory.realm(shared.realm()), MatchPolicy.EXACT, topic));
  }

  private Crossing calls(Way way) {
    return new CallCrossing(way, messaging.budget().account(shared.realm(), MemoryHolder.BRIDGES));
  }

  private void connected() {
    since = Instant.now();
    remote.connected();
    isConnected = true;
    LOG.atInfo()
        .addKeyValue("bridge", bridge.name())
        .addKeyValue("realm", shared.realm())
        .log("a bridge is connected");
  }

  private void disconnected(String failure) {
    String reason =
        UrlSecrets.hiddenWithQueriesIn(SecretMask.forData(shared.secrets()).hide(failure));
    if (isConnected) {
      since = Instant.now();
    }
    if (!reason.equals(remote.problem())) {
      LOG.atWarn()
          .addKeyValue("bridge", bridge.name())
          .addKeyValue("realm", shared.realm())
          .addKeyValue("error", reason)
          .log("a bridge is down");
    }
    isConnected = false;
    remote.failed(reason);
  }

  // ------------------------------------------------------------------------------ state

  SpanId id() {
    return id;
  }

  SpanDocument shared() {
    return shared;
  }

  int inFlight() {
    return crossings.inFlight();
  }

  /** Returns the state in the terms that all features share. */
  Status status() {
    return evidence(isConnected).statusOf(id.subject());
  }

  private Evidence evidence(boolean isUp) {
    String detachment = detachment();
    if (detachment != null) {
      return new Evidence().obstacle(detachment);
    }
    Evidence evidence = new Evidence().partner(remote).connecting(!isUp).rate(ledger.rate());
    if (isUp) {
      crossings.addTo(evidence);
      evidence.obstacle(window.problem());
    }
    return evidence;
  }

  /** Returns the store entry with this span's positions, unless the store has them. */
  Optional<SecretStore.Entry> unsaved() {
    return writer.unsaved(places(), shared.remoteRealm());
  }

  /** Returns whether another node's positions have replaced this span's in the store. */
  boolean isSuperseded() {
    return writer.isSuperseded();
  }

  /** Returns the current state. */
  SpanState state() {
    boolean isUp = isConnected;
    String problem = evidence(isUp).problem();
    SpanState.Kind failing =
        isUp || detachment() != null ? SpanState.Kind.BLOCKED : SpanState.Kind.DOWN;
    return new SpanState(
        problem == null ? SpanState.Kind.OPEN : failing,
        since.truncatedTo(ChronoUnit.SECONDS),
        problem,
        isUp ? crossings.refused() : Map.of());
  }

  /** Gives up the event that blocks each entry, and returns their descriptions. */
  List<String> skip() {
    return crossings.skip();
  }

  /** Returns the positions of the durable entries. */
  Map<String, String> places() {
    return positions.toSave();
  }

  Ledger ledger() {
    return ledger;
  }
}
