package io.starling.client.transport;

import io.netty.handler.codec.http.websocketx.extensions.WebSocketClientExtensionHandler;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketClientExtensionHandshaker;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionFilter;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionFilterProvider;
import io.netty.handler.codec.http.websocketx.extensions.compression.PerMessageDeflateClientExtensionHandshaker;
import io.netty.handler.codec.http.websocketx.extensions.compression.PerMessageDeflateServerExtensionHandshaker;
import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.Message;

/** The WebSocket compression (RFC 7692) that one connection offers. Confined to the event loop. */
final class DeflateOffers implements WebSocketExtensionFilterProvider {

  private static final int LEVEL = 6;

  private final ConnectorSettings settings;
  private boolean isSendingLogin;

  DeflateOffers(ConnectorSettings settings) {
    this.settings = settings;
  }

  /**
   * Returns the handler that negotiates. A relay sends many small, similar messages, which shrink
   * only if they can refer to earlier ones. It therefore first offers to keep its window.
   */
  WebSocketClientExtensionHandler handler() {
    return settings.relayBytesMax().isPresent()
        ? new WebSocketClientExtensionHandler(offer(false), offer(true))
        : new WebSocketClientExtensionHandler(offer(true));
  }

  /**
   * Always asks the router not to keep its window. Routers that share compressed frames between
   * receivers say so anyway, and Netty refuses a response with more than was offered.
   */
  private WebSocketClientExtensionHandshaker offer(boolean resetsOwnWindow) {
    return new PerMessageDeflateClientExtensionHandshaker(
        LEVEL,
        false,
        PerMessageDeflateServerExtensionHandshaker.MAX_WINDOW_SIZE,
        resetsOwnWindow,
        true,
        this,
        settings.messageBytesMax());
  }

  /** Keeps credentials out of the window, where the size of later messages could reveal them. */
  void beforeSending(Message message) {
    isSendingLogin = message instanceof Hello || message instanceof Authenticate;
  }

  @Override
  public WebSocketExtensionFilter encoderFilter() {
    return frame -> isSendingLogin;
  }

  @Override
  public WebSocketExtensionFilter decoderFilter() {
    return WebSocketExtensionFilter.NEVER_SKIP;
  }
}
