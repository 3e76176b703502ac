package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.REALM;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.starling.client.CallRequest;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;

/** Tests that cause alarms on simulated machines, and then follow the alarms' advice. */
abstract class AlarmScenarios {
  /** Longer than the pause between two checks of the stored data. */
  private static final Duration QUIET = Duration.ofSeconds(20);

  @TempDir Path folder;

  Fleet fleet;
  StoredItems items;

  /** Starts a cluster whose nodes have the same settings, and returns the last node. */
  Host start(int nodes, String... settings) throws Exception {
    fleet = new Fleet(folder, 0, new Random());
    for (int i = 0; i < nodes; i++) {
      fleet.awaitReady(fleet.start(Host.member(folder, i, 0).configure(settings)));
    }
    return fleet.hosts.getLast();
  }

  /** Writes every kind of data at every node. */
  void store() throws Exception {
    items = new StoredItems(fleet.cluster, EnumSet.allOf(ItemKind.class));
    for (Host host : fleet.hosts) {
      items.writeAt(host);
    }
    startWorker();
  }

  /** Keeps the stored tasks from raising an alarm of their own. */
  void startWorker() {
    join(fleet.hosts.getFirst()).register(ItemKind.JOB, _ -> "done").join();
  }

  void createRealm() throws InterruptedException {
    fleet.cluster.change("realm.create", Deployment.realm(Application.USER));
    change("grant.create", Deployment.grant(Application.USER, "wamp.call"));
  }

  /** Calls an administrative procedure for the realm, without force. */
  void change(String procedure, Object argument) throws InterruptedException {
    fleet.cluster.call(
        fleet.hosts.getFirst(), CallRequest.to("starling." + procedure).withArgs(REALM, argument));
    Thread.sleep(Cluster.REPLICATION);
  }

  WampClient join(Host host) {
    return fleet.cluster.join(host, REALM, Application.USER, new SessionListener() {});
  }

  /** Restarts a node, with these settings instead of its earlier ones. */
  void restart(Host host, String... settings) throws Exception {
    host.stop();
    host.configure(settings).start();
  }

  /** Returns the raw response to an HTTP request. The JDK's client needs real time. */
  static String get(int port, String path) throws InterruptedException {
    return request(port, "GET " + path, "");
  }

  /** Like {@link #get}, with a method before the path, and headers that each end with CRLF. */
  static String request(int port, String target, String headers) throws InterruptedException {
    StringBuilder response = new StringBuilder();
    Channel channel =
        new Bootstrap()
            .group(
                new MultiThreadIoEventLoopGroup(
                    1, Thread.ofVirtual().factory(), NioIoHandler.newFactory()))
            .channel(NioSocketChannel.class)
            .handler(
                new SimpleChannelInboundHandler<ByteBuf>(ByteBuf.class) {
                  @Override
                  protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
                    response.append(bytes.toString(UTF_8));
                  }
                })
            .connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
            .sync()
            .channel();
    String request =
        target + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n" + headers + "\r\n";
    channel.writeAndFlush(Unpooled.copiedBuffer(request, UTF_8));
    channel.closeFuture().sync();
    return response.toString();
  }

  void awaitAlarms(String... names) throws InterruptedException {
    for (String name : names) {
      fleet.awaitAlarm(name + " .*");
    }
  }

  /** Asserts that one alarm explains all others. */
  void assertOnlyCause(String name) {
    assertThat(fleet.cluster.listOnAllNodes("alarm.list"))
        .isNotEmpty()
        .allMatch(alarm -> name.equals(alarm.get("name")) || name.equals(alarm.get("caused_by")));
  }

  /** Waits until all alarms have ended, and asserts that none returns. */
  void awaitHealth() throws InterruptedException {
    Thread.sleep(QUIET); // A node that has just started has not raised its alarms yet.
    fleet.awaitNoAlarm(".*");
    Thread.sleep(QUIET);
    assertThat(fleet.alarms()).isEmpty();
  }

  void awaitHealthWithAllData() throws Exception {
    awaitHealth();
    assertThat(items.missing(fleet.hosts.getFirst())).isEmpty();
  }
}
