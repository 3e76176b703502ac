package io.starling.transport.http;

import io.netty.handler.codec.http.FullHttpRequest;
import io.starling.transport.link.NettyLoop;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The requests that a client has sent without waiting for the answer to an earlier one. They count
 * as messages do that are not whole: nobody can handle them yet.
 *
 * <p>Threads: confined to its loop.
 */
final class RequestsAhead {

  /** What the objects of a small request take, in octets. */
  private static final int REQUEST = 1 << 10;

  private final NettyLoop loop;
  private final Deque<FullHttpRequest> requests = new ArrayDeque<>(2);
  private long taken;
  private boolean isRefused;

  RequestsAhead(NettyLoop loop) {
    this.loop = loop;
  }

  /**
   * Adds a request, which is taken over.
   *
   * @return false when there has just been no room for it; it and all that follow are dropped
   */
  boolean add(FullHttpRequest request) {
    if (isRefused) {
      request.release();
      return true;
    }
    take(memoryOf(request));
    requests.add(request);
    if (loop.hasRoom(taken)) {
      return true;
    }
    isRefused = true;
    requests.removeLast();
    take(-memoryOf(request));
    request.release();
    return false;
  }

  /** Returns what a request takes while it waits, in octets. */
  static int memoryOf(FullHttpRequest request) {
    return Math.max(REQUEST, RequestHeadMemory.of(request)) + request.content().readableBytes();
  }

  private void take(int octets) {
    taken += octets;
    loop.takeRoom(octets);
  }

  /** Takes the next one out, with its reference; null when there is none. */
  @Nullable FullHttpRequest poll() {
    FullHttpRequest next = requests.poll();
    if (next != null) {
      take(-memoryOf(next));
    }
    return next;
  }

  boolean isEmpty() {
    return requests.isEmpty();
  }

  /** Returns whether some were dropped, behind those that are there. */
  boolean isRefused() {
    return isRefused;
  }

  void release() {
    for (FullHttpRequest next = poll(); next != null; next = poll()) {
      next.release();
    }
  }
}
