package io.starling.agents;

import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.agents.offer.Catalogs;
import io.starling.agents.offer.Changes;
import io.starling.agents.offer.Checks;
import io.starling.agents.offer.Features;
import io.starling.agents.offer.NameHolder;
import io.starling.agents.offer.StateSeal;
import io.starling.agents.rpc.Reply;
import io.starling.agents.rpc.RpcException;
import io.starling.agents.rpc.RpcMessage;
import io.starling.agents.rpc.Versions;
import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.endpoint.Body;
import io.starling.kit.endpoint.Cors;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.Credential;
import io.starling.kit.session.Door;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Origin;
import io.starling.router.port.Span;
import io.starling.router.port.Tracer;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.OAuthIssuer;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Model Context Protocol (MCP) endpoint. An agent sees the procedures that its user may call as
 * tools.
 *
 * <pre>{@code
 * AgentEndpoint agents = new AgentEndpoint(surroundings, settings);
 * agents.addTo(routes);
 * }</pre>
 *
 * <p>Each request runs in a WAMP session of its user, so the usual permissions, limits and locks
 * apply.
 *
 * <p>Threads: safe for all.
 */
public final class AgentEndpoint {

  private static final Logger LOG = LoggerFactory.getLogger(AgentEndpoint.class);
  private static final String METADATA = "/.well-known/oauth-protected-resource";
  private static final Set<String> METHODS = Set.of("DELETE", "GET", "OPTIONS", "POST");

  /**
   * The endpoint's dependencies.
   *
   * @param incarnation how often a realm was deleted
   * @param door admits HTTP requests and provides their WAMP sessions
   * @param written administrators' descriptions of procedures and topics
   * @param offers a realm's change counter, which changes when any user's catalog may have changed
   * @param isDurable whether a realm's procedure can run as a task
   * @param mac computes a MAC with a key that all nodes share
   * @param version the Starling version
   * @param tracer traces requests
   */
  public record Surroundings(
      SecurityDirectory directory,
      ToIntFunction<Uri> incarnation,
      Door door,
      Descriptions written,
      ToLongFunction<Uri> offers,
      BiPredicate<Uri, Uri> isDurable,
      UnaryOperator<byte[]> mac,
      String version,
      Tracer tracer) {}

  private final Surroundings surroundings;
  private final AgentSettings settings;
  private final Door door;
  private final AgentTraffic traffic = new AgentTraffic();
  private final Stateless stateless;
  private final WithSessions withSessions;
  private final Changes changes;
  private final KeptEvents kept;
  private volatile boolean isStopping;

  /** Creates the endpoint, which serves nothing until {@link #addTo} is called. */
  public AgentEndpoint(Surroundings surroundings, AgentSettings settings) {
    this.surroundings = surroundings;
    this.settings = settings;
    this.door = surroundings.door();
    Checks checks = new Checks(settings.checkMax(), () -> traffic.reached("check_size"));
    Catalogs catalogs =
        new Catalogs(
            settings.undescribed(),
            surroundings.offers(),
            new ChosenNames(surroundings.written())::of,
            checks);
    Features features =
        new Features(
            catalogs,
            checks,
            surroundings.written(),
            surroundings.isDurable(),
            settings.pageSize(),
            settings.callTimeout(),
            new StateSeal(surroundings.mac(), InstantSource.system()));
    this.changes = new Changes(catalogs);
    Map<String, ?> server = Versions.server(surroundings.version());
    AgentLimits limits = new AgentLimits(settings, traffic);
    this.stateless = new Stateless(features, changes, server, limits);
    this.kept = new KeptEvents(settings.keptMax());
    this.withSessions = new WithSessions(features, changes, server, traffic, limits, kept);
  }

  public AgentTraffic traffic() {
    return traffic;
  }

  /** Returns the number of MCP sessions. The stateless protocol version has none. */
  public int sessions() {
    return withSessions.size();
  }

  /** Returns the number of open change notification streams. */
  public int listening() {
    return changes.followers();
  }

  /** Returns the bytes of events buffered for clients that reconnect. */
  public long keptBytes() {
    return kept.size();
  }

  /** Refuses new requests. Without its cluster links, the node would report tools as missing. */
  public void stop() {
    isStopping = true;
  }

  /** Adds the MCP and OAuth metadata routes, unless the configured path is empty. */
  public HttpRoutes addTo(HttpRoutes routes) {
    if (!settings.path().isEmpty()) {
      for (String method : METHODS) {
        routes.addPrefix(HttpMethod.valueOf(method), settings.path(), this::handle);
      }
      routes.addPrefix(HttpMethod.GET, METADATA + settings.path(), this::describe);
      routes.addPrefix(
          HttpMethod.OPTIONS,
          METADATA + settings.path(),
          exchange -> exchange.respond(preflight(exchange, Set.of(HttpMethod.GET.name()))));
    }
    return routes;
  }

