package io.starling.bench.load;

import io.netty.channel.Channel;
import java.util.function.BiFunction;

/** A server, and a factory for its clients, which share their prebuilt messages. */
record Target(Endpoint endpoint, BiFunction<Loop, Channel, Client> clients) {

  static Target of(
      Endpoint endpoint, Serializer serializer, Workload workload, SessionOptions options) {
    return new Target(
        endpoint,
        switch (endpoint.protocol()) {
          case RAW_SOCKET ->
              WampSession.factory(
                  new RawSocketFraming(serializer),
                  new WampMessages(serializer, workload, options));
          case WEBSOCKET ->
              WampSession.factory(
                  WebSocketFraming.forWamp(endpoint, serializer),
                  new WampMessages(serializer, workload, options));
          case NATS -> {
            var messages = new NatsSession.Messages(workload, options);
            yield (loop, channel) -> new NatsSession(loop, channel, messages);
          }
          case NATS_WEBSOCKET -> {
            var messages = new NatsSession.Messages(workload, options);
            yield (loop, channel) -> new NatsWebSocket(loop, channel, messages, endpoint);
          }
        });
  }
}
