package io.starling.bench.load;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.MessageToMessageCodec;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolConfig;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.util.NetUtil;
import java.util.List;

/** A byte stream in WebSocket frames whose boundaries mean nothing. The server speaks first. */
final class WebSocketStream extends MessageToMessageCodec<WebSocketFrame, ByteBuf> {

  private static final int RESPONSE_BYTES_MAX = 8192;

  private WebSocketStream() {}

  static Channel addTo(Channel channel, Endpoint endpoint) {
    var config =
        WebSocketClientProtocolConfig.newBuilder()
            .webSocketUri(
                "ws://" + NetUtil.toSocketAddressString(endpoint.address()) + endpoint.path())
            .maxFramePayloadLength(Integer.MAX_VALUE)
            .build();
    channel
        .pipeline()
        .addLast(
            new HttpClientCodec(),
            new HttpObjectAggregator(RESPONSE_BYTES_MAX),
            new WebSocketClientProtocolHandler(config),
            new WebSocketStream());
    return channel;
  }

  @Override
  protected void encode(ChannelHandlerContext context, ByteBuf bytes, List<Object> out) {
    out.add(new BinaryWebSocketFrame(bytes.retain()));
  }

  @Override
  protected void decode(ChannelHandlerContext context, WebSocketFrame frame, List<Object> out) {
    out.add(frame.content().retain());
  }
}
