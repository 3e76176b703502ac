package io.starling.kit.http;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.starling.router.port.Tracer;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client for threads that wait for their responses. It starts its own event loop on first
 * use, so it also works before the node's loops have started and after they have stopped.
 *
 * <p>Thread-safe.
 */
public final class BlockingClient implements AutoCloseable {

  private final Upstreams upstreams;
  private @Nullable EventLoopGroup loop;

  /** Creates a client for response bodies of up to {@code bodyMax} bytes. */
  public BlockingClient(OutboundPolicy policy, int bodyMax) {
    this.upstreams = new Upstreams(policy, bodyMax, Tracer.NONE, Upstreams.Outage.NO_RESPONSE);
  }

  /** Sends a request, and waits for its response. */
  public Upstreams.Response send(Upstream upstream, Upstreams.Request request) throws IOException {
    return await((client, on) -> client.send(on, upstream, request));
  }

  /** Waits for any asynchronous use of the client. */
  public <T> T await(BiFunction<Upstreams, EventLoop, CompletableFuture<T>> use)
      throws IOException {
    CompletableFuture<T> result = use.apply(upstreams, loop());
    try {
      return result.get();
    } catch (InterruptedException stopped) {
      result.cancel(false);
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException failed) {
      Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
      throw new IOException(FailureText.of(cause), cause);
    }
  }

  private synchronized EventLoop loop() {
    if (loop == null) {
      loop =
          new MultiThreadIoEventLoopGroup(
              1, new DefaultThreadFactory("outbound", true), NioIoHandler.newFactory());
    }
    return loop.next();
  }

  /** Closes the connections, which fails the requests that are still waiting. */
  @Override
  public synchronized void close() {
    if (loop != null) {
      var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
  }
}
