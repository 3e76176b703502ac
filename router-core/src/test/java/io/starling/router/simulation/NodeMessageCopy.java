package io.starling.router.simulation;

import io.netty.buffer.ByteBuf;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.Route;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Yield;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * What arrives of what a node sends: equal, but nothing of it is the same object, and its payload
 * is bytes in a buffer.
 */
final class NodeMessageCopy {

  private NodeMessageCopy() {}

  static NodeMessage of(NodeMessage message, ByteBuf into, Serializers serializers) {
    Payload payload = copy(message.payload(), into, serializers);
    return switch (message) {
      case NodeMessage.Published m ->
          new NodeMessage.Published(
              copy(m.realm()),
              m.id(),
              copy(m.topic()),
              m.receivers(),
              m.told(),
              m.retained(),
              m.awaited(),
              m.isDurableExclusion(),
              payload);
      case NodeMessage.Offered m ->
          new NodeMessage.Offered(
              m.call(),
              copy(m.realm()),
              m.registration(),
              m.session(),
              copyIfAny(m.procedure()),
              m.told(),
              m.receiveProgress(),
              m.more(),
              m.timeoutMillis(),
              payload);
      case NodeMessage.Continued m ->
          new NodeMessage.Continued(m.call(), m.session(), m.more(), payload);
      case NodeMessage.Released m -> m;
      case NodeMessage.Accepted m -> m;
      case NodeMessage.Rejected m -> new NodeMessage.Rejected(m.call(), m.reason(), payload);
      case NodeMessage.Yielded m -> new NodeMessage.Yielded(m.call(), m.options(), payload);
      case NodeMessage.Failed m ->
          new NodeMessage.Failed(m.call(), m.details(), copy(m.error()), payload);
      case NodeMessage.Asked m ->
          new NodeMessage.Asked(m.question(), copy(m.realm()), copy(m.procedure()), payload);
      case NodeMessage.Relayed m ->
          new NodeMessage.Relayed(m.relay(), m.toClient(), m.step(), payload);
      case NodeMessage.Replied m ->
          new NodeMessage.Replied(m.question(), copyIfAny(m.error()), payload);
    };
  }

  /** Writes a payload into a buffer, as a part of some message, and reads it again. */
  private static Payload copy(Payload payload, ByteBuf into, Serializers serializers) {
    SerializerFormat format =
        payload instanceof EncodedPayload encoded ? encoded.format() : SerializerFormat.CBOR;
    Serializer serializer = serializers.of(format);
    serializer.write(new Yield(1, YieldOptions.DEFAULT, payload), into);
    return serializer.read(into).payload();
  }

  static Route of(Route route) {
    return switch (route) {
      case Route.Interest r -> new Route.Interest(r.match(), copy(r.uri()), r.created());
      case Route.Offering r -> {
        RegisterOptions o = r.options();
        yield new Route.Offering(
            copy(r.uri()),
            o.withConcurrency(0),
            r.order(),
            r.created(),
            r.registration(),
            r.session(),
            r.features());
      }
    };
  }

  private static Uri copy(Uri uri) {
    return Uri.of(uri.text());
  }

  private static @Nullable Uri copyIfAny(@Nullable Uri uri) {
    return uri == null ? null : copy(uri);
  }
}
