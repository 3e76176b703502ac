package io.starling.mqtt.persistent.state;

import java.util.List;
import java.util.stream.Stream;

/**
 * The QoS 2 state of the messages from one client.
 *
 * <p>A node can fail with a message that no other node has. The client repeats the message on
 * another node, and the first copy appears when the failed node returns. Strays and repeats ensure
 * that only one of the two copies is delivered.
 *
 * @param count the number of the latest receipt
 * @param unreleased the messages that wait for PUBREL
 * @param strays first copies that appeared before the client has repeated them
 * @param repeats messages that the client repeated while a node was missing
 */
public record Receipts(
    long count, List<Receipt> unreleased, List<Receipt> strays, List<Receipt> repeats) {

  /** The state of a client that has published nothing at QoS 2. */
  public static final Receipts NONE = new Receipts(0, List.of(), List.of(), List.of());

  /** Makes the record compact. */
  public Receipts {
    unreleased = List.copyOf(unreleased);
    strays = List.copyOf(strays);
    repeats = List.copyOf(repeats);
  }

  /** Returns whether a first copy of a message is already queued. */
  public boolean hasStray(Receipt receipt, VersionVector seen) {
    return strays.stream()
        .anyMatch(stray -> stray.isSameMessage(receipt) && stray.isCoveredBy(seen));
  }

  /** Returns whether a later copy replaces a message. */
  public boolean isReplaced(Receipt receipt) {
    return repeats.stream()
        .anyMatch(repeat -> repeat.isSameMessage(receipt) && repeat.epoch() > receipt.epoch());
  }

  /** Adds the receipts of an older state that this state has not counted. */
  Receipts withStraysOf(Receipts older) {
    List<Receipt> all =
        Stream.of(strays, older.strays, older.unreleased)
            .flatMap(List::stream)
            .filter(receipt -> receipt.number() > count)
            .distinct()
            .toList();
    return all.equals(strays) ? this : new Receipts(count, unreleased, all, repeats);
  }
}
