package io.starling.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.uring.IoUring;
import io.starling.testing.FullTier;
import io.starling.transport.link.DeferredWork;
import io.starling.transport.link.InputEnd;
import io.starling.transport.metrics.TransportCounters;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** A new connection during a burst, on real sockets: each backend reports their end differently. */
@FullTier
class FirstReadTest {

  private final Queue<Runnable> turns = new ConcurrentLinkedQueue<>();
  private final DeferredWork deferred = new DeferredWork(turns::add, () -> 0);
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Channel> accepted = new CompletableFuture<>();
  private final AtomicInteger reads = new AtomicInteger();
  @TempDir private Path folder;
  private EventLoopGroup group;
  private SocketChannel client;
  private Channel server;

  private void connectDuringABurst(IoBackend backend, boolean isUnix) throws Exception {
    assumeThat(backend != IoBackend.EPOLL || Epoll.isAvailable()).isTrue();
    assumeThat(backend != IoBackend.IO_URING || IoUring.isAvailable())
        .as("io_uring is not available")
        .isTrue();
    deferred.add(() -> {});
    group = new MultiThreadIoEventLoopGroup(1, backend.handlers());
    SocketAddress address =
        isUnix
            ? UnixDomainSocketAddress.of(folder.resolve("s"))
            : new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    Channel listening = listen(backend, address);
    client = SocketChannel.open(isUnix ? address : listening.localAddress());
    server = accepted.get(1, TimeUnit.MINUTES);
  }

  private Channel listen(IoBackend backend, SocketAddress address) throws InterruptedException {
    ChannelFactory<ServerChannel> sockets = () -> backend.serverChannel(address);
    return new ServerBootstrap()
        .group(group)
        .channelFactory(sockets)
        .childHandler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel channel) {
                channel
                    .pipeline()
                    .addLast(new FirstRead(channel, deferred, new TransportCounters()));
                InputEnd.watch(channel);
                channel.pipeline().addLast(new Recorder());
                channel.pipeline().addFirst(new ReadCounter());
                accepted.complete(channel);
              }
            })
        .bind(backend.bindable(address))
        .sync()
        .channel();
  }

  @AfterEach
  void stop() throws Exception {
    if (group != null) {
      client.close();
      group.shutdownGracefully(0, 1, TimeUnit.MINUTES).sync();
    }
  }

  private final class ReadCounter extends ChannelInboundHandlerAdapter {

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      context.fireChannelRead(message);
      reads.incrementAndGet();
    }
  }

  private final class Recorder extends SimpleChannelInboundHandler<ByteBuf> {

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf in) {
      events.add(in.toString(US_ASCII));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      // A reset is followed by the end.
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      events.add("end");
    }
  }

  private void send(String text) throws IOException {
    client.write(ByteBuffer.wrap(text.getBytes(US_ASCII)));
  }

  private void sendAndAwaitDeferral() throws IOException {
    send("hello");
    await().until(() -> reads.get() > 0);
    assertThat(events).isEmpty();
  }

  private void runTurn() throws InterruptedException {
    group.submit(turns.remove()).sync();
  }

  private void expect(String... expected) {
    await().until(() -> events.size() >= expected.length);
    assertThat(events).containsExactly(expected);
  }

  abstract class OnEverySocket {
    @Parameter(0)
    IoBackend backend;

    @Parameter(1)
    boolean isUnix;

    @BeforeEach
    void connect() throws Exception {
      connectDuringABurst(backend, isUnix);
    }

    @Test
    void nothingWaitsWithoutABurst() throws Exception {
      runTurn();
      send("hello");
      expect("hello");
    }

    @Test
    void aClientThatDisconnectsAtOnceLosesNothing() throws Exception {
      send("hello");
      client.close();
      expect("hello", "end");
    }
  }

  @Nested
  @ParameterizedClass(name = "{0}, Unix socket: {1}")
  @CsvSource("NIO,true")
  class WithoutHalfClosure extends OnEverySocket {
    @Test
    void theFirstBytesDoNotWait() throws Exception {
      send("hello");
      expect("hello");
    }
  }

  @Nested
  @ParameterizedClass(name = "{0}, Unix socket: {1}")
  @CsvSource({"NIO,false", "EPOLL,false", "EPOLL,true", "IO_URING,false"})
  class WithHalfClosure extends OnEverySocket {
    @Test
    void theFirstBytesWaitForTheirTurnAndLaterOnesDoNot() throws Exception {
      sendAndAwaitDeferral();
      runTurn();
      expect("hello");

      deferred.add(() -> {});
      send("more");
      client.close();
      expect("hello", "more", "end");
    }

    @Test
    void manyBytesDoNotWaitAndKeepTheirOrder() throws Exception {
      String more = "x".repeat(FirstRead.WAITING_BYTES_MAX);
      sendAndAwaitDeferral();
      send(more);
      await().until(() -> String.join("", events).equals("hello" + more));
    }

    @Test
    void aFewMoreBytesWaitWithTheFirst() throws Exception {
      sendAndAwaitDeferral();
      send("more");
      client.close();
      expect("hello", "more", "end");
    }

    @Test
    void aClientThatDisconnectsLosesNothing() throws Exception {
      sendAndAwaitDeferral();
      client.close();
      expect("hello", "end");
    }

    @Test
    void aClientThatResetsItsConnectionLosesNothing() throws Exception {
      sendAndAwaitDeferral();
      client.setOption(StandardSocketOptions.SO_LINGER, 0).close();
      expect("hello", "end");
    }

    @Test
    void aConnectionThatTheNodeClosesCausesNoWork() throws Exception {
      sendAndAwaitDeferral();
      server.close().sync();
      expect("end");
      runTurn();
      expect("end");
    }
  }
}
