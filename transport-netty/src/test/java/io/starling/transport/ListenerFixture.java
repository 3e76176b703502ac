package io.starling.transport;

import io.starling.router.port.Limits;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.junit.jupiter.api.AfterEach;

/** Starts a node for each test, on which the test opens listeners with real sockets. */
abstract class ListenerFixture {

  static final InetSocketAddress ANY = (InetSocketAddress) TestNode.ANY_PORT;

  TestNode node = TestNode.start();

  @AfterEach
  void stop() {
    node.close();
  }

  void restart(Limits limits, TransportSettings settings) {
    node.close();
    node = TestNode.start(limits, settings);
  }

  SocketAddress http() {
    return node.open(Listener.http("http", ANY));
  }

  static TestClient client(SocketAddress address) throws IOException {
    return TestClient.plain(address, true, SerializerFormat.JSON);
  }

  static String status(String head) {
    return head.substring(9, 12);
  }
}
