/**
 * WAMP v2 without I/O or threads: messages, serializers, raw socket framing, URIs, ids and feature
 * flags.
 *
 * <p>Start here: {@link io.starling.wamp.message.Message}, {@link
 * io.starling.wamp.serializer.Serializers}.
 */
module io.starling.wamp {
  requires static transitive org.jspecify;
  requires transitive io.netty.buffer;
  requires io.netty.common;

  exports io.starling.wamp.auth;
  exports io.starling.wamp.framing;
  exports io.starling.wamp.message;
  exports io.starling.wamp.resumption;
  exports io.starling.wamp.retry;
  exports io.starling.wamp.serializer;
  exports io.starling.wamp.text;
  exports io.starling.wamp.uri;

  // The router measures the fields of the messages that it keeps.
  opens io.starling.wamp.message;
}