  // ------------------------------------------------------------------------------- the login

  @SuppressWarnings("FutureReturnValueIgnored") // Both paths report their own failures.
  private void handle(HttpExchange exchange) {
    if (!door.admits(exchange)) {
      return;
    }
    if (exchange.method().equals(HttpMethod.OPTIONS)) {
      exchange.respond(preflight(exchange, METHODS));
      return;
    }
    Reply reply = new Reply(exchange);
    String challenge = challenge(exchange);
    if (isStopping) {
      reply.refuse(ApiError.busy("the node is stopping"));
      return;
    }
    try {
      Uri realm = realm(exchange, settings.path());
      String header = exchange.authorization();
      Credential credential =
          header == null
              ? Credential.anonymous(realm)
              : Credential.of(realm, header).sentBy(exchange);
      Body body = Body.of(exchange);
      Origin origin = exchange.origin();
      HttpMethod method = exchange.method();
      var headers = exchange.headers().copy();
      door.sessions()
          .session(credential, origin)
          .whenComplete(
              (session, refused) -> {
                if (session == null) {
                  body.forget();
                  reply.refuse(refusal(refused, header).challenged(challenge));
                  return;
                }
                AgentRequest agentRequest =
                    new AgentRequest(
                        realm,
                        exchange,
                        headers,
                        reply,
                        door.values().open(realm),
                        holderOf(session),
                        () -> login(session, credential, origin));
                Thread.startVirtualThread(() -> serve(agentRequest, method, body));
              });
    } catch (ApiError refusal) {
      reply.refuse(refusal.challenged(challenge));
    }
  }

  private NameHolder holderOf(ActingSession session) {
    return new NameHolder(
        surroundings.incarnation().applyAsInt(session.realm()),
        surroundings.directory().createdMillis(session.realm(), session.user()));
  }

  /** Turns the refusal of an anonymous request into a 401 that asks for a token. */
  private static ApiError refusal(Throwable refused, @Nullable String header) {
    ApiError error = told(refused, AgentTraffic.OTHER);
    return header == null && (error.status() == 403 || error.status() == 401)
        ? new ApiError(401, "authentication_required", "authenticate with a Bearer token")
        : error;
  }

  /** Returns the agent's WAMP session, or logs in again if it has ended. */
  private ActingSession login(ActingSession first, Credential credential, Origin origin) {
    if (first.isOpen()) {
      return first;
    }
    try {
      return door.sessions().session(credential, origin).join();
    } catch (CompletionException refused) {
      throw errorOf(refused, AgentTraffic.OTHER);
    }
  }

