package io.starling.mqtt.bridge;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.starling.kit.report.Contact;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.Status;
import io.starling.kit.rule.BrokerRuleJob;
import io.starling.kit.rule.RuleContext;
import io.starling.kit.rule.RuleCounts;
import io.starling.wamp.text.FailureText;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A rule that runs on this node. It keeps one {@link BrokerSession} open, and reconnects after
 * every failure.
 *
 * <p>Threads: the methods of the job are safe for all. Everything else runs on one event loop.
 */
final class MqttRuleJob implements BrokerRuleJob {

  private static final Logger LOG = LoggerFactory.getLogger(MqttRuleJob.class);

  /** How long a rule that is stopping may finish its messages. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  /** How long the broker then gets to read the last acknowledgements. */
  private static final Duration CLOSING = Duration.ofMillis(500);

  private static final String CONTESTED =
      "; a node that is cut off by a network partition may be running the rule too";

  private final MqttRule rule;
  private final RuleContext context;
  private final @Nullable RemoteBroker broker;
  private final Map<String, String> initial;
  private final EventLoop loop;
  private final AtomicBoolean isWoken = new AtomicBoolean();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private final Contact contact = Contact.continuous("the broker", Duration.ZERO, System::nanoTime);
  private final ReconnectPauses pauses = new ReconnectPauses(new Random());
  private final RemoteSubscriptions subscriptions;
  private final OutgoingFlow outgoing;
  private volatile @Nullable BrokerSession session;
  private volatile @Nullable String warning;

  /** The pending pause or dial. */
  private @Nullable Future<?> attempt;

  private int failedAttempts;
  private boolean isPacing;
  private boolean isPausing;
  private boolean isStopping;

  /**
   * Starts the rule.
   *
   * @param broker null if this node lacks the rule's connection
   */
  MqttRuleJob(
      MqttRule rule,
      RuleContext context,
      @Nullable RemoteBroker broker,
      Map<String, String> checkpoint) {
    this.rule = rule;
    this.context = context;
    this.broker = broker;
    this.initial = checkpoint;
    this.loop = context.messaging().loop();
    this.subscriptions = new RemoteSubscriptions(rule, context, checkpoint);
    PublishPace pace = new PublishPace(broker == null ? null : broker.rate(), System.nanoTime());
    this.outgoing = new OutgoingFlow(rule, pace, context, checkpoint, this::execute, this::wake);
    execute(this::connect);
  }

  /** Runs a step on the loop. A bug in it ends only the connection. */
  private void execute(Runnable step) {
    try {
      loop.execute(
          () -> {
            try {
              step.run();
            } catch (RuntimeException bug) {
              abort(bug);
            }
          });
    } catch (RejectedExecutionException _) {
      ended.complete(false); // The node has stopped.
    }
  }

  private void abort(RuntimeException bug) {
    BrokerSession present = session;
    if (present == null) {
      LOG.atError().addKeyValue("rule", rule.name()).setCause(bug).log("an MQTT rule has failed");
    } else {
      present.closed(bug);
    }
  }

