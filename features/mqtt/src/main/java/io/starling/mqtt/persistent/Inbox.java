package io.starling.mqtt.persistent;

import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Receipt;
import io.starling.mqtt.persistent.state.Receipts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The QoS 2 messages that a connected client has published and not released. */
final class Inbox {

  private static final int REPEATS_MAX = 256;

  private final Replica replica;
  private final Map<Integer, Receipt> unreleased = new LinkedHashMap<>();
  private final List<Receipt> repeats;
  private long count;

  Inbox(Replica replica, Receipts stored) {
    this.replica = replica;
    count = stored.count();
    repeats = new ArrayList<>(stored.repeats());
    stored.unreleased().forEach(receipt -> unreleased.put(receipt.packetId(), receipt));
  }

  /** Returns whether a message arrived on the connection with an epoch, and is not released. */
  boolean has(int packetId, long epoch) {
    Receipt receipt = unreleased.get(packetId);
    return receipt != null && receipt.epoch() == epoch;
  }

  /** Returns the unreleased receipt that an earlier connection has left for a message, or null. */
  @Nullable Receipt inherited(int packetId, MqttMessage message, long epoch) {
    Receipt receipt = unreleased.get(packetId);
    return receipt != null
            && receipt.epoch() < epoch
            && receipt.checksum() == Receipt.checksum(message)
        ? receipt
        : null;
  }

  /** Adds the receipt of a message that is queued with the next change, if at all. */
  Receipt add(int packetId, MqttMessage message, long epoch) {
    return put(++count, packetId, Receipt.checksum(message), epoch);
  }

  /** Replaces an inherited receipt with the repetition's receipt, which keeps the number. */
  Receipt renew(Receipt inherited, long epoch) {
    return put(inherited.number(), inherited.packetId(), inherited.checksum(), epoch);
  }

  private Receipt put(long number, int packetId, int checksum, long epoch) {
    long origin = replica.environment().origin();
    long sequence = replica.table().seen().get(origin) + 1;
    Receipt receipt = new Receipt(number, packetId, checksum, epoch, origin, sequence);
    unreleased.put(packetId, receipt);
    return receipt;
  }

  /** Records that a missing node can have a first copy of a message. */
  void repeated(Receipt receipt) {
    if (repeats.size() == REPEATS_MAX) {
      repeats.removeFirst();
    }
    repeats.add(receipt);
  }

  void release(int packetId) {
    unreleased.remove(packetId);
  }

  Receipts toReceipts() {
    return count == 0
        ? Receipts.NONE
        : new Receipts(count, List.copyOf(unreleased.values()), List.of(), repeats);
  }
}