  private static FullHttpResponse preflight(HttpExchange exchange, Set<String> methods) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.NO_CONTENT);
    Cors.addPreflightTo(response.headers(), methods, exchange.headers());
    Cors.addTo(response.headers(), exchange.headers());
    return response;
  }

  private static Uri realm(HttpExchange exchange, String prefix) {
    String path = exchange.path();
    String name = path.length() > prefix.length() ? path.substring(prefix.length() + 1) : "";
    name = name.endsWith("/") ? name.substring(0, name.length() - 1) : name;
    if (name.isEmpty() || name.indexOf('/') >= 0) {
      throw new ApiError(404, "not_found", "expected a realm after " + prefix + "/");
    }
    return Uri.of(name);
  }

  private static String base(HttpExchange exchange) {
    String host = exchange.headers().get(HttpHeaderNames.HOST, "localhost");
    return exchange.scheme() + "://" + host.replaceAll("[\"\\\\\\s]", "");
  }

  // ---------------------------------------------------------------------------- after the login

  private void serve(AgentRequest agentRequest, HttpMethod method, Body body) {
    Object id = null;
    String asked = AgentTraffic.OTHER;
    try {
      body.waitsNoMore(agentRequest.memory());
      if (method.equals(HttpMethod.GET)) {
        traffic.asked(asked);
        withSessions.listen(agentRequest);
      } else if (method.equals(HttpMethod.DELETE)) {
        traffic.asked(asked);
        withSessions.end(agentRequest);
      } else {
        RpcMessage message =
            body.isLarge()
                ? door.sessions().inTurn(agentRequest.realm(), () -> read(agentRequest, body))
                : read(agentRequest, body);
        body.forget();
        id = message.id();
        asked = message.method() == null ? asked : message.method();
        traffic.asked(asked);
        Span span = trace(agentRequest.headers(), message).with(Span.REALM, agentRequest.realm());
        try {
          dispatch(agentRequest, message);
          span.end(null);
        } catch (RuntimeException failure) {
          span.end(failure.getClass().getName());
          throw failure;
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException failure) {
      traffic.failed(asked);
      agentRequest.reply().refuse(id, errorOf(failure, asked));
    } finally {
      body.forget();
      agentRequest.memory().close();
    }
  }

  /**
   * Starts the request's span, and puts its context into the headers for later calls. A trace
   * context in {@code _meta} overrides the one in the HTTP headers.
   */
  private Span trace(HttpHeaders headers, RpcMessage message) {
    TraceContext own = TraceContext.of(Untyped.dict(message.params().get("_meta"))::get);
    TraceContext came = own != null ? own : TraceContext.of(headers::get);
    String method = AgentTraffic.known(String.valueOf(message.method()));
    Span span;
    if (message.params().get("name") instanceof String name) {
      span =
          surroundings
              .tracer()
              .begin(Span.Kind.SERVER, method + " " + name, came)
              .with("gen_ai.tool.name", name);
    } else {
      span = surroundings.tracer().begin(Span.Kind.SERVER, method, came);
    }
    TraceContext next = span.with("mcp.method.name", method).next(came);
    if (next != null) {
      next.forEach(headers::set);
    }
    return span;
  }

  /** Converts a failure to the JSON-RPC error that the agent receives. */
  static RpcException errorOf(RuntimeException failure, String method) {
    if (failure instanceof RpcException refused) {
      return refused;
    }
    ApiError error = told(failure, method);
    return new RpcException(
        error.status() == 500 ? RpcException.INTERNAL_ERROR : RpcException.INVALID_REQUEST,
        error.status(),
        String.valueOf(error.getMessage()),
        null);
  }

  private static ApiError told(Throwable failure, String method) {
    return ApiError.of(
        failure,
        new ApiError(500, "internal_error", "an internal error occurred; see the router's log"),
        bug ->
            LOG.atError()
                .setCause(bug)
                .addKeyValue("method", AgentTraffic.known(method))
                .log("an agent request failed"));
  }

  private static RpcMessage read(AgentRequest agentRequest, Body body) {
    return RpcMessage.read(
        new String(body.octets(), StandardCharsets.UTF_8), agentRequest.memory());
  }

  private void dispatch(AgentRequest agentRequest, RpcMessage message) throws InterruptedException {
    Object id = message.id();
    String method = message.method();
    String version = agentRequest.headers().get(Versions.HEADER);
    boolean isStateless =
        version == null
            ? "server/discover".equals(method)
            : !Versions.WITH_SESSIONS.contains(version);
    if (!isStateless) {
      withSessions.serve(agentRequest, message);
    } else if (id == null || method == null) {
      agentRequest.reply().accept(HttpResponseStatus.ACCEPTED);
    } else {
      stateless.serve(agentRequest, id, method, message.params());
    }
  }

  private String challenge(HttpExchange exchange) {
    String challenge =
        "Bearer resource_metadata=\"" + base(exchange) + METADATA + exchange.rawPath() + "\"";
    try {
      List<String> scopes = scopes(realm(exchange, settings.path()));
      return scopes.isEmpty()
          ? challenge
          : challenge + ", scope=\"" + String.join(" ", scopes) + "\"";
    } catch (ApiError noRealm) {
      return challenge;
    }
  }

  private List<OAuthIssuer> issuers(Uri uri) {
    Realm realm = surroundings.directory().realm(uri);
    return realm == null ? List.of() : realm.effectiveOAuth().issuers();
  }

  /** Agents log in at the first issuer, which would refuse the scopes of the others. */
  private List<String> scopes(Uri realm) {
    List<OAuthIssuer> issuers = issuers(realm);
    return issuers.isEmpty() ? List.of() : issuers.getFirst().agentScopes();
  }

  /** Serves a realm's protected resource metadata (RFC 9728), which lists its token issuers. */
  private void describe(HttpExchange exchange) {
    Answer answer;
    try {
      Uri uri = realm(exchange, METADATA + settings.path());
      Map<String, Object> metadata = new LinkedHashMap<>();
      metadata.put("resource", base(exchange) + settings.path() + "/" + uri);
      metadata.put("authorization_servers", issuers(uri).stream().map(OAuthIssuer::name).toList());
      metadata.put("bearer_methods_supported", List.of("header"));
      List<String> scopes = scopes(uri);
      if (!scopes.isEmpty()) {
        metadata.put("scopes_supported", scopes);
      }
      answer = new Answer(200, metadata, Map.of());
    } catch (ApiError refusal) {
      answer = refusal.answer();
    }
    FullHttpResponse response = answer.response();
    Cors.addTo(response.headers(), exchange.headers());
    exchange.respond(response);
  }
}