  private Future<?> schedule(Duration delay, Runnable step) {
    return loop.schedule(() -> execute(step), delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Makes the session send what has become possible. */
  private void wake() {
    if (!isWoken.get() && !isWoken.getAndSet(true)) {
      execute(
          () -> {
            isWoken.set(false);
            withSession(BrokerSession::work);
          });
    }
  }

  private void withSession(Consumer<BrokerSession> step) {
    BrokerSession present = session;
    if (present != null) {
      step.accept(present);
    }
  }

  // ------------------------------------------------------------------------------- connecting

  private void connect() {
    RemoteBroker remote = broker;
    isPausing = false;
    if (remote == null || isStopping) {
      return;
    }
    if (context.cluster().isFenced()) { // It would take the session from the rule's new owner.
      attempt = schedule(GRACE, this::connect);
      return;
    }
    String url = remote.url(failedAttempts);
    Future<Channel> dial = remote.dial(loop, url);
    attempt = dial;
    dial.addListener(_ -> dialed(dial, remote, url));
  }

  private void dialed(Future<Channel> dial, RemoteBroker remote, String url) {
    if (dial.isSuccess() && isStopping) {
      var _ = dial.getNow().close();
    } else if (dial.isSuccess()) {
      BrokerSession opened =
          new BrokerSession(rule, context, subscriptions, outgoing, dial.getNow(), new Owner(url));
      session = opened;
      opened.connect(remote.login());
    } else if (!isStopping) {
      failedAttempts++;
      reconnect(
          "cannot connect to " + url + ": " + FailureText.of(dial.cause()), pauses.afterAttempt());
    }
  }

  private void reconnect(String problem, Duration pause) {
    String reason = RuleCounts.shorten(problem);
    if (!reason.equals(contact.problem())) {
      LOG.atWarn()
          .addKeyValue("rule", rule.name())
          .addKeyValue("error", reason)
          .log("an MQTT rule is disconnected");
    }
    contact.failed(reason);
    isPausing = true;
    attempt = schedule(pause, this::connect);
  }

  /** After a partition, the rule's only owner must not wait for a node that has given way. */
  private void endContest() {
    if (pauses.isContested() && !context.cluster().hasDownMember()) {
      pauses.endContest();
      if (isPausing && attempt != null && attempt.cancel(false)) {
        connect();
      }
    }
  }

  /** The job, as one of its sessions sees it. */
  private final class Owner implements BrokerSession.Owner {
    private final String url;
    private boolean wasAccepted;
    private long acceptedAt;

    Owner(String url) {
      this.url = url;
    }

    @Override
    public void execute(Runnable step) {
      MqttRuleJob.this.execute(step);
    }

    @Override
    public void wake() {
      MqttRuleJob.this.wake();
    }

    @Override
    public void wakeAfter(long nanos) {
      if (!isPacing) {
        isPacing = true;
        Future<?> _ =
            schedule(
                Duration.ofNanos(nanos),
                () -> {
                  isPacing = false;
                  withSession(BrokerSession::work);
                });
      }
    }

    @Override
    public void accepted(@Nullable String terms) {
      if (terms != null && !terms.equals(warning)) {
        LOG.atWarn()
            .addKeyValue("rule", rule.name())
            .addKeyValue("warning", terms)
            .log("an MQTT broker has shortened a rule's session");
      }
      warning = terms;
      wasAccepted = true;
      acceptedAt = System.nanoTime();
      contact.connected();
      LOG.atInfo()
          .addKeyValue("rule", rule.name())
          .addKeyValue("url", url)
          .addKeyValue("client_id", rule.clientIdWith(context.mark()))
          .log("an MQTT rule is connected");
    }

    @Override
    public void ended(String reason, BrokerSession.Resumption resumption) {
      session = null;
      if (isStopping) {
        finish();
      } else if (wasAccepted) {
        Duration lasted = Duration.ofNanos(System.nanoTime() - acceptedAt);
        Duration pause =
            pauses.afterConnection(resumption, lasted, context.cluster().hasDownMember());
        reconnect(pauses.isContested() ? reason + CONTESTED : reason, pause);
      } else {
        failedAttempts++;
        reconnect("cannot connect to " + url + ": " + reason, pauses.afterAttempt());
      }
    }
  }

  @Override
  public void tick() {
    context.counts().sampleRate();
    execute(
        () -> {
          if (!isStopping) {
            endContest();
            outgoing.yieldMemory(() -> withSession(BrokerSession::yieldMemory));
            withSession(BrokerSession::tick);
          }
        });
  }

  // --------------------------------------------------------------------------------- stopping

  @Override
  public void stop() {
    execute(
        () -> {
          isStopping = true;
          outgoing.stop();
          if (attempt != null) {
            attempt.cancel(false);
          }
          BrokerSession present = session;
          if (present == null) {
            finish();
          } else {
            Future<?> _ = schedule(GRACE, present::disconnect);
            Future<?> _ = schedule(GRACE.plus(CLOSING), () -> present.closed(null));
            present.stop();
          }
        });
  }

  private void finish() {
    outgoing.close();
    ended.complete(true);
  }

  @Override
  public void awaitEnd() {
    long patience = GRACE.plus(CLOSING).plus(GRACE).toNanos();
    ended.completeOnTimeout(false, patience, TimeUnit.NANOSECONDS).join();
  }

  // ----------------------------------------------------------------------------------- status

  @Override
  public Map<String, String> checkpoint() {
    Map<String, String> checkpoint = rule.positions(initial, outgoing.events());
    subscriptions.addTo(checkpoint);
    return checkpoint;
  }

  @Override
  public int inFlight() {
    BrokerSession present = session;
    return outgoing.inFlight() + (present == null ? 0 : present.incoming().size());
  }

  @Override
  public Status status() {
    Evidence evidence = context.evidence().items(inFlight());
    if (broker != null) {
      evidence.partner(contact).note(Objects.requireNonNullElse(warning, ""));
      outgoing.addTo(evidence);
      subscriptions.addTo(evidence);
      withSession(present -> evidence.part("in", present.incoming().evidence()));
    }
    return evidence.statusOf(context.subject());
  }
}
