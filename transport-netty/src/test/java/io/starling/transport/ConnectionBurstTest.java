package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.Limits;
import io.starling.router.port.Services;
import io.starling.testing.FullTier;
import io.starling.transport.link.NettyLoop;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Many clients connect to or leave a node with one loop, which has other deferred work. */
@FullTier
class ConnectionBurstTest {

  private static final int CLIENTS = 100;

  /** Netty accepts this many connections at a time. */
  private static final int BATCH = 16;

  private final TestNode node =
      TestNode.start(Limits.DEFAULT, TransportSettings.DEFAULT, Services.NONE, 1);
  private final NettyLoop loop = node.transport.loops().getFirst();
  private final SocketAddress address =
      node.open(Listener.rawTcp("raw", (InetSocketAddress) TestNode.ANY_PORT));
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

  private List<TestClient> connectAll() throws IOException {
    loop.eventLoop().execute(this::otherWork);
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(TestClient.plain(address, false, SerializerFormat.JSON));
    }
    return clients;
  }

  @Test
  void allAreServedAndOnlyOneBatchWaitsInTheQueue() throws Exception {
    for (TestClient client : node.whilePaused(this::connectAll)) {
      client.shakeHands(15).join();
    }

    assertThat(mostAcceptedInARow).isBetween(1L, (long) BATCH);
  }

  @Test
  void disconnectsWaitForTheirTurn() throws Exception {
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(TestClient.raw(address, SerializerFormat.JSON).join());
    }
    CompletableFuture<Long> openAfterNextPoll = new CompletableFuture<>();

    Runnable count = () -> openAfterNextPoll.complete((long) node.transport.connections());
    Runnable leaveAtOnce =
        () -> {
          clients.forEach(TestClient::close);
          loop.deferred().add(count);
        };
    loop.eventLoop().submit(leaveAtOnce).sync();

    assertThat(openAfterNextPoll.get(1, TimeUnit.MINUTES)).isEqualTo(CLIENTS);
    await().until(() -> node.transport.connections() == 0);
  }
}
