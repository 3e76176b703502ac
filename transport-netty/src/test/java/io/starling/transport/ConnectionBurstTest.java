package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Limits;
import io.starling.router.port.Services;
import io.starling.transport.link.NettyLoop;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Many clients connect at once to a node whose only loop always has other deferred work. */
class ConnectionBurstTest {

  private static final int CLIENTS = 100;

  /** Netty accepts this many connections at a time. */
  private static final int BATCH = 16;

  private final TestNode node =
      TestNode.start(Limits.DEFAULT, TransportSettings.DEFAULT, Services.NONE, 1);
  private final NettyLoop loop = node.transport.loops().getFirst();
  private final List<TestClient> clients = new ArrayList<>();
  private long acceptedBefore;
  private volatile long mostAcceptedInARow;

  @AfterEach
  void stop() {
    clients.forEach(TestClient::close);
    node.close();
  }

  /** Waits in the queue again and again, until all clients are connected. */
  private void otherWork() {
    long accepted = node.transport.connections();
    mostAcceptedInARow = Math.max(mostAcceptedInARow, accepted - acceptedBefore);
    acceptedBefore = accepted;
    if (accepted < CLIENTS && !loop.isLeaving()) {
      loop.deferred().add(this::otherWork);
    }
  }

  private List<TestClient> connectAll(SocketAddress address) throws IOException {
    loop.eventLoop().execute(this::otherWork);
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(TestClient.plain(address, false, SerializerFormat.JSON));
    }
    return clients;
  }

  @Test
  void allAreServedAndOnlyOneBatchWaitsInTheQueue() throws Exception {
    SocketAddress address =
        node.open(Listener.rawTcp("raw", (InetSocketAddress) TestNode.ANY_PORT));

    for (TestClient client : node.whilePaused(() -> connectAll(address))) {
      client.shakeHands(15).join();
    }

    assertThat(mostAcceptedInARow).isBetween(1L, (long) BATCH);
  }
}
