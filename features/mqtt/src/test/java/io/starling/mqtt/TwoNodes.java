package io.starling.mqtt;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.mqtt.session.MqttSettings;
import io.starling.router.port.Limits;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Route;
import io.starling.router.port.WhenFull;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Yield;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Two brokers and the link between them, which carries nothing until {@link #settle}. */
final class TwoNodes implements AutoCloseable {

  private final Queue<Runnable> inTransit = new ArrayDeque<>();
  private final Node a = new Node(1);
  private final Node b = new Node(2);
  private boolean isCrowded;

  TwoNodes() {
    link();
  }

  TestBroker a() {
    return a.broker;
  }

  TestBroker b() {
    return b.broker;
  }

  void link() {
    Peer toB = new Peer(a, b);
    Peer toA = new Peer(b, a);
    a.peer = toB;
    b.peer = toA;
    for (Peer peer : List.of(toA, toB)) {
      peer.from.routes.forEach(route -> peer.sendRoute(route, true));
      peer.from.broker.router().nodes().linked(peer, _ -> {});
    }
    settle();
  }

  /** Ends the link, and loses what is in transit. */
  void cut() {
    inTransit.clear();
    for (Node node : List.of(a, b)) {
      Peer peer = node.peer;
      node.peer = null;
      if (peer != null) {
        node.broker.router().nodes().lost(peer);
      }
    }
    settle();
  }

  /** Makes the link refuse the messages that may be shed. */
  void crowd() {
    isCrowded = true;
  }

  void settle() {
    while (true) {
      a.broker.settle();
      b.broker.settle();
      if (inTransit.isEmpty()) {
        return;
      }
      inTransit.remove().run();
    }
  }

  @Override
  public void close() {
    cut();
    a.broker.close();
    b.broker.close();
  }

  /** Lets each node keep working when the link is cut. */
  private static MqttSettings availableAlone() {
    return TestSettings.withSessions(Map.of("minReplicas", 1));
  }

  private static NodeMessage encoded(NodeMessage message) {
    return switch (message) {
      case Asked it -> new Asked(it.question(), it.realm(), it.procedure(), encoded(it.payload()));
      case Replied it -> new Replied(it.question(), it.error(), encoded(it.payload()));
      default -> message;
    };
  }

  private static Payload encoded(Payload payload) {
    Serializer cbor = new Serializers().of(SerializerFormat.CBOR);
    ByteBuf bytes = Unpooled.buffer();
    cbor.write(new Yield(1, YieldOptions.DEFAULT, payload), bytes);
    return cbor.read(bytes).payload().onHeap();
  }

  private final class Node implements RemoteRoutes {
    final int tag;
    final List<Route> routes = new ArrayList<>();
    final TestBroker broker;
    Uri clusterName = TestBroker.REALM;
    @Nullable Peer peer;

    Node(int tag) {
      this.tag = tag;
      this.broker = new TestBroker(Limits.DEFAULT, availableAlone(), this);
    }

    @Override
    public int tag() {
      return tag;
    }

    @Override
    public byte[] key() {
      return new byte[0];
    }

    @Override
    public void changed(Uri realm, Route route, boolean there) {
      routes.removeIf(known -> known.match() == route.match() && known.uri().equals(route.uri()));
      if (there) {
        routes.add(route);
      }
      if (peer != null) {
        peer.sendRoute(route, there);
      }
    }

    @Override
    public void whenInstalled(Runnable then) {
      inTransit.add(then);
    }

    @Override
    public void opened(Uri realm) {
      clusterName = realm;
    }

    @Override
    public void closed(Uri realm) {}

    @Override
    public List<RemoteNode> nodes() {
      return peer == null ? List.of() : List.of(peer);
    }
  }

  /** The node {@code to}, as the node {@code from} sees it. */
  private final class Peer implements RemoteNode {
    final Node from;
    final Node to;

    Peer(Node from, Node to) {
      this.from = from;
      this.to = to;
    }

    void sendRoute(Route route, boolean there) {
      List<Route> come = there ? List.of(route) : List.of();
      List<Route> gone = there ? List.of() : List.of(route);
      Uri realm = from.clusterName;
      inTransit.add(() -> to.broker.router().install(to.peer, realm, come, gone, to.broker.now()));
    }

    @Override
    public boolean send(int loop, NodeMessage message, WhenFull whenFull) {
      if (isCrowded && whenFull == WhenFull.SHED) {
        return false;
      }
      if (isReachable()) {
        NodeMessage copy = encoded(message);
        inTransit.add(() -> to.broker.router().loop(loop).receive(to.peer, copy, to.broker.now()));
      }
      return true;
    }

    @Override
    public String name() {
      return "node" + to.tag;
    }

    @Override
    public int tag() {
      return to.tag;
    }

    @Override
    public UUID process() {
      return new UUID(0, to.tag);
    }

    @Override
    public boolean isReachable() {
      return equals(from.peer);
    }

    @Override
    public boolean takesCalls() {
      return isReachable();
    }

    @Override
    public boolean keepsUp() {
      return true;
    }
  }
}
