package io.starling.kit.log;

import io.starling.router.port.NodeMessage;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.WhenFull;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** A link to a healthy node. Like a real one, it equals only itself. */
public class StubPeer implements RemoteNode {

  private final int tag;
  private final UUID process;
  private final String zone;
  private final String localZone;
  private final long roundTripMillis;

  public StubPeer(int tag) {
    this(tag, new UUID(0, tag), "", "", 0);
  }

  public StubPeer(int tag, UUID process, String zone, String localZone, long roundTripMillis) {
    this.roundTripMillis = roundTripMillis;
    this.zone = zone;
    this.localZone = localZone;
    this.tag = tag;
    this.process = process;
  }

  @Override
  public String name() {
    return "node" + tag;
  }

  @Override
  public String zone() {
    return zone;
  }

  @Override
  public boolean isInSameZone() {
    return !zone.isEmpty() && zone.equals(localZone);
  }

  @Override
  public long minRoundTripNanos() {
    return TimeUnit.MILLISECONDS.toNanos(roundTripMillis);
  }

  @Override
  public int tag() {
    return tag;
  }

  @Override
  public UUID process() {
    return process;
  }

  @Override
  public boolean isReachable() {
    return true;
  }

  @Override
  public boolean takesCalls() {
    return true;
  }

  @Override
  public boolean keepsUp() {
    return true;
  }

  @Override
  public boolean send(int loop, NodeMessage message, WhenFull whenFull) {
    throw new AssertionError("a log sends only through its LogNetwork");
  }
}
