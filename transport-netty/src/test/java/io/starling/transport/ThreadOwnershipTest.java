package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.starling.router.Router;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.port.Limits;
import io.starling.router.port.Origin;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RemoteRoutes;
import io.starling.testing.ThreadCheck;
import io.starling.transport.link.LinkSettings;
import io.starling.transport.link.NettyLoop;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.PeerRoles;
import io.starling.wamp.message.Role;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.Extension;

/** Shows that a foreign thread fails a test when it uses a loop's timers, outputs or sessions. */
class ThreadOwnershipTest {

  private static final Uri REALM = Uri.of("realm1");
  private static final Origin ORIGIN =
      new Origin("test", "local", null, Set.of(), true, null, Map.of());
  private static final Hello HELLO =
      new Hello(
          REALM, HelloDetails.anonymous(new PeerRoles.Builder().add(Role.SUBSCRIBER).build()));

  private final EventLoop eventLoop = new DefaultEventLoop();
  private NettyLoop loop;
  private LocalClient client;

  @BeforeEach
  void join() throws Exception {
    Ports ports = Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(REALM))));
    Router router =
        new Router(Limits.DEFAULT, ports, Router.Randomness.ofSeed(1), 1, System.nanoTime());
    var settings = new LinkSettings(ByteBufAllocator.DEFAULT, Limits.DEFAULT.outboundSoft());
    loop = new NettyLoop(eventLoop, router.loop(0), settings);
    loop.start();
    var welcome = new CompletableFuture<Message>();
    client = LocalClient.connect(loop, ORIGIN, new FirstMessage(welcome));
    client.execute(() -> client.send(HELLO));
    welcome.get(1, TimeUnit.MINUTES);
  }

  @AfterEach
  void stop() {
    loop.stop();
    eventLoop.shutdownGracefully(0, 1, TimeUnit.MINUTES).syncUninterruptibly();
  }

  @Test
  void timers() {
    Timer timer =
        new Timer() {
          @Override
          public void expired(long nowNanos) {}
        };
    assertReported("TimerWheel.schedule", () -> loop.timers().schedule(timer, 0));
    assertReported("TimerWheel.cancel", () -> loop.timers().cancel(timer));
    assertReported("TimerWheel.advance", () -> loop.timers().advance(0));
  }

  @Test
  void outputs() {
    var random = new Random(1);
    var core = new Loop(0, Limits.DEFAULT, RemoteRoutes.NONE, random, random, 0);
    core.setThreadCheck(loop::checkThread);
    assertReported("Outputs.append", () -> core.outputs().pauseReading(null));
    assertReported("Loop.post", () -> core.post(core, () -> {}, 0));
    assertReported("NettyLoop.markDirty", () -> loop.markDirty(null));
  }

  @Test
  void sessions() {
    assertReported("RouterLoop.handOver", () -> loop.core().handOver(1, 0));
    assertReported("LocalClient.send", () -> client.send(HELLO));
    assertReported("SessionHandle.reserve", () -> client.handle().reserve(1));
  }

  @Test
  void everyTestLooksForViolations() {
    assertThat(ServiceLoader.load(Extension.class)).hasAtLeastOneElementOfType(ThreadCheck.class);
  }

  /** Runs the action in a future, which swallows its error. */
  private static void assertReported(String method, Runnable action) {
    assertThat(CompletableFuture.runAsync(action, Runnable::run)).isCompletedExceptionally();
    assertThatThrownBy(ThreadCheck::verify)
        .hasMessageContainingAll(Thread.currentThread().getName(), method);
  }

  private record FirstMessage(CompletableFuture<Message> first) implements LocalClient.Receiver {
    @Override
    public void received(Message message) {
      first.complete(message);
    }

    @Override
    public void closed() {}
  }
}
