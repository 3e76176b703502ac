package io.starling.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.starling.transport.link.ConnectionAccount;
import io.starling.transport.link.ConnectionCosts;
import io.starling.transport.link.WholeFrames;

/**
 * Charges the memory of a connection's TLS engine. This handler precedes the TLS handler, and
 * {@link #plaintext} follows it. Input that yields no plaintext, such as a part of a handshake
 * message, is assumed to stay in the engine.
 *
 * <p>Threads: confined to its loop.
 */
final class TlsRecords extends WholeFrames {

  private static final int HEADER = 5;
  private static final int FIRST_TYPE = 20;
  private static final int LAST_TYPE = 24;
  private static final int MAJOR_VERSION = 3;

  /** The header, nonce and authentication tag of a record are at most this long. */
  private static final int OVERHEAD = 29;

  /** Padding and key updates yield no plaintext either. */
  private static final int NEGLIGIBLE = 1 << 10;

  /** The engine keeps a handshake message both parsed and in its transcript. */
  private static final int COPIES = 2;

  private final ConnectionAccount account;
  private boolean isEstablished;
  private long ofEarlierReads;
  private long ofThisRead;

  TlsRecords(ConnectionAccount account) {
    super(account, 0, HEADER);
    this.account = account;
    account.addFixed(ConnectionCosts.TLS);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ofEarlierReads += ofThisRead;
    ofThisRead = 0;
    super.channelRead(context, message);
  }

  @Override
  protected int frameSize(ByteBuf in, int index) {
    int type = in.getByte(index);
    boolean isRecord =
        type >= FIRST_TYPE && type <= LAST_TYPE && in.getByte(index + 1) == MAJOR_VERSION;
    return isRecord ? HEADER + in.getUnsignedShort(index + 3) : INVALID;
  }

  @Override
  protected void passing(ByteBuf in, int index, int size) {
    ofThisRead += Math.max(1, size - (isEstablished ? OVERHEAD : HEADER));
  }

  @Override
  protected long keptByDecoder() {
    long kept = ofEarlierReads + ofThisRead;
    if (isEstablished) {
      return kept > NEGLIGIBLE ? COPIES * kept : 0;
    }
    return ConnectionCosts.TLS_HANDSHAKE + COPIES * kept;
  }

  /** Returns the handler that sees what the engine produces. */
  ChannelHandler plaintext() {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void channelRead(ChannelHandlerContext context, Object message) {
        ofEarlierReads = 0; // TLS allows no data between the parts of a handshake message.
        ofThisRead = Math.max(0, ofThisRead - ((ByteBuf) message).readableBytes());
        context.fireChannelRead(message);
      }
    };
  }

  /**
   * Releases the handshake's memory.
   *
   * @param hasCertificate whether the client has sent a certificate, which the engine keeps
   */
  void established(boolean hasCertificate) {
    isEstablished = true;
    ofEarlierReads = 0;
    ofThisRead = 0;
    updateCharge();
    if (hasCertificate) {
      account.addFixed(ConnectionCosts.CLIENT_CERTIFICATE);
    }
  }
}
