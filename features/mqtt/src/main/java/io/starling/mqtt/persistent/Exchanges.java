package io.starling.mqtt.persistent;

import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.VersionVector;
import io.starling.wamp.text.FailureText;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the packets of persistent sessions to their exchanges, and runs these once per turn. */
public final class Exchanges {

  private static final Logger LOG = LoggerFactory.getLogger(Exchanges.class);

  private record Mark(VersionVector position, Runnable then) {}

  private final Replica replica;
  private final Consumer<Attachment> failed;
  private final List<Runnable> saving = new ArrayList<>();
  private final Map<Attachment, Queue<Mark>> marks = new HashMap<>();
  private final Set<Attachment> blocked = new LinkedHashSet<>();
  private Set<Attachment> due = new LinkedHashSet<>();

  Exchanges(Replica replica, Consumer<Attachment> failed) {
    this.replica = replica;
    this.failed = failed;
  }

  /** Starts delivery, once the connection has restored the session's subscriptions. */
  public void start(Attachment attachment) {
    change(attachment, Exchange::start);
  }

  /** Handles PUBACK, PUBCOMP, or a PUBREC with an error. */
  public void completed(Attachment attachment, int packetId) {
    change(attachment, exchange -> exchange.completed(packetId));
  }

  /** Handles PUBREC. */
  public void received(Attachment attachment, int packetId) {
    change(attachment, exchange -> exchange.received(packetId));
  }

  /** Gives up a message that the connection cannot send. */
  public void skip(Attachment attachment, int packetId) {
    change(attachment, exchange -> exchange.skip(packetId));
  }

  /** Records a QoS 2 message from the client, and runs {@code then} when PUBREC can be sent. */
  public void accept(Attachment attachment, int packetId, MqttMessage message, Runnable then) {
    Exchange exchange = attachment.exchange;
    if (exchange != null) {
      if (!exchange.hasReceived(packetId)) {
        exchange.changeInbox().add(packetId, message, attachment.stamp);
      }
      afterSave(attachment, then);
    }
  }

  /** Handles PUBREL, and runs {@code then} when PUBCOMP can be sent. */
  public void release(Attachment attachment, int packetId, Runnable then) {
    if (attachment.exchange != null) {
      attachment.exchange.changeInbox().release(packetId);
      afterSave(attachment, then);
    }
  }

  /**
   * Runs {@code then} once the connection has been given all messages that any responsive node has
   * queued for it so far.
   */
  public void afterQueued(Attachment attachment, Runnable then) {
    replica.barrier(_ -> afterQueuedHere(attachment, then));
  }

  private void afterQueuedHere(Attachment attachment, Runnable then) {
    if (attachment.exchange != null) {
      Mark mark = new Mark(replica.table().mailbox(attachment.id).end(), then);
      marks.computeIfAbsent(attachment, _ -> new ArrayDeque<>(1)).add(mark);
      wake(attachment);
    }
  }

  /** The connection is gone. */
  void closed(Attachment attachment) {
    marks.remove(attachment);
  }

  private void afterSave(Attachment attachment, Runnable then) {
    wake(attachment);
    saving.add(() -> whenCommitted(attachment, then));
  }

  private void change(Attachment attachment, Consumer<Exchange> change) {
    Exchange exchange = attachment.exchange;
    if (exchange != null) {
      wake(attachment);
      attempt(attachment, () -> change.accept(exchange));
    }
  }

  /** Schedules a session's exchange for the end of the turn. */
  void wake(Attachment attachment) {
    if (attachment.exchange != null) {
      due.add(attachment);
    }
  }

  /** Retries the exchanges that wait for missing nodes. Called every second. */
  void tick() {
    blocked.forEach(this::wake);
    blocked.clear();
  }

  /** Runs the exchanges that are due. Their changes join the batch of this turn. */
  void run() {
    Set<Attachment> running = due;
    due = new LinkedHashSet<>();
    for (Attachment attachment : running) {
      Exchange exchange = attachment.exchange;
      if (exchange != null) {
        attempt(attachment, () -> run(attachment, exchange));
      }
    }
    saving.forEach(Runnable::run);
    saving.clear();
  }

  private void run(Attachment attachment, Exchange exchange) {
    Exchange.Wait wait = replica.peers().isCaughtUp() ? exchange.fill() : Exchange.Wait.OTHER_NODES;
    exchange.save();
    Exchange.Output output = exchange.takeOutput();
    if (output != null) {
      DeliveryMemory.Lease lease = output.lease();
      Runnable written = lease == null ? null : lease::release;
      whenCommitted(attachment, () -> attachment.client.send(output.packets(), written));
    }
    Queue<Mark> open = marks.isEmpty() ? null : marks.get(attachment);
    while (open != null && !open.isEmpty() && exchange.hasPassed(open.element().position())) {
      whenCommitted(attachment, open.remove().then());
    }
    if (open != null && open.isEmpty()) {
      marks.remove(attachment);
    }
    if (wait == Exchange.Wait.COMMIT) {
      whenCommitted(attachment, () -> wake(attachment));
    } else if (wait == Exchange.Wait.OTHER_NODES) {
      wake(attachment);
    } else if (wait == Exchange.Wait.MISSING_NODES) {
      blocked.add(attachment);
    }
  }

  private void attempt(Attachment attachment, Runnable work) {
    try {
      work.run();
    } catch (UncheckedIOException unreadable) {
      LOG.atWarn()
          .addKeyValue("error", FailureText.of(unreadable))
          .log("an MQTT queue is unreadable");
      failed.accept(attachment);
    }
  }

  /** Closes the connection if the changes so far cannot be committed. */
  void whenCommitted(Attachment attachment, Runnable then) {
    replica.whenCommitted(
        isCommitted -> {
          if (attachment.isClosed()) {
            return;
          }
          if (isCommitted) {
            then.run();
          } else {
            failed.accept(attachment);
          }
        });
  }
}
