package io.starling.graphql.socket;

import io.starling.graphql.execution.Endpoint;
import io.starling.transport.link.StreamHandler;
import io.starling.transport.link.StreamLink;
import io.starling.transport.link.StreamProtocol;
import java.util.List;

/** Serves an endpoint over WebSocket. */
public record SocketProtocol(Endpoint endpoint) implements StreamProtocol {

  @Override
  public String name() {
    return "graphql";
  }

  @Override
  public List<String> subprotocols() {
    return List.of("graphql-transport-ws");
  }

  @Override
  public boolean isText() {
    return true;
  }

  @Override
  public StreamHandler open(StreamLink link) {
    return new Transport(link, endpoint);
  }
}
