package io.starling.gateway.api;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.ExpressionException;
import io.starling.documents.expression.MemoryLimit;
import io.starling.gateway.endpoint.CorsPolicy;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Endpoint.Security;
import io.starling.gateway.endpoint.Forwarding;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.endpoint.ProxyHeaders;
import io.starling.gateway.endpoint.RequestFacts;
import io.starling.gateway.endpoint.ServicePreflight;
import io.starling.gateway.http.Bodies;
import io.starling.gateway.http.Preference;
import io.starling.gateway.http.Target;
import io.starling.gateway.oauth.TokenIssuer;
import io.starling.gateway.specification.SpecificationReader;
import io.starling.kit.document.DocumentContext;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.endpoint.Cors;
import io.starling.kit.files.FileDirectory;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.http.Upstreams;
import io.starling.kit.report.Losses;
import io.starling.kit.secret.NamedSecrets;
import io.starling.kit.session.Door;
import io.starling.router.port.Quotas;
import io.starling.router.port.Span;
import io.starling.router.port.Tracer;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Group;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.uri.Uri;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP API gateway, which authenticates requests and serves them as specifications define.
 *
 * <pre>{@code
 * HttpGateway gateway = new HttpGateway(surroundings);
 * gateway.addTo(routes, null);
 * }</pre>
 *
 * <p>Threads: safe for all.
 */
public final class HttpGateway implements AutoCloseable {

  static final Set<String> METHODS =
      Set.of("DELETE", "GET", "HEAD", "OPTIONS", "PATCH", "POST", "PUT");

  /** The lowest server error status (RFC 9110, section 15.6). */
  private static final int FIRST_OF_SERVERS = 500;

  /** The memory limit for evaluating the headers of an OPTIONS response. */
  private static final long HEADERS_MAX = 1 << 20;

  /**
   * The gateway's dependencies.
   *
   * @param isTaken whether listeners serve a path themselves
   * @param isShared whether another feature may serve a path for any realm
   * @param outbound where requests may be forwarded to
   * @param descriptions returns a procedure's description, by realm and URI; may be empty, and may
   *     block
   * @param documents stores specifications
   * @param secrets the named secrets that a realm can use
   * @param door admits requests and provides their sessions
   * @param bodySize the maximum request body, regardless of the specification
   * @param answerSize the maximum upstream response that a specification can read
   * @param tracer traces requests
   * @param losses counts the webhooks that are refused
   */
  public record Surroundings(
      SecurityDirectory directory,
      Predicate<String> isTaken,
      Predicate<String> isShared,
      OutboundPolicy outbound,
      BiFunction<Uri, Uri, Map<?, ?>> descriptions,
      DocumentContext documents,
      Function<Uri, NamedSecrets> secrets,
      TokenIssuer tokens,
      Door door,
      int bodySize,
      int answerSize,
      Tracer tracer,
      Losses losses) {}

  private final Specifications specifications;
  private final Upstreams upstreams;

  /** Requests are only sent through these, so that no connection serves two realms. */
  private final Map<Uri, Upstreams> upstreamsByRealm = new ConcurrentHashMap<>();

  private final ApiRequest.Services services;
  private final SecurityDirectory directory;
  private final Door door;
  private final int bodySize;
  private final Traffic traffic;
  private final Tracer tracer;

  /** Loads the stored specifications. Call {@link #addTo} next. */
  public HttpGateway(Surroundings surroundings) {
    this.door = surroundings.door();
    this.bodySize = surroundings.bodySize();
    this.tracer = surroundings.tracer();
    this.upstreams =
        new Upstreams(
            surroundings.outbound(),
            surroundings.answerSize(),
            tracer,
            Upstreams.Outage.NO_CONNECTION);
    this.directory = surroundings.directory();
    this.services =
        new ApiRequest.Services(
            door,
            surroundings.tokens(),
            this::upstreamsOf,
            surroundings.secrets(),
            surroundings.losses());
    this.specifications =
        new Specifications(
            surroundings.documents(),
            surroundings.losses()::forget,
            new SpecificationReader.Surroundings() {
              @Override
              public @Nullable Uri realm(Uri name) {
                return HttpGateway.realm(surroundings.directory(), name);
              }

              @Override
              public boolean isTaken(String path) {
                return surroundings.isTaken().test(path);
              }

              @Override
              public boolean isShared(String path) {
                return surroundings.isShared().test(path);
              }

              @Override
              public Map<?, ?> description(Uri realm, Uri procedure) {
                return surroundings.descriptions().apply(realm, procedure);
              }
            },
            InstantSource.system());
    this.traffic = new Traffic(specifications::endpoints);
  }

