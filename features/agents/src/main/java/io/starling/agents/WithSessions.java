package io.starling.agents;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.starling.agents.offer.Changes;
import io.starling.agents.offer.Conversation;
import io.starling.agents.offer.Features;
import io.starling.agents.rpc.RpcException;
import io.starling.agents.rpc.RpcMessage;
import io.starling.agents.rpc.Versions;
import io.starling.documents.json.Json;
import io.starling.transport.http.SentEvents;
import io.starling.wamp.auth.RandomBytes;
import io.starling.wamp.message.Untyped;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves the MCP versions that have sessions. A client declares its capabilities once, receives
 * notifications on a separate stream, and can resume a broken stream.
 *
 * <p>Threads: safe for all; waits for procedures and for clients.
 */
final class WithSessions {

  private static final String SESSION = "Mcp-Session-Id";
  private static final String LAST_EVENT = "Last-Event-ID";
  private static final int ANSWER_MINUTES = 10;

  private static final Set<String> LISTS =
      Set.of(
          "notifications/tools/list_changed",
          "notifications/prompts/list_changed",
          "notifications/resources/list_changed");

  private final Features features;
  private final Changes changes;
  private final Map<String, ?> server;
  private final AgentSessions sessions;
  private final AgentLimits limits;
  private final KeptEvents kept;
  private final AgentTraffic traffic;

  WithSessions(
      Features features,
      Changes changes,
      Map<String, ?> server,
      AgentTraffic traffic,
      AgentLimits limits,
      KeptEvents kept) {
    this.kept = kept;
    this.traffic = traffic;
    this.features = features;
    this.changes = changes;
    this.server = server;
    this.limits = limits;
    this.sessions =
        new AgentSessions(
            limits.settings().sessions(),
            limits.settings().sessionsMax(),
            limits.settings().sessionIdle(),
            System::nanoTime,
            limits::tooManySessions);
  }

  int size() {
    return sessions.size();
  }

  // -------------------------------------------------------------------------------- messages

  void serve(AgentRequest agentRequest, RpcMessage message) {
    Object id = message.id();
    String method = message.method();
    if (id != null && "initialize".equals(method)) {
      agentRequest
          .reply()
          .finish(200, RpcMessage.response(id, begin(agentRequest, message.params())));
      return;
    }
    AgentSession session = session(agentRequest);
    if (id != null && method != null) {
      answer(agentRequest, session, id, method, message.params());
      return;
    }
    if (id != null) {
      session.answered(id, message.result());
    } else if ("notifications/cancelled".equals(method)) {
      Runnable cancel = session.running.get(String.valueOf(message.params().get("requestId")));
      if (cancel != null) {
        cancel.run();
      }
    }
    agentRequest.reply().accept(HttpResponseStatus.ACCEPTED);
  }

  private Map<String, ?> begin(AgentRequest agentRequest, Map<String, ?> params) {
    Map<String, ?> capabilities = Untyped.dict(params.get("capabilities"));
    limits.checkCapabilities(capabilities);
    byte[] secret = RandomBytes.of(16);
    AgentSession session =
        new AgentSession(
            HexFormat.of().formatHex(secret),
            AgentSession.Owner.of(agentRequest),
            capabilities,
            limits,
            kept);
    sessions.add(session);
    agentRequest.reply().header(SESSION, session.id);
    Object wanted = params.get("protocolVersion");
    Map<String, Object> offered = new LinkedHashMap<>(Features.CAPABILITIES);
    offered.put("logging", Map.of());
    return Map.of(
        "protocolVersion",
        wanted != null && Versions.WITH_SESSIONS.contains(wanted)
            ? wanted
            : Versions.WITH_SESSIONS.getFirst(),
        "capabilities",
        offered,
        "serverInfo",
        server);
  }

  /** Returns the session that a request names. Another user's session is treated as unknown. */
  private AgentSession session(AgentRequest agentRequest) {
    String id = agentRequest.headers().get(SESSION);
    if (id == null) {
      throw RpcException.malformed(
          RpcException.INVALID_REQUEST,
          "the header " + SESSION + " is missing: send an initialize request first");
    }
    AgentSession session = sessions.find(id);
    if (session == null || !session.owner.isSameUser(AgentSession.Owner.of(agentRequest))) {
      throw new RpcException(
          RpcException.INVALID_REQUEST, 404, "there is no such session: start a new one", null);
    }
    sessions.use(session);
    return session;
  }

  private void answer(
      AgentRequest agentRequest,
      AgentSession session,
      Object id,
      String method,
      Map<String, @Nullable Object> params) {
    Agent agent = new Agent(agentRequest, session, String.valueOf(id), params);
    int status = 200;
    Map<String, Object> answer;
    try {
      answer = RpcMessage.response(id, result(session, method, params, agent));
    } catch (RpcException refused) {
      traffic.failed(method);
      answer = RpcMessage.error(id, refused);
    } catch (RuntimeException failure) { // The client can resume for this response too.
      traffic.failed(method);
      RpcException error = AgentEndpoint.errorOf(failure, method);
      status = error.status();
      answer = RpcMessage.error(id, error);
    } finally {
      session.running.remove(String.valueOf(id));
    }
    agent.finish(status, answer);
  }

