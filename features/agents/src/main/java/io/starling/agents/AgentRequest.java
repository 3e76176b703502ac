package io.starling.agents;

import io.netty.handler.codec.http.HttpHeaders;
import io.starling.agents.offer.NameHolder;
import io.starling.agents.rpc.Reply;
import io.starling.kit.session.ActingSession;
import io.starling.router.port.ValueMemory;
import io.starling.transport.http.HttpExchange;
import io.starling.wamp.uri.Uri;
import java.util.function.Supplier;

/**
 * One HTTP request of an authenticated agent.
 *
 * @param memory is charged for the values in the request and the response
 * @param login supplies the agent's WAMP session while its credentials are valid; blocks
 */
record AgentRequest(
    Uri realm,
    HttpExchange exchange,
    HttpHeaders headers,
    Reply reply,
    ValueMemory.Share memory,
    NameHolder holder,
    Supplier<ActingSession> login) {

  void onGone(Runnable action) {
    exchange.onAbandoned(action);
  }
}