  /** Finds a realm by name. As in Bondy, case is ignored if that leaves exactly one match. */
  private static @Nullable Uri realm(SecurityDirectory directory, Uri name) {
    if (directory.realm(name) != null) {
      return name;
    }
    List<Uri> alike =
        directory.realms().stream()
            .map(Realm::uri)
            .filter(uri -> uri.text().equalsIgnoreCase(name.text()))
            .toList();
    return alike.size() == 1 ? alike.getFirst() : null;
  }

  private Upstreams upstreamsOf(Uri realm) {
    return upstreamsByRealm.computeIfAbsent(realm, _ -> upstreams.withOwnConnections());
  }

  /** Closes a realm's upstream connections, so that a new realm with its name inherits none. */
  void realmRemoved(Uri realm) {
    Upstreams removed = upstreamsByRealm.remove(realm);
    if (removed != null) {
      removed.close();
    }
  }

  Specifications specifications() {
    return specifications;
  }

  /**
   * Serves all paths of a listener that have no route.
   *
   * @param rootFiles static files for the paths that no API serves
   */
  public HttpRoutes addTo(HttpRoutes routes, @Nullable FileDirectory rootFiles) {
    ServedPaths paths = new ServedPaths(routes, specifications, rootFiles);
    return routes.withOthers(exchange -> handle(paths, exchange), bodySize);
  }

  private void handle(ServedPaths paths, HttpExchange exchange) {
    HttpRoutes routes = paths.routes();
    FileDirectory rootFiles = paths.rootFiles();
    AccessEntry access = new AccessEntry(exchange);
    Responder responder = new Responder(exchange, access, Bodies.JSON, _ -> {}, CorsPolicy.OPEN);
    try {
      Target target = Target.of(exchange);
      PathTable.Match match = paths.apiAt(target);
      boolean isRead =
          exchange.method().equals(HttpMethod.GET) || exchange.method().equals(HttpMethod.HEAD);
      if (match == null && rootFiles != null && isRead) {
        rootFiles.handle(exchange);
        return;
      }
      if (match == null && routes.showFrontPage(exchange)) {
        return;
      }
      access.logAtEnd();
      if (match != null) {
        access.matched(match.place().endpoint());
      }
      // In development mode, the door would refuse the redirect back from an OpenID provider.
      boolean opensPage = match != null && Login.opensPage(exchange, match.place().endpoint());
      if (!opensPage && !door.admits(exchange)) {
        return;
      }
      if (match != null && actionOfGet(match) instanceof Action.Alias(String path)) {
        serveAlias(routes.dynamicAt(path), exchange);
      } else if (match != null) {
        serve(paths, exchange, access, target, match);
      } else if (Cors.isPreflight(exchange)) {
        responder.allow(METHODS, null, Context.of(Map.of()));
      } else {
        throw new ApiError(404, "not_found", "nothing is here");
      }
    } catch (ApiError refusal) {
      access.logAtEnd();
      responder.refuse(refusal);
    }
  }

  private static @Nullable Action actionOfGet(PathTable.Match match) {
    Operation get = match.place().endpoint().operations().get(HttpMethod.GET.name());
    return get == null ? null : get.action();
  }

  private static void serveAlias(HttpRoutes.@Nullable Handler handler, HttpExchange exchange) {
    if (handler == null) {
      throw new ApiError(
          404,
          "unknown_provider",
          "this API names an OpenID provider that its realm does not have");
    }
    handler.handle(exchange);
  }

  private void serve(
      ServedPaths paths,
      HttpExchange exchange,
      AccessEntry access,
      Target target,
      PathTable.Match match) {
    Endpoint endpoint = match.place().endpoint();
    long begun = System.nanoTime();
    Span span = trace(exchange, target, endpoint);
    IntConsumer counter =
        status -> {
          traffic.count(endpoint, status, System.nanoTime() - begun);
          span.with("http.response.status_code", status)
              .end(status < FIRST_OF_SERVERS ? null : Integer.toString(status));
        };
    CorsPolicy cors =
        endpoint.security() instanceof Security.Oidc ? CorsPolicy.WITH_COOKIE : CorsPolicy.OPEN;
    Responder plain = new Responder(exchange, access, Bodies.JSON, counter, cors);
    try {
      serve(paths, plain, target, match, ServicePreflight.orElse(endpoint, exchange));
    } catch (ApiError refusal) {
      plain.refuse(refusal);
    } catch (ExpressionException lacking) {
      plain.refuse(ApiError.invalid(lacking.text()));
    }
  }

