package io.starling.rabbitmq;

import io.starling.kit.report.Contact;
import io.starling.kit.report.Evidence;
import io.starling.kit.rule.RuleContext;
import io.starling.kit.rule.RuleCounts;
import io.starling.router.loop.GuardedWork;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread of one entry. It connects to RabbitMQ, and reconnects after every failure.
 *
 * <p>Threads: the abstract methods run on the link's thread; the rest is safe for all.
 */
abstract sealed class Link permits Sender, Receiver {

  static final Backoff BACKOFF = Backoff.doubling(Duration.ofMillis(200), Duration.ofSeconds(10));

  private static final Logger LOG = LoggerFactory.getLogger(Link.class);

  /** How long a link that is stopping may finish its messages. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private static final Duration CLOSING = Duration.ofMillis(600);

  final RuleContext rule;
  final Broker broker;
  private final String label;
  private final Thread thread;
  private final Contact contact = Contact.continuous("RabbitMQ", Duration.ZERO, System::nanoTime);
  private volatile boolean isConnected;
  private volatile boolean isStopping;
  private volatile long stopDeadline;

  /**
   * Creates a link.
   *
   * @param label names the entry for operators, such as {@code queue prices}
   */
  Link(RuleContext rule, Broker broker, String label) {
    this.rule = rule;
    this.broker = broker;
    this.label = label;
    this.thread = Thread.ofVirtual().name("starling-rabbitmq").unstarted(this::run);
  }

  /** Opens a connection and works with it. It is called again unless the link is stopping. */
  abstract void serve() throws AmqpException, InterruptedException;

  /** Returns the facts about the entry's messages. */
  abstract Evidence evidence();

  /** Returns how many messages have been sent or received, and are not acknowledged yet. */
  abstract int inFlight();

  /** Runs last. */
  void finish() {}

  final void start() {
    thread.start();
  }

  void stop() {
    stopDeadline = System.nanoTime() + GRACE.toNanos();
    isStopping = true;
    wake();
  }

  /** Waits for the end. An interrupt closes a socket that the broker does not read. */
  final void awaitEnd() {
    try {
      thread.join(Duration.ofNanos(stopDeadline - System.nanoTime()).plus(CLOSING));
      for (int attempt = 0; attempt < 2 && thread.isAlive(); attempt++) {
        thread.interrupt();
        thread.join(CLOSING);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  final void addTo(Evidence ofRule) {
    ofRule.part(label, evidence().partner(contact).connecting(!isConnected).items(inFlight()));
  }

  /** Returns the name of the connection in RabbitMQ's management interface. */
  final String connectionName() {
    return "starling "
        + rule.cluster().nodeName()
        + ": rule "
        + rule.subject().name()
        + ", "
        + label;
  }

  final void connected() {
    if (contact.problem() != null) {
      LOG.atInfo()
          .addKeyValue("rule", rule.subject().name())
          .addKeyValue("entry", label)
          .log("a RabbitMQ rule is connected again");
    }
    contact.connected();
    isConnected = true;
  }

  final String reasonOf(AmqpException failure) {
    return RuleCounts.shorten(broker.withoutSecrets(failure.reason()));
  }

  final boolean isStopping() {
    return isStopping;
  }

  final boolean isOutOfTime() {
    return isStopping && System.nanoTime() - stopDeadline >= 0;
  }

  final void wake() {
    LockSupport.unpark(thread);
  }

  /** Waits until {@link #wake} is called, or for a time at most. */
  final void park(long nanos) throws InterruptedException {
    LockSupport.parkNanos(isStopping ? Math.min(nanos, stopDeadline - System.nanoTime()) : nanos);
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  /** Waits for a time, unless the link is stopping. */
  private void pause(Duration time) throws InterruptedException {
    long end = System.nanoTime() + time.toNanos();
    while (!isStopping && end - System.nanoTime() > 0) {
      park(end - System.nanoTime());
    }
  }

  private void run() {
    GuardedWork connections = new GuardedWork("rabbitmq");
    Backoff.Retries retries = BACKOFF.start(new Random());
    try {
      while (!isStopping) {
        long began = System.nanoTime();
        connections.attempt(this::serveOnce);
        Duration healthy = Duration.ofNanos(isConnected ? System.nanoTime() - began : 0);
        isConnected = false;
        pause(retries.next(healthy));
      }
    } catch (InterruptedException _) {
      LOG.atDebug().addKeyValue("entry", label).log("a RabbitMQ rule did not stop in time");
    } finally {
      finish();
    }
  }

  private void serveOnce() throws InterruptedException {
    try {
      serve();
    } catch (AmqpException e) {
      String reason = reasonOf(e);
      if (!isStopping && !reason.equals(contact.problem())) {
        LOG.atWarn()
            .addKeyValue("rule", rule.subject().name())
            .addKeyValue("entry", label)
            .addKeyValue("error", reason)
            .log("a RabbitMQ rule is disconnected");
      }
      contact.failed(reason);
    } catch (RuntimeException bug) {
      LOG.atError()
          .addKeyValue("rule", rule.subject().name())
          .setCause(bug)
          .log("a RabbitMQ rule has failed");
      contact.failed(RuleCounts.shorten("internal error: " + bug));
    }
  }
}
