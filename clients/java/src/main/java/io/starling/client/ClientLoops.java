package io.starling.client;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.starling.client.transport.Platform;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The I/O threads of one or more clients. Their creator must close them, after the clients.
 *
 * {@snippet :
 * try (ClientLoops loops = ClientLoops.create(2)) {
 *   ClientConfig config = ClientConfig.builder(url, realm).loops(loops).build();
 * }
 * }
 *
 * <p>May be used from any thread.
 */
public final class ClientLoops implements AutoCloseable {

  private final EventLoopGroup group;

  private ClientLoops(EventLoopGroup group) {
    this.group = group;
  }

  /** Creates event loops on this many daemon threads. */
  public static ClientLoops create(int threads) {
    return new ClientLoops(
        new MultiThreadIoEventLoopGroup(
            threads,
            new DefaultThreadFactory("starling-client", true),
            Platform.ioHandlerFactory()));
  }

  /** Wraps a Netty event loop, which its owner shuts down. */
  @SuppressWarnings("exports") // Its callers already use Netty.
  public static ClientLoops on(EventLoop loop) {
    return new ClientLoops(loop);
  }

  /**
   * Returns a scheduler for the I/O threads, whose tasks must not block. Their requests are sent
   * sooner than those of other threads, which must first wake the event loop.
   */
  public ScheduledExecutorService scheduler() {
    return group;
  }

  EventLoop next() {
    return group.next();
  }

  /** Starts to shut down the threads. Pending work gets two seconds. */
  @Override
  public void close() {
    Future<?> ignored = group.shutdownGracefully(0, 2, TimeUnit.SECONDS);
  }
}
