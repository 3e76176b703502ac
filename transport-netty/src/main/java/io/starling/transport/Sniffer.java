package io.starling.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.starling.router.loop.Timer;
import io.starling.transport.link.ConnectionAccount;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.metrics.TransportCounter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * Checks whether a connection begins with a signature, such as a PROXY protocol header or the
 * HTTP/2 preface, and then removes itself. It decides at the first byte that differs. Netty's own
 * detectors wait for at least 12 bytes, but a raw socket handshake has only 4.
 *
 * <p>Threads: confined to its loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures surface as a closed channel.
final class Sniffer extends ByteToMessageDecoder {

  /** The signatures of PROXY protocol versions 1 and 2. */
  static final List<byte[]> PROXY =
      List.of(
          "PROXY ".getBytes(StandardCharsets.US_ASCII),
          new byte[] {13, 10, 13, 10, 0, 13, 10, 'Q', 'U', 'I', 'T', 10});

  /** The HTTP/2 connection preface (RFC 9113, section 3.4). */
  static final List<byte[]> HTTP2 =
      List.of("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

  private final List<byte[]> signatures;
  private final NettyLoop loop;
  private final Runnable match;
  private final Runnable other;
  private final Timer timer;
  private final Runnable leave;
  private final ConnectionAccount.Charge input;

  private Sniffer(
      List<byte[]> signatures, NettyLoop loop, Channel channel, Runnable match, Runnable other) {
    this.signatures = signatures;
    this.loop = loop;
    this.match = match;
    this.other = other;
    this.input = ConnectionAccount.of(channel).newCharge();
    this.leave = channel::close;
    this.timer =
        new Timer() {
          @Override
          public void expired(long nowNanos) {
            loop.counters().add(TransportCounter.HANDSHAKES_TIMED_OUT);
            channel.close();
          }
        };
  }

  /**
   * Waits for the first bytes of a connection.
   *
   * @param signatures the prefixes to look for
   * @param match runs if one of them matches
   * @param other runs if none matches
   */
  static void await(
      List<byte[]> signatures,
      NettyLoop loop,
      Channel channel,
      Duration timeout,
      Runnable match,
      Runnable other) {
    Sniffer sniffer = new Sniffer(signatures, loop, channel, match, other);
    channel.pipeline().addLast(sniffer);
    loop.onLeaving(sniffer.leave);
    loop.timers().schedule(sniffer.timer, System.nanoTime() + timeout.toNanos());
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    boolean undecided = false;
    for (byte[] signature : signatures) {
      int length = Math.min(signature.length, in.readableBytes());
      if (begins(in, signature, length)) {
        if (length == signature.length) {
          goOn(context, match);
          return;
        }
        undecided = true;
      }
    }
    if (undecided) {
      input.set(in.capacity());
    } else {
      goOn(context, other);
    }
  }

  private static boolean begins(ByteBuf in, byte[] signature, int length) {
    for (int i = 0; i < length; i++) {
      if (in.getByte(in.readerIndex() + i) != signature[i]) {
        return false;
      }
    }
    return true;
  }

  /** Removing this decoder passes its buffered bytes to the handlers that {@code next} adds. */
  private void goOn(ChannelHandlerContext context, Runnable next) {
    loop.timers().cancel(timer);
    next.run();
    context.pipeline().remove(this);
  }

  @Override
  protected void handlerRemoved0(ChannelHandlerContext context) {
    input.set(0);
    loop.forget(leave);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) throws Exception {
    loop.timers().cancel(timer);
    super.channelInactive(context);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    loop.timers().cancel(timer);
    loop.counters().add(TransportCounter.IO_ERRORS);
    context.close();
  }
}
