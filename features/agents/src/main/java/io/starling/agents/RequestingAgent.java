package io.starling.agents;

import io.starling.agents.offer.Conversation;
import io.starling.agents.offer.NameHolder;
import io.starling.agents.rpc.RpcMessage;
import io.starling.kit.session.ActingSession;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The part of a request's context that is the same in all MCP versions. */
abstract class RequestingAgent implements Conversation {

  final AgentRequest agentRequest;

  final Map<String, @Nullable Object> meta;

  private final @Nullable Object progressToken;

  RequestingAgent(AgentRequest agentRequest, Map<String, ?> params) {
    this.agentRequest = agentRequest;
    this.meta = Untyped.dict(params.get("_meta"));
    this.progressToken = RpcMessage.progressToken(meta);
  }

  @Override
  public final Uri realm() {
    return agentRequest.realm();
  }

  @Override
  public final NameHolder holder() {
    return agentRequest.holder();
  }

  @Override
  public final ActingSession session() {
    return agentRequest.login().get();
  }

  @Override
  public final ValueMemory.Share memory() {
    return agentRequest.memory();
  }

  @Override
  public final @Nullable TraceContext trace() {
    return TraceContext.of(agentRequest.headers()::get);
  }

  @Override
  public final @Nullable Object progressToken() {
    return progressToken;
  }
}
