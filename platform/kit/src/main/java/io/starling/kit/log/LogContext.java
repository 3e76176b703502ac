package io.starling.kit.log;

import io.starling.router.port.RemoteNode;
import io.starling.wamp.text.FailureText;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/** What the parts of one {@link ReplicatedLog} share. */
record LogContext(
    ReplicatedLog.Name name,
    LogHost host,
    LocalLogs local,
    ReplicaWriter replicas,
    LogNetwork network) {

  LogScheduler scheduler() {
    return host.scheduler();
  }

  LogPolicy policy() {
    return local.policy();
  }

  /** Returns what the policy asks of other nodes. Outside a cluster, only a strict one asks. */
  Quorum quorum() {
    Quorum quorum = policy().quorum();
    return network.isClustered() || quorum.isRequired() ? quorum : Quorum.NONE;
  }

  /**
   * Sends an encoded {@link ReplicationBatch}, unless its sequence was deleted since it was read.
   */
  void send(RemoteNode to, byte[] batch, LongConsumer answer) {
    long generation = local.generation(); // First, so that old entries never get a new generation.
    if (local.hasOpen(ReplicationBatch.sequenceOf(batch))) {
      network.send(to, generation, batch, answer);
    } else {
      answer.accept(LogNetwork.REFUSED);
    }
  }

  /**
   * Logs a failure that a disk or a node can cause in all logs at once. Work that arrives after a
   * stop or a deletion has closed the log must fail, so that is not logged.
   */
  void report(Logger logger, Level level, Throwable cause, String message) {
    if (local.isClosed()) {
      return;
    }
    named(logger.atLevel(host.lines().levelFor(message, level)))
        .addKeyValue("error", FailureText.of(cause))
        .log(message);
  }

  /** Logs the end of such a failure. */
  void reportRecovery(Logger logger, String message) {
    named(logger.atLevel(host.lines().levelFor(message, Level.INFO))).log(message);
  }

  /** Adds the name of the log to a message for operators. */
  LoggingEventBuilder named(LoggingEventBuilder message) {
    return message.addKeyValue(name.kind(), name.name());
  }
}