  private Map<String, ?> result(
      AgentSession session, String method, Map<String, ?> params, Conversation agent) {
    return switch (method) {
      case "ping" -> Map.of();
      case "logging/setLevel" -> {
        session.logLevel = Stateless.level(RpcMessage.text(params, "level"));
        yield Map.of();
      }
      case "resources/subscribe" -> {
        session.watched.add(RpcMessage.text(params, "uri"));
        yield Map.of();
      }
      case "resources/unsubscribe" -> {
        session.watched.remove(RpcMessage.text(params, "uri"));
        yield Map.of();
      }
      default -> features.answer(method, params, agent);
    };
  }

  // --------------------------------------------------------------------------------- streams

  /** Handles a GET, which opens the notification stream or resumes a broken stream. */
  void listen(AgentRequest agentRequest) throws InterruptedException {
    AgentSession session = session(agentRequest);
    String last = agentRequest.headers().get(LAST_EVENT);
    EventLog stream = last == null ? session.news : session.streamOf(last);
    if (stream == null || (last != null && !stream.hasAnswerBehind(last))) {
      throw RpcException.malformed( // Not 404, which would end the session.
          RpcException.INVALID_REQUEST,
          "cannot resume the stream after event " + last + ": its response has expired");
    }
    StreamKeepAlive streamKeepAlive =
        new StreamKeepAlive(agentRequest, () -> sessions.use(session));
    if (stream != session.news) {
      open(agentRequest, stream, last);
      return;
    }
    try {
      changes.follow(
          agentRequest.realm(),
          agentRequest.login(),
          LISTS,
          session.watched.resources(),
          () -> {
            open(agentRequest, stream, last);
            if (session.wasInterrupted.getAndSet(false) || last != null) {
              catchUp(session);
            }
          },
          (method, params) -> tell(session, method, params),
          () -> !session.hasEnded && streamKeepAlive.goesOn());
    } catch (RuntimeException failure) {
      session.wasInterrupted.set(true); // Usually the token has expired. The client has a new one.
      throw failure;
    }
  }

  /** Reports every list and resource as changed, because nothing tracked them during the gap. */
  private static void catchUp(AgentSession session) {
    LISTS.forEach(method -> tell(session, method, Map.of()));
    session
        .watched
        .resources()
        .uris()
        .forEach(uri -> tell(session, "notifications/resources/updated", Map.of("uri", uri)));
  }

  private static void tell(AgentSession session, String method, Map<String, ?> params) {
    session.news.send(Json.write(RpcMessage.notification(method, params)));
  }

  private static void open(AgentRequest agentRequest, EventLog stream, @Nullable String last) {
    SentEvents events = agentRequest.reply().events();
    events.keepAlive();
    stream.attach(events, last);
    agentRequest.onGone(() -> stream.detach(events));
  }

  /** Handles a DELETE, which ends the session. */
  void end(AgentRequest agentRequest) {
    AgentSession session = session(agentRequest);
    sessions.remove(session);
    session.end();
    agentRequest.reply().accept(HttpResponseStatus.NO_CONTENT);
  }

  /** A request whose response stream can be resumed after a disconnect. */
  private static final class Agent extends RequestingAgent {
    private final AgentSession session;
    private final String request;
    private @Nullable EventLog stream;

    Agent(AgentRequest agentRequest, AgentSession session, String request, Map<String, ?> params) {
      super(agentRequest, params);
      this.session = session;
      this.request = request;
    }

    private synchronized EventLog stream() {
      EventLog present = stream;
      if (present == null) {
        EventLog made = session.newStream();
        SentEvents events = agentRequest.reply().events();
        made.attach(events, null);
        agentRequest.onGone(() -> made.detach(events));
        present = made;
        stream = made;
      }
      return present;
    }

    synchronized void finish(int status, Map<String, ?> answer) {
      EventLog present = stream;
      if (present == null) {
        agentRequest.reply().finish(status, answer);
      } else {
        present.send(Json.write(answer));
        present.end();
      }
    }

    @Override
    public Map<String, ?> capabilities() {
      return session.capabilities();
    }

    @Override
    public boolean wantsLog(String level) {
      return Stateless.isAtLeast(level, session.logLevel);
    }

    @Override
    public void tell(String method, Map<String, ?> params) {
      if (agentRequest.reply().takesEvents()) {
        stream().send(Json.write(RpcMessage.notification(method, params)));
      }
    }

    @Override
    public void onGone(Runnable action) {
      // In these versions a disconnect cancels nothing. The client cancels explicitly.
      session.running.put(request, action);
    }

    @Override
    public boolean takesAnyValue() {
      return false;
    }

    @Override
    public int noResource() {
      return RpcException.NO_RESOURCE;
    }

    @Override
    public Map<String, ?> ask(Map<String, Map<String, ?>> requests) {
      Map<String, CompletableFuture<Map<String, @Nullable Object>>> asked = new LinkedHashMap<>();
      requests.forEach(
          (name, each) ->
              asked.put(
                  name,
                  session.ask(
                      stream(),
                      String.valueOf(each.get("method")),
                      Untyped.dict(each.get("params")))));
      onGone(() -> asked.values().forEach(each -> each.cancel(false)));
      Map<String, Object> answers = new LinkedHashMap<>();
      try {
        asked.forEach(
            (name, each) ->
                answers.put(name, each.orTimeout(ANSWER_MINUTES, TimeUnit.MINUTES).join()));
      } catch (CompletionException | CancellationException silent) {
        throw new RpcException(
            RpcException.INTERNAL_ERROR,
            200,
            "the client did not answer the request for input in time",
            null);
      }
      return answers;
    }
  }
}
