package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/**
 * Passes only whole frames to a library's decoder, and keeps an unfinished frame in a charged
 * buffer of its own size. The decoder would keep the whole read buffer, and no account would see
 * it.
 *
 * <p>Threads: confined to its loop.
 */
public abstract class WholeFrames extends ChannelInboundHandlerAdapter {

  /** The size of a frame whose header is invalid. */
  protected static final int INVALID = -1;

  private final ConnectionAccount.Charge charge;
  private final int headerSize;
  private int prefaceLeft;
  private @Nullable ByteBuf unfinished;

  /**
   * The memory of all input since an invalid header. The decoder gets it, and reports the error.
   */
  private long invalidInput;

  /**
   * Creates the handler of one connection.
   *
   * @param prefaceSize the number of bytes before the first frame
   */
  protected WholeFrames(ConnectionAccount account, int prefaceSize, int headerSize) {
    this.charge = account.newCharge();
    this.prefaceLeft = prefaceSize;
    this.headerSize = headerSize;
  }

  /** Returns the size of the frame at an index, including its header, or {@link #INVALID}. */
  protected abstract int frameSize(ByteBuf in, int index);

  /** Called for each whole frame, before the decoder gets it. It can close the connection. */
  protected abstract void passing(ByteBuf in, int index, int size);

  /** Returns how many bytes the decoder keeps because of the frames that it has received. */
  protected abstract long keptByDecoder();

  /** Updates the account. Call it if {@link #keptByDecoder} changes outside a read. */
  protected final void updateCharge() {
    charge.set(keptByDecoder() + invalidInput + (unfinished == null ? 0 : unfinished.capacity()));
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf in = (ByteBuf) message;
    ByteBuf begun = unfinished;
    if (begun != null && complete(begun, in)) {
      unfinished = null;
      pass(context, begun);
    }
    pass(context, in);
    updateCharge();
  }

  /** Moves input to an unfinished frame, and returns whether the frame needs no more. */
  private boolean complete(ByteBuf frame, ByteBuf in) {
    return fill(frame, in, headerSize) && fill(frame, in, frameSize(frame, 0));
  }

  private static boolean fill(ByteBuf frame, ByteBuf in, int size) {
    if (frame.capacity() < size) {
      frame.capacity(size);
    }
    frame.writeBytes(in, Math.clamp((long) size - frame.readableBytes(), 0, in.readableBytes()));
    return frame.readableBytes() >= size;
  }

  private void pass(ChannelHandlerContext context, ByteBuf in) {
    int end = invalidInput > 0 ? INVALID : endOfWholeFrames(in);
    if (end == INVALID) {
      invalidInput += in.capacity();
    } else if (end < in.writerIndex() && !context.isRemoved()) {
      int rest = in.writerIndex() - end;
      int size = rest < headerSize ? headerSize : frameSize(in, end);
      unfinished = context.alloc().directBuffer(size).writeBytes(in, end, rest);
      in.writerIndex(end);
    }
    if (in.isReadable() && context.channel().isOpen()) {
      context.fireChannelRead(in);
    } else {
      in.release();
    }
  }

  private int endOfWholeFrames(ByteBuf in) {
    int preface = Math.min(prefaceLeft, in.readableBytes());
    prefaceLeft -= preface;
    int end = in.readerIndex() + preface;
    while (in.writerIndex() - end >= headerSize) {
      int size = frameSize(in, end);
      if (size == INVALID) {
        return INVALID;
      }
      if (size > in.writerIndex() - end) {
        break;
      }
      passing(in, end, size);
      end += size;
    }
    return end;
  }

  @Override
  public final void handlerRemoved(ChannelHandlerContext context) {
    ReferenceCountUtil.release(unfinished);
    unfinished = null;
  }
}
