package io.starling.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.util.concurrent.Future;
import io.starling.transport.link.DeferredWork;
import io.starling.transport.link.InputEnd;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.metrics.TransportCounter;
import io.starling.transport.metrics.TransportCounters;
import io.starling.wamp.text.FailureText;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts the connections of a listening socket and assigns them to the loops round-robin.
 *
 * <p>One thread accepts for all loops. A socket per loop with {@code SO_REUSEPORT} would spread
 * connections by address hash, so one loop could get all of a few connections. With round-robin,
 * the loops differ by at most one, and limits are counted in one place.
 *
 * <p>Threads: confined to the accepting event loop.
 */
final class Acceptor extends ChannelInboundHandlerAdapter {

  private static final Logger log = LoggerFactory.getLogger(Acceptor.class);

  /** How long accepting pauses after a failure, such as too many open files. */
  private static final long FAILURE_PAUSE_MILLIS = 200;

  private static final long HANDSHAKE_PAUSE_MILLIS = 10;

  private final List<NettyLoop> loops;
  private final ConnectionGate gate;
  private final TransportCounters counters;
  private final ConnectionInitializer entrance;
  private final @Nullable KeepAlive tcp;
  private int turn;

  /** The number of active pauses. Accepting resumes at 0. */
  private int pauses;

  /** The queue in which connections of the current batch wait, or null. */
  private @Nullable DeferredWork congested;

  /**
   * Creates the handler of a listening socket.
   *
   * @param tcp the TCP keep-alive settings, or null for a Unix socket
   */
  Acceptor(
      List<NettyLoop> loops,
      ConnectionGate gate,
      TransportCounters counters,
      ConnectionInitializer entrance,
      @Nullable KeepAlive tcp) {
    this.loops = loops;
    this.gate = gate;
    this.counters = counters;
    this.entrance = entrance;
    this.tcp = tcp;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    Channel child = (Channel) message;
    if (!gate.enter(entrance.purpose())) {
      counters.add(TransportCounter.CONNECTIONS_REFUSED_TOTAL);
      child.unsafe().closeForcibly();
      return;
    }
    counters.add(TransportCounter.CONNECTIONS_ACCEPTED);
    NettyLoop loop = loops.get(turn);
    turn = (turn + 1) % loops.size();
    if (loop.eventLoop().inEventLoop()) {
      acceptOrDefer(child, loop);
    } else {
      accept(child, loop);
    }
    long pause = gate.delayNanos(System.nanoTime());
    if (pause > 0) {
      counters.add(TransportCounter.ACCEPTS_PAUSED);
      pause(context.channel(), pause);
    }
  }

  /** A single loop accepts its own connections, so a burst of them must not delay its sessions. */
  private void acceptOrDefer(Channel child, NettyLoop loop) {
    Runnable accept = () -> accept(child, loop);
    DeferredWork deferred = loop.deferred();
    if (!deferred.tryRun(accept)) {
      deferred.add(accept);
      congested = deferred;
    }
  }

  /**
   * Leaves the rest of a burst in the kernel's backlog until this batch has had its turn. The
   * queues stay short, so handshakes do not time out in them, and other listeners are still served.
   */
  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    DeferredWork deferred = congested;
    if (deferred != null) {
      congested = null;
      pause(context.channel());
      deferred.add(() -> resume(context.channel()));
    }
    HandshakeThreads handshakes = entrance.handshakes();
    if (handshakes != null && handshakes.isCongested()) {
      pause(context.channel());
      handshakes.afterWaitingSteps(() -> resume(context.channel()), context.executor());
    }
    pauseForHandshakes(context.channel());
  }

  private void pauseForHandshakes(Channel server) {
    if (entrance.awaitsHandshakes()) {
      pause(server);
      Runnable checkAgain =
          () -> {
            pauseForHandshakes(server);
            resume(server);
          };
      Future<?> _ =
          server.eventLoop().schedule(checkAgain, HANDSHAKE_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void accept(Channel child, NettyLoop loop) {
    if (loop.eventLoop().isShuttingDown()) { // The loop has closed its channels already.
      child.unsafe().closeForcibly();
      return;
    }
    if (tcp != null) {
      child.config().setOption(ChannelOption.TCP_NODELAY, true);
      tcp.watch(child);
    }
    entrance.prepare(child);
    ConnectionRelease connectionRelease =
        ConnectionRelease.watch(child, gate, loop, TransportCounter.CONNECTIONS_CLOSED);
    child.pipeline().addLast(new Entry(entrance, loop, connectionRelease));
    loop.eventLoop()
        .register(child)
        .addListener(
            registered -> {
              if (!registered.isSuccess()) {
                child.unsafe().closeForcibly();
              }
            });
  }

  private void pause(Channel server, long nanos) {
    pause(server);
    Future<?> _ = server.eventLoop().schedule(() -> resume(server), nanos, TimeUnit.NANOSECONDS);
  }

  private void pause(Channel server) {
    pauses++;
    server.config().setAutoRead(false);
  }

  private void resume(Channel server) {
    server.config().setAutoRead(--pauses == 0);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    log.atWarn()
        .addKeyValue("error", FailureText.of(cause))
        .log("a connection could not be accepted");
    counters.add(TransportCounter.IO_ERRORS);
    pause(context.channel(), TimeUnit.MILLISECONDS.toNanos(FAILURE_PAUSE_MILLIS));
  }

  /** Builds a connection's pipeline on its loop, and then removes itself. */
  private static final class Entry extends ChannelInboundHandlerAdapter {

    private final ConnectionInitializer entrance;
    private final NettyLoop loop;
    private final ConnectionRelease connectionRelease;

    Entry(ConnectionInitializer entrance, NettyLoop loop, ConnectionRelease connectionRelease) {
      this.entrance = entrance;
      this.loop = loop;
      this.connectionRelease = connectionRelease;
    }

    @Override
    public void channelRegistered(ChannelHandlerContext context) {
      Channel channel = context.channel();
      InputEnd.watch(channel);
      entrance.admit(channel, loop, connectionRelease);
      context
          .pipeline()
          .remove(this)
          .addFirst(new FirstRead(channel, loop.deferred(), loop.counters()));
    }
  }
}
