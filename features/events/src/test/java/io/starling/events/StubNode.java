package io.starling.events;

import io.starling.router.port.NodeMessage;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.WhenFull;
import java.util.UUID;

/** A healthy remote node for tests that deliver replicas without any lanes. */
class StubNode implements RemoteNode {

  private final int tag;

  StubNode(int tag) {
    this.tag = tag;
  }

  @Override
  public String name() {
    return "node" + tag;
  }

  @Override
  public int tag() {
    return tag;
  }

  @Override
  public UUID process() {
    return new UUID(0, tag);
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
    throw new AssertionError("replicas do not use lanes directly");
  }
}
