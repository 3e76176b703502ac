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
          case NATS -> NatsSession.factory(workload, options);
          case NATS_WEBSOCKET -> {
            var clients = NatsSession.factory(workload, options);
            yield (loop, channel) -> clients.apply(loop, WebSocketStream.addTo(channel, endpoint));
          }
          case SOCKET_IO -> SocketIoSession.factory(endpoint, workload, options);
          case BARE_RELAY -> BareSession.factory(workload);
        });
  }
}
