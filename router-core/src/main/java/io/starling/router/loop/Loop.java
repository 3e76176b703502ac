package io.starling.router.loop;

import io.starling.router.diagnostics.traffic.RecentTraffic;
import io.starling.router.diagnostics.traffic.SlowCalls;
import io.starling.router.port.Counter;
import io.starling.router.port.Counters;
import io.starling.router.port.Limits;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryPressure;
import io.starling.router.port.Passage;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Tracer;
import io.starling.router.port.ValueLimits;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Payload;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What every handler on one event loop shares: the time, the outputs, the timers, the mailbox.
 *
 * <p>Threads: confined to the loop's thread, which {@link #checkThread} asserts. Other threads use
 * {@link #postFromOutside}.
 */
public final class Loop {

  private static final Logger LOG = LoggerFactory.getLogger(Loop.class);

  private static final long TICK_NANOS = 10_000_000;
  private static final int MAILS_PER_DRAIN = 256;

  private final int index;
  private final Limits limits;
  private final RemoteRoutes nodes;
  private final RandomGenerator secureRandom;
  private final RandomGenerator random;
  private final Counters counters = new Counters();
  private final Outputs outputs;
  private final TimerWheel timers;
  private final Rounds rounds = new Rounds();
  private final PacedEvents pacedEvents = new PacedEvents(this);
  private final RemoteFanOut remoteFanOut = new RemoteFanOut();
  private final RecentTraffic traffic;
  private final Mailbox<Mail> mailbox;
  private final ByteBudget keptArguments;
  private @Nullable PayloadReader payloads;
  private final List<Mailbox<Mail>> unnoticed = new ArrayList<>();
  private volatile Runnable wakeup = () -> {};
  private volatile Runnable threadCheck = () -> {};
  private Runnable roundEnd = this::wakeOthers;
  private Consumer<Mail> deferred = mail -> post(this, mail, 0);
  private RoutingShare memory = new RoutingShare(new RoutingMemory(Long.MAX_VALUE / 4, 1));
  private ValueMemory values = new ValueMemory(ValueLimits.DEFAULT);
  private Tracer tracer = Tracer.NONE;
  private MemoryPressure memoryPressure = MemoryPressure.NONE;
  private WallClock wallClock = new WallClock();
  private SlowCalls slowCalls = new SlowCalls();
  private final Losses losses;
  private boolean isObserved;
  private Observers observers = new Observers();
  private long now;

  /** Only a watchdog reads it, seconds later, so writes need no memory barrier. */
  private final AtomicReference<@Nullable Work> work = new AtomicReference<>();

  /**
   * Creates a loop.
   *
   * @param index its number, from 0 to 63
   * @param nodes the other nodes
   * @param secureRandom an unpredictable generator, for session ids
   * @param random the generator for publication ids and random choices
   */
  public Loop(
      int index,
      Limits limits,
      RemoteRoutes nodes,
      RandomGenerator secureRandom,
      RandomGenerator random,
      long now) {
    this.index = index;
    this.limits = limits;
    this.nodes = nodes;
    this.secureRandom = secureRandom;
    this.random = random;
    this.now = now;
    this.outputs = new Outputs(counters, limits.outboundHard(), this::now, this::checkThread);
    this.timers = new TimerWheel(TICK_NANOS, this::checkThread);
    this.traffic = new RecentTraffic(now);
    this.mailbox = new Mailbox<>(limits.mailboxBytes(), () -> wakeup.run());
    this.keptArguments = new ByteBudget(limits.mailboxBytes());
    this.losses = new Losses(timers);
  }

  /** Sets the check that throws on any thread but the loop's. By default, every thread passes. */
  public void setThreadCheck(Runnable check) {
    threadCheck = check;
  }

  /**
   * Throws on any thread but the loop's. Call it in an {@code assert}, which the JIT removes in
   * production. The statement's 20 or more bytes still count towards the inlining limit of 35, so
   * keep it out of accessors on the message path.
   *
   * @return always true
   */
  public boolean checkThread() {
    threadCheck.run();
    return true;
  }

  /** Returns the number of this loop, from 0. */
  public int index() {
    return index;
  }

  /** Returns the bit of this loop in a set of loops. */
  public long bit() {
    return 1L << index;
  }

  public Limits limits() {
    return limits;
  }

  /** Returns the other nodes. */
  public RemoteRoutes nodes() {
    return nodes;
  }

  /** Runs a task on this loop, once all linked nodes have installed this node's current routes. */
  public void whenRoutesActive(Runnable then) {
    if (nodes().nodes().isEmpty()) {
      then.run();
    } else {
      nodes().whenInstalled(() -> postFromOutside(this, then::run, 0));
    }
  }

  public Counters counters() {
    return counters;
  }

  public Outputs outputs() {
    return outputs;
  }

  PacedEvents pacedEvents() {
    return pacedEvents;
  }

  public TimerWheel timers() {
    return timers;
  }

  public Mailbox<Mail> mailbox() {
    return mailbox;
  }

  public RemoteFanOut remoteFanOut() {
    return remoteFanOut;
  }

  /** Limits the call arguments that are kept for a retry on another callee, across all realms. */
  public ByteBudget keptArguments() {
    return keptArguments;
  }

  /** Returns this loop's share of the memory for subscriptions, registrations and calls. */
  public RoutingShare memory() {
    return memory;
  }

  public void setMemory(RoutingShare share) {
    memory = share;
  }

  /** Returns the memory for the decoded arguments of calls that other modules answer. */
  public ValueMemory values() {
    return values;
  }

  /** Returns the node's budget for memory that is held outside sessions. */
  public MemoryBudget budget() {
    return values.budget();
  }

  /** Sets the memory for decoded arguments, which all loops share. */
  public void setValues(ValueMemory shared) {
    values = shared;
  }

  public Tracer tracer() {
    return tracer;
  }

  public void setTracer(Tracer next) {
    tracer = next;
  }

  /** Returns the node's memory pressure. */
  public MemoryPressure shortage() {
    return memoryPressure;
  }

  public void setShortage(MemoryPressure next) {
    memoryPressure = next;
  }

  public RandomGenerator random() {
    return random;
  }

  /** Returns the decoder for payloads that the router itself reads. */
  public PayloadReader payloads() {
    PayloadReader present = payloads;
    if (present == null) {
      present = new PayloadReader(Serializers.NESTING_LIMIT);
      payloads = present;
    }
    return present;
  }

  /**
   * Parses the arguments of a message that this node or another one has created. Such a message can
   * contain a client's data, so its values are limited to the largest share of a realm.
   *
   * @throws io.starling.wamp.message.ProtocolViolation if the values exceed that limit
   */
  public List<Object> nodeArguments(Payload payload) {
    return payloads().args(payload, new ValueBound(budget().size() / 2));
  }

  /** Returns the time of the input that is being handled, in nanoseconds of an arbitrary origin. */
  public long now() {
    return now;
  }

  /** Sets the clock for {@link #unixMillis()}. */
  public void setWallClock(WallClock clock) {
    wallClock = clock;
  }

  /** Returns the end times of recent rounds. */
  public Rounds rounds() {
    return rounds;
  }

  /** Ends a round, after its output has been written to the clients. */
  public void endRound(long now) {
    rounds.end(now);
  }

  /** Returns the traffic statistics of the last minute. */
  public RecentTraffic traffic() {
    return traffic;
  }

  /** Returns the slow call log. */
  public SlowCalls slowCalls() {
    return slowCalls;
  }

  /** Sets the slow call log, which all loops share. */
  public void setSlowCalls(SlowCalls shared) {
    slowCalls = shared;
  }

  /** Returns whether an observer wants to see each message of a realm. */
  public boolean isObserved(Uri realm) {
    return isObserved && observers.covers(realm);
  }

  /** Reports a message's fate to the observers. */
  public void tell(Passage passage) {
    if (isObserved) {
      observers.tell(passage, now);
    }
  }

  /** Counts and records an undelivered message, and reports it to the observers. */
  public void lost(Passage passage) {
    assert checkThread();
    counters().add(passage.fate());
    losses.add(passage, now, unixMillis());
    tell(passage);
  }

  /** Sets whether the node has any observer. */
  void setObserved(boolean any) {
    isObserved = any;
  }

  /** Returns the message observers, which all loops share. */
  public Observers observers() {
    return observers;
  }

  /** Sets the shared observers, and registers this loop with them. */
  public void setObservers(Observers shared) {
    observers = shared;
    shared.observe(this);
  }

  /** Returns the record of lost messages. */
  public Losses losses() {
    return losses;
  }

  public WallClock wallClock() {
    return wallClock;
  }

  /** Returns the time of the input that is being handled, in milliseconds since 1970 in UTC. */
  public long unixMillis() {
    return wallClock.unixMillis(now);
  }

  /** Sets the time of the input that is handled next. */
  public void setNow(long now) {
    assert checkThread();
    this.now = now;
  }

  /** Records what the loop is working on, or null when it has finished. */
  public void setWork(@Nullable Work current) {
    work.setOpaque(current);
  }

  /** Returns what the loop is working on, or null; from any thread. */
  public @Nullable Work work() {
    return work.getOpaque();
  }

  /** Increments a counter. */
  public void count(Counter counter) {
    counters.add(counter);
  }

  /** Generates a session id, which encodes this loop and node; see {@link SessionIds}. */
  public long drawSessionId() {
    return SessionIds.draw(secureRandom, nodes.tag(), index);
  }

  /** Generates a random publication id. */
  public long drawPublicationId() {
    return drawId(random);
  }

  private static long drawId(RandomGenerator generator) {
    return (generator.nextLong() & (Ids.MAX - 1)) + 1;
  }

  /** Generates unpredictable bytes. */
  public byte[] drawSecret(int length) {
    byte[] secret = new byte[length];
    secureRandom.nextBytes(secret);
    return secret;
  }

  /** Generates an authid for a client that has none: 128 unpredictable bits. */
  public String drawAuthid() {
    return HexFormat.of().formatHex(drawSecret(16));
  }

  /**
   * Posts work to another loop. An idle loop is woken only at the end of this loop's round, so that
   * it handles the round's mail, and writes to the network, in one batch.
   *
   * @param bytes the size of the mail's payload. This excludes the underlying read buffer, which
   *     all messages of the same read share
   */
  public void post(Loop receiver, Mail mail, long bytes) {
    assert checkThread();
    if (receiver.mailbox.postUnnoticed(mail, bytes)) {
      unnoticed.add(receiver.mailbox);
      if (unnoticed.size() == 1) {
        roundEnd.run();
      }
    }
  }

  /** Wakes the loops that were sent mail in this round. */
  public void wakeOthers() {
    for (int i = 0; i < unnoticed.size(); i++) {
      unnoticed.get(i).wakeUp();
    }
    unnoticed.clear();
  }

  /**
   * Sets the callback that schedules the end of a round.
   *
   * @param request makes the thread call {@link #wakeOthers()} soon; called on the loop's thread at
   *     a round's first mail for an idle loop
   */
  public void onRoundEnd(Runnable request) {
    roundEnd = request;
  }

  /**
   * Posts work to a loop, from any thread.
   *
   * @param bytes the size of the mail's payload. This excludes the underlying read buffer, which
   *     all messages of the same read share
   */
  public static void postFromOutside(Loop receiver, Mail mail, long bytes) {
    receiver.mailbox.post(mail, bytes);
  }

  /**
   * Handles a mail on this loop after the messages that wait now, with no order relative to other
   * mail. Long work is split into such steps, so that it does not delay other sessions.
   */
  public void defer(Mail mail) {
    assert checkThread();
    deferred.accept(mail);
  }

  /** Sets what runs deferred work, and passes it the time. The default is the mailbox. */
  public void onDeferredWork(Consumer<LongConsumer> executor) {
    deferred =
        mail ->
            executor.accept(
                time -> {
                  setNow(time);
                  handle(mail);
                });
  }

  /** Sets the callback that makes this loop's thread drain the mailbox soon; from any thread. */
  public void onWork(Runnable wakeup) {
    this.wakeup = wakeup;
  }

  /**
   * Handles waiting mails, each followed by its outputs, and stops early when a condition holds.
   * Returns true if more may be waiting.
   */
  public boolean drainMailbox(BooleanSupplier isEnough) {
    return mailbox.drain(MAILS_PER_DRAIN, isEnough, this::handle) == MAILS_PER_DRAIN
        || isEnough.getAsBoolean();
  }

  private void handle(Mail mail) {
    setWork(mail);
    try {
      deliver(mail);
      outputs.drain();
    } finally {
      setWork(null);
      mail.discard();
    }
  }

  private void deliver(Mail mail) {
    try {
      mail.deliver();
    } catch (RuntimeException | VirtualMachineError e) {
      counters.add(Counter.INTERNAL_ERRORS);
      LOG.atError().setCause(e).log("Handling work from another loop failed");
      mail.failed();
    }
  }

  /** Performs the outputs that the handlers have queued. */
  public void drainOutputs() {
    outputs.drain();
  }
}
