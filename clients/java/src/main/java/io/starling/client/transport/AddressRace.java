package io.starling.client.transport;

import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Connects to the first of a host's addresses that responds ("Happy Eyeballs", RFC 8305). Each
 * attempt starts when the previous one fails, or has had its head start.
 *
 * <p>Threads: confined to the event loop.
 */
final class AddressRace {

  /** How long an attempt runs before the next one starts. */
  static final long HEAD_START_MILLIS = 250;

  private final EventLoop loop;
  private final Deque<SocketAddress> untried;
  private final Function<SocketAddress, ChannelFuture> connecting;
  private final Consumer<@Nullable Throwable> lost;
  private final List<ChannelFuture> running = new ArrayList<>();
  private @Nullable Future<?> next;
  private @Nullable Throwable failure;
  private boolean isWon;

  /**
   * Creates a race without starting it.
   *
   * @param connecting starts to connect to an address
   * @param lost gets the last failure if all addresses fail
   */
  AddressRace(
      EventLoop loop,
      List<? extends SocketAddress> addresses,
      Function<SocketAddress, ChannelFuture> connecting,
      Consumer<@Nullable Throwable> lost) {
    this.loop = loop;
    this.untried = new ArrayDeque<>(addresses);
    this.connecting = connecting;
    this.lost = lost;
  }

  /** Interleaves the IPv6 and IPv4 addresses, because one family may not work. */
  static List<InetSocketAddress> inTurns(List<InetSocketAddress> addresses) {
    Deque<InetSocketAddress> first = new ArrayDeque<>();
    Deque<InetSocketAddress> second = new ArrayDeque<>();
    for (InetSocketAddress address : addresses) {
      (isV4(address) == isV4(addresses.getFirst()) ? first : second).add(address);
    }
    List<InetSocketAddress> all = new ArrayList<>(addresses.size());
    while (!first.isEmpty() || !second.isEmpty()) {
      if (!first.isEmpty()) {
        all.add(first.remove());
      }
      if (!second.isEmpty()) {
        all.add(second.remove());
      }
    }
    return all;
  }

  private static boolean isV4(InetSocketAddress address) {
    return address.getAddress() instanceof Inet4Address;
  }

  /** Tries the next address, if there is one. */
  void tryNext() {
    if (next != null) {
      next.cancel(false);
      next = null;
    }
    SocketAddress address = untried.poll();
    if (address == null) {
      if (running.isEmpty()) {
        lost.accept(failure);
      }
      return;
    }
    ChannelFuture attempt = connecting.apply(address);
    running.add(attempt);
    if (!untried.isEmpty()) {
      next = loop.schedule(this::tryNext, HEAD_START_MILLIS, TimeUnit.MILLISECONDS);
    }
    attempt.addListener(done -> ended(attempt));
  }

  private void ended(ChannelFuture attempt) {
    running.remove(attempt);
    if (isWon) {
      return;
    }
    if (!attempt.isSuccess()) {
      failure = attempt.cause();
      tryNext();
      return;
    }
    isWon = true;
    if (next != null) {
      next.cancel(false);
    }
    for (ChannelFuture late : List.copyOf(running)) {
      ChannelFuture ignored = late.channel().close();
    }
  }
}
