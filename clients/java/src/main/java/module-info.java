/** An asynchronous WAMP client on Netty: WebSocket, raw TCP and Unix sockets. */
@SuppressWarnings("module") // The targets of the qualified exports are built after this module.
module io.starling.client {
  requires static transitive org.jspecify;
  requires static com.fasterxml.jackson.databind;
  requires static com.fasterxml.jackson.dataformat.cbor;
  requires transitive io.starling.wamp;
  requires io.netty.buffer;
  requires io.netty.codec;
  requires io.netty.codec.http;
  requires io.netty.common;
  requires io.netty.handler;
  requires io.netty.handler.proxy;
  requires io.netty.transport;
  requires io.netty.transport.classes.epoll;
  requires io.netty.transport.unix.common;
  requires org.bouncycastle.provider;
  requires org.slf4j;

  exports io.starling.client;
  exports io.starling.client.auth;
  exports io.starling.client.typed;
  exports io.starling.client.session to
      io.starling.bridge,
      io.starling.graphql,
      io.starling.kit,
      io.starling.rabbitmq;
  exports io.starling.client.transport to
      io.starling.bridge,
      io.starling.cli;
}