  /** Starts the request's span, and makes it the parent of all later work. */
  private Span trace(HttpExchange exchange, Target target, Endpoint endpoint) {
    HttpHeaders headers = exchange.headers();
    String method = exchange.method().name();
    TraceContext came = TraceContext.of(name -> String.join(",", headers.getAll(name)));
    Span span =
        tracer
            .begin(Span.Kind.SERVER, method + " " + endpoint.path(), came)
            .with("http.request.method", method)
            .with(Span.REALM, endpoint.realm())
            .with("http.route", endpoint.path())
            .with("url.scheme", target.scheme())
            .with("url.path", target.path());
    TraceContext next = span.next(came);
    if (next != null) {
      next.forEach(headers::set);
    }
    return span;
  }

  private void serve(
      ServedPaths paths, Responder plain, Target target, PathTable.Match match, Endpoint endpoint) {
    HttpExchange exchange = plain.exchange();
    Map<String, @Nullable Object> request =
        RequestFacts.request(RequestFacts.Sender.of(plain.id(), exchange), target, match);
    String method = exchange.method().name();
    Operation operation = endpoint.operation(method);
    if (exchange.method().equals(HttpMethod.OPTIONS) && !forwardsOptions(exchange, operation)) {
      plain.allow(
          methods(endpoint),
          operation,
          new Context(Map.of("request", request), new MemoryLimit(HEADERS_MAX)));
      return;
    }
    if (operation == null) {
      throw ApiError.otherMethods(method, methods(endpoint));
    }
    if (exchange.bodyLength() > operation.bodyMax()) {
      throw new ApiError(
          413,
          "payload_size_exceeded",
          "the body is longer than " + operation.bodyMax() + " bytes");
    }
    if (operation.action() instanceof Action.Token token) {
      new TokenRequest(services, plain, endpoint.realm(), token).begin();
      return;
    }
    if (operation.action() instanceof Action.Forward forward) {
      Forwarding.check(
          forward, method, target, exchange.headers(), specifications.table(), match.place());
    }
    boolean isForwarded = operation.action() instanceof Action.Forward;
    String mediaType =
        isForwarded ? Bodies.JSON : acceptable(exchange.headers(), endpoint.media().provides());
    Responder responder =
        new Responder(exchange, plain.access(), mediaType, plain.answered(), plain.cors());
    ApiRequest served =
        new ApiRequest(
            services,
            exchange,
            responder,
            new PathTable.Place(match.place().pattern(), endpoint),
            operation,
            request,
            to -> paths.canRedirect(endpoint.realm(), target, to));
    boolean needsNobody =
        endpoint.security() instanceof Security.Open
            && ((isForwarded && !limitsAnonymous(endpoint.realm()))
                || operation.action() instanceof Action.Fixed
                || operation.action() instanceof Action.None);
    if (needsNobody) {
      served.answerAtOnce();
    } else {
      served.begin();
    }
  }

  private boolean limitsAnonymous(Uri name) {
    Realm realm = directory.realm(name);
    Group group = realm == null ? null : realm.effectiveRules().groups().get(Group.ANONYMOUS);
    return group != null && !group.limits().equals(Quotas.NONE);
  }

  /** An {@code options} operation does not get preflights, because they have no login. */
  private static boolean forwardsOptions(HttpExchange exchange, @Nullable Operation operation) {
    return operation != null
        && operation.action() instanceof Action.Forward forward
        && (forward.cors() == CorsPolicy.SERVICE_PREFLIGHT || !Cors.isPreflight(exchange))
        && ProxyHeaders.maxForwards(exchange) != 0;
  }

  private static String acceptable(HttpHeaders headers, List<String> provided) {
    String accept = String.join(",", headers.getAll(HttpHeaderNames.ACCEPT));
    String best = Preference.best(accept, provided);
    if (best == null) {
      throw new ApiError(406, "not_acceptable", "answers are " + String.join(" or ", provided));
    }
    return best;
  }

  /** Returns the connection error of each unreachable upstream, by host and port. */
  public Map<String, String> lostServices() {
    return upstreams.lost();
  }

  /** Returns the number of upstream responses that exceeded the size limit. */
  public long answersTooLong() {
    return upstreams.tooLong();
  }

  /** Returns the request counters. */
  public Traffic traffic() {
    return traffic;
  }

  /** Closes the upstream connections. */
  @Override
  public void close() {
    upstreamsByRealm.values().forEach(Upstreams::close);
  }

  private static Set<String> methods(Endpoint endpoint) {
    Set<String> methods = new TreeSet<>(endpoint.operations().keySet());
    methods.add(HttpMethod.OPTIONS.name());
    if (methods.contains(HttpMethod.GET.name())) {
      methods.add(HttpMethod.HEAD.name());
    }
    return methods;
  }
}
