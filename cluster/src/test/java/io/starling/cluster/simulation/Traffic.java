package io.starling.cluster.simulation;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.cluster.relay.Parcel;
import io.starling.cluster.wire.ControlCodec;
import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.ControlMessage.Forwarded;
import io.starling.cluster.wire.Octets;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Counts the messages that simulated nodes send, and their size on the wire. */
public final class Traffic {

  /** The headers of one TLS record (22), and of a TCP segment and its acknowledgement (52 each). */
  private static final int OVERHEAD = 126;

  private static final int HANDSHAKE = 5000;

  /** The bytes of a node id in a batch, and of each reference to it. */
  private static final int NODE_ID = 18;

  private static final int NODE_REFERENCE = 2;
  private static final int ENVELOPE = envelope();
  private static final int EMPTY_BATCH = sizeOf(new Forwarded(List.of()));

  /** The last batch that named each node. A set per batch would slow large simulations. */
  private final Map<UUID, long[]> lastBatches = new HashMap<>();

  private long batches;
  private long reopened;
  private long messages;
  private long bytes;

  /** Returns the size of a message on the wire, if it travels in a packet of its own. */
  public static int sizeOf(ControlMessage message) {
    ByteBuf frame = Unpooled.buffer();
    ControlCodec.write(message, frame);
    return frame.readableBytes() + OVERHEAD;
  }

  /** Returns the size of a batch of parcels, in which each content and node id appears once. */
  int sizeOf(List<Parcel<LinkEnd.Sent>> parcels) {
    Set<Object> contents = Collections.newSetFromMap(new IdentityHashMap<>(parcels.size()));
    long batch = ++batches;
    int size = EMPTY_BATCH;
    for (Parcel<LinkEnd.Sent> parcel : parcels) {
      LinkEnd.Sent content = parcel.content();
      size += ENVELOPE + NODE_REFERENCE * parcel.path().size();
      for (UUID node : parcel.path()) {
        long[] last = lastBatches.computeIfAbsent(node, _ -> new long[1]);
        size += last[0] == batch ? 0 : NODE_ID;
        last[0] = batch;
      }
      if (content != null && contents.add(content.message())) {
        size += Math.max(0, content.size() - OVERHEAD);
      }
    }
    return size;
  }

  /** Returns the bytes of a parcel without its path and content. */
  private static int envelope() {
    Parcel<Octets> parcel = new Parcel<>(Parcel.Kind.MESSAGE, -1, List.of(), 200, 200, Octets.NONE);
    return sizeOf(new Forwarded(List.of(parcel, parcel))) - sizeOf(new Forwarded(List.of(parcel)));
  }

  void reopened() {
    reopened++;
  }

  /** Counts a TLS handshake, with the packets that open and close its connection. */
  void addHandshake() {
    bytes += HANDSHAKE;
  }

  /** Returns how often a link has reopened its connections. */
  public long reopenings() {
    return reopened;
  }

  void add(int size) {
    messages++;
    bytes += size;
  }

  public long messages() {
    return messages;
  }

  public long bytes() {
    return bytes;
  }

  public void reset() {
    reopened = 0;
    messages = 0;
    bytes = 0;
  }
}
