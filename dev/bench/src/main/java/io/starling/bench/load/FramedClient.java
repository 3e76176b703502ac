package io.starling.bench.load;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.starling.bench.load.Codec.Template;

/** A client that sends each message in a frame of its own. */
abstract class FramedClient extends Client implements Framing.Receiver {

  final Codec codec;
  private final Framing framing;
  private final byte[] encodedRequest = new byte[Codec.NUMBER_BYTES_MAX];
  private boolean handshakeDone;

  FramedClient(Loop loop, Channel channel, Framing framing, Codec codec) {
    super(loop, channel);
    this.framing = framing;
    this.codec = codec;
  }

  /** Called when the transport's handshake is complete. */
  abstract void opened();

  @Override
  public final void channelActive(ChannelHandlerContext context) {
    framing.writeHandshake(out());
  }

  @Override
  final int readFrame(byte[] bytes, int from, int to) {
    if (handshakeDone) {
      return framing.readFrame(bytes, from, to, this);
    }
    int end = framing.readHandshake(bytes, from, to);
    if (end > from) {
      handshakeDone = true;
      opened();
    }
    return end;
  }

  /** Sends a message with the next request id, and returns that id. */
  final long request(Template template) {
    long request = nextRequest();
    send(template, request);
    return request;
  }

  final void send(byte[] message) {
    framing.writeMessage(out(), message);
  }

  final void send(Template template, long request) {
    framing.finish(out(), write(template, request));
  }

  /** Sends a message with the next request id, and with a stamp in place of each placeholder. */
  final void sendStamped(Template template, long stamp) {
    int length = write(template, nextRequest());
    for (int distance : template.stampDistances()) {
      Stamp.write(stamp, out(), distance);
    }
    framing.finish(out(), length);
  }

  private int write(Template template, long request) {
    int idLength = codec.putNumber(encodedRequest, 0, request);
    int length = template.prefix().length + idLength + template.suffix().length;
    ByteBuf out = out();
    framing.writeHeader(out, length);
    out.writeBytes(template.prefix())
        .writeBytes(encodedRequest, 0, idLength)
        .writeBytes(template.suffix());
    return length;
  }

  /** Reads the payload string at the codec's cursor, and reports its event. */
  final void readStamp() {
    int start = codec.passString();
    listener().event(Stamp.read(codec.bytes, start, codec.stringEnd()));
  }
}
