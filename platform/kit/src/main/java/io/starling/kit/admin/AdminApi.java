package io.starling.kit.admin;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.administration.AdminProcedure;
import io.starling.administration.AdminProcedures;
import io.starling.administration.HttpPath;
import io.starling.administration.Pages;
import io.starling.administration.Remedy;
import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.Credential;
import io.starling.kit.session.Door;
import io.starling.kit.session.RunningCall;
import io.starling.kit.session.SessionPool;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.ValueMemory;
import io.starling.security.directory.SecurityDirectory;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP administration API, a superset of Bondy's. Clients authenticate with {@code Basic} or
 * {@code Bearer}. An ordinary session acts for them, so sources, lockout, permissions, limits and
 * the audit log all apply.
 *
 * <pre>{@code
 * AdminApi api =
 *     new AdminApi(procedures, transport::connect, settings, logins, values, () -> true);
 * api.addTo(routes);
 * }</pre>
 *
 * <p>Threads: safe for all.
 */
public final class AdminApi {

  private static final Logger LOG = LoggerFactory.getLogger(AdminApi.class);
  private static final int ADMINISTRATION_BODY_MAX = 64 << 10;

  /** Calls the procedure that the body names. */
  public static final HttpPath CALL = HttpPath.of("POST /services/call", null, "");

  /** POST sets the console's login cookie, and DELETE removes it. */
  private static final List<String> CONSOLE_LOGIN = List.of("services", "console_login");

  /** The {@code Authorization} header of a request that logs in with its login cookie. */
  private static final String COOKIE_SCHEME = "Cookie";

  private static final String VERSION = "v1.0";

  /** The maximum number of warning headers, because clients limit the header size. */
  private static final int WARNINGS_MAX = 10;

  private static final List<HttpMethod> METHODS =
      List.of(HttpMethod.GET, HttpMethod.POST, HttpMethod.PUT, HttpMethod.DELETE);

  /**
   * The API's settings.
   *
   * @param masterRealm the default realm of credentials
   * @param sessionIdle the idle timeout of a session
   * @param sessionLife the maximum session age, after which credentials are checked again
   * @param callTimeout the time limit of a call
   * @param sessionsMax the maximum number of sessions
   * @param requestsMax the maximum number of concurrent authenticated requests of the master realm,
   *     and of all other realms together
   */
  public record Settings(
      Uri masterRealm,
      Duration sessionIdle,
      Duration sessionLife,
      Duration callTimeout,
      int sessionsMax,
      int requestsMax) {

    /** Returns the defaults. */
    public static Settings of(Uri masterRealm) {
      return new Settings(
          masterRealm,
          Duration.ofSeconds(30),
          Duration.ofMinutes(5),
          Duration.ofSeconds(60),
          1_000,
          64);
    }
  }

  private record Match(Route route, Map<String, String> path) {}

  private final List<Route> routes = new ArrayList<>();
  private final Set<Uri> withOwnTimeLimit = new HashSet<>();
  private final AdminProcedures procedures;
  private final Settings settings;
  private final BooleanSupplier isOpen;
  private final Door door;
  private final ConsoleLogins logins;
  private final RequestSlots requests;

  /** Slots for event streams, which have no time limit. */
  private final RequestSlots followers;

  /**
   * Creates the API; call {@link #addTo} next.
   *
   * @param procedures the procedures to serve
   * @param values the memory for request values
   * @param isOpen false while the node starts or stops
   */
  public AdminApi(
      AdminProcedures procedures,
      ActingSession.Connector connector,
      Settings settings,
      ConsoleLogins logins,
      ValueMemory values,
      BooleanSupplier isOpen) {
    routes.add(new Route(CALL, null));
    for (AdminProcedure procedure : procedures.all()) {
      procedure.paths().forEach(path -> routes.add(new Route(path, procedure)));
      if (procedure.hasOwnTimeLimit()) {
        withOwnTimeLimit.add(Uri.of("starling." + procedure.name()));
      }
    }
    this.procedures = procedures;
    this.settings = settings;
    this.logins = logins;
    this.isOpen = isOpen;
    this.requests = new RequestSlots(settings.masterRealm(), settings.requestsMax());
    this.followers = new RequestSlots(settings.masterRealm(), settings.requestsMax());
    this.door =
        new Door(
            Door.Pages.TRUSTED,
            new SessionPool(
                connector,
                new ActingSession.Times(settings.sessionIdle(), settings.sessionLife()),
                settings.sessionsMax()),
            values);
  }

  /** See {@link SessionPool#follow}. */
  public void follow(SecurityDirectory directory) {
    door.sessions().follow(directory);
  }

  /** Adds the administration routes to a listener. */
  public HttpRoutes addTo(HttpRoutes listener) {
    Set<String> roots = new TreeSet<>(Set.of(VERSION));
    routes.forEach(route -> roots.add(route.path().template().split("/", -1)[1]));
    for (String root : roots) {
      METHODS.forEach(method -> listener.addPrefix(method, "/" + root, this::handle));
    }
    return listener;
  }

  /**
   * Returns a handler that requires a login, and passes a request on only if its user can call a
   * procedure.
   *
   * @param procedure takes no arguments and changes nothing; it is called for each request
   */
  public HttpRoutes.Handler onlyForCallersOf(Uri procedure, HttpRoutes.Handler handler) {
    return exchange ->
        admit(
            exchange,
            request -> {
              try {
                requirePermission(request, procedure);
                handler.handle(exchange);
              } catch (RuntimeException failure) {
                exchange.respond(failed(request, failure).response());
              }
            });
  }

  /** Makes a user's clients log in again, because the user has changed. */
  public void forget(String authid) {
    door.sessions().forget(authid);
  }

  // ---------------------------------------------------------------------------- requests

  private void handle(HttpExchange exchange) {
    admit(
        exchange,
        request -> {
          ProgressEvents events = new ProgressEvents(exchange);
          Consumer<Answer> respond =
              answer -> {
                request.body().forget();
                if (!events.end(answer)) {
                  exchange.respond(answer.response());
                }
              };
          try {
            serve(request, events, respond);
          } catch (RuntimeException failure) {
            respond.accept(withoutChallengeForConsole(request, failed(request, failure)));
          }
        });
  }

  /**
   * Starts a request on a virtual thread. Until its login, it uses bounded memory and no request
   * slot. Requests from untrusted pages are always refused first, because a browser adds saved
   * credentials to them.
   */
  private void admit(HttpExchange exchange, Consumer<Request> work) {
    if (!door.admits(exchange)) {
      return;
    }
    try {
      Request request = Request.of(exchange);
      Thread.startVirtualThread(() -> work.accept(request));
    } catch (ApiError refusal) {
      exchange.respond(refusal.answer().response());
    }
  }

  /** A challenge would make the browser show its own password dialog over the console. */
  private static Answer withoutChallengeForConsole(Request request, Answer refusal) {
    return request.browser() != null && refusal.status() == 401
        ? new Answer(401, refusal.value(), Map.of())
        : refusal;
  }

  private static Answer failed(Request request, RuntimeException failure) {
    return ApiError.of(
            failure,
            new ApiError(500, "internal_error", "an internal error occurred during this request"),
            bug ->
                LOG.atError()
                    .setCause(bug)
                    .addKeyValue("path", request.rawPath())
                    .log("a request failed"))
        .answer();
  }

  private void requireOpen() {
    if (!isOpen.getAsBoolean()) {
      throw ApiError.busy("the node is starting or stopping");
    }
  }

  private Uri realm(Request request) {
    return request.realm() == null ? settings.masterRealm() : Uri.of(request.realm());
  }

  private ActingSession logIn(Request request) {
    if (COOKIE_SCHEME.equalsIgnoreCase(request.authorization())) {
      Credential cookie = Credential.cookie(realm(request), request.origin());
      return door.sessions().session(cookie, request.origin()).join();
    }
    ConsoleLogins.Browser browser = request.browser();
    Credential credential =
        browser == null
            ? Credential.of(realm(request), request.authorization())
            : logins.credential(browser);
    return door.sessions().session(credential, request.origin()).join();
  }

  private Answer consoleLogin(Request request, ConsoleLogins.Browser browser) {
    if (request.method().equals(HttpMethod.DELETE)) {
      return logins.logOut(browser);
    }
    if (!request.method().equals(HttpMethod.POST)) {
      throw ApiError.otherMethods(request.method().name(), Set.of("DELETE", "POST"));
    }
    Credential credential = Credential.of(realm(request), request.authorization());
    ActingSession session = door.sessions().session(credential, request.origin()).join();
    return logins.logIn(browser, session.realm(), String.valueOf(request.authorization()));
  }

  private void requirePermission(Request request, Uri procedure) {
    requireOpen();
    CallOptions options = CallOptions.DEFAULT.withTimeoutMillis(settings.callTimeout().toMillis());
    Payload nothing = Payload.of(List.of(), Map.of());
    ActingSession session = logIn(request);
    try (ValueMemory.Share memory = openMemory(session.realm(), request)) {
      if (session.call(procedure, nothing, options, memory).join()
          instanceof CallOutcome.Failure failure) {
        throw refusal(failure);
      }
    }
  }

  /**
   * Charges a request to the realm that it has logged in to. A large body counts as the realm's
   * traffic, because the procedure needs the administration's share to parse its arguments.
   */
  private ValueMemory.Share openMemory(Uri realm, Request request) {
    ValueMemory values = door.values();
    if (realm.equals(settings.masterRealm())) {
      return values.open();
    }
    return request.body().exceeds(ADMINISTRATION_BODY_MAX)
        ? values.open(realm)
        : values.openAdministration(realm);
  }

  private void serve(Request request, ProgressEvents events, Consumer<Answer> respond) {
    requireOpen();
    if (request.browser() != null && request.segments().equals(CONSOLE_LOGIN)) {
      respond.accept(consoleLogin(request, request.browser()));
      return;
    }
    Match match = match(request);
    ActingSession session = logIn(request);
    try (ValueMemory.Share memory = openMemory(session.realm(), request)) {
      request.body().waitsNoMore(memory);
      respond.accept(call(session, match, request, events, memory));
    }
  }

  private Answer call(
      ActingSession session,
      Match match,
      Request request,
      ProgressEvents events,
      ValueMemory.Share memory) {
    RequestSlots places = request.takesEvents() ? followers : requests;
    if (!places.tryAcquire(session.realm())) {
      throw ApiError.busy("too many requests at once");
    }
    try {
      Supplier<Route.Asked> reading =
          () -> match.route.asked(request, match.path, memory, procedures::refusesUnreadInput);
      Route.Asked asked =
          request.body().isLarge()
              ? door.sessions().inTurn(session.realm(), reading)
              : reading.get();
      return told(match.route, request, asked, outcome(session, asked, request, events, memory));
    } finally {
      places.release(session.realm());
    }
  }

  private Match match(Request request) {
    List<String> segments = request.segments();
    if (segments.getFirst().equals(VERSION)) {
      segments = segments.subList(1, segments.size());
    }
    Set<String> others = new TreeSet<>();
    for (Route route : routes) {
      Map<String, String> path = route.match(segments);
      if (path != null && route.path().method().equals(request.method().name())) {
        return new Match(route, path);
      }
      if (path != null) {
        others.add(route.path().method());
      }
    }
    if (others.isEmpty()) {
      throw new ApiError(404, "not_found", "nothing is here");
    }
    throw ApiError.otherMethods(request.method().name(), others);
  }

  private CallOutcome outcome(
      ActingSession session,
      Route.Asked asked,
      Request request,
      ProgressEvents events,
      ValueMemory.Share memory) {
    Payload payload = Payload.of(asked.args(), asked.kwargs());
    CallOptions options =
        withOwnTimeLimit.contains(asked.procedure())
            ? CallOptions.DEFAULT
            : CallOptions.DEFAULT.withTimeoutMillis(settings.callTimeout().toMillis());
    if (request.takesEvents()) {
      RunningCall call =
          session.start(
              asked.procedure(), payload, options.withReceiveProgress(true), events::add, memory);
      events.onAbandoned(call::cancel);
      return call.outcome().join();
    }
    RunningCall call =
        session.start(
            asked.procedure(),
            request.body().isLarge() ? ActingSession.encoded(payload) : payload,
            RunningCall.cancelableWhileWaiting(options),
            memory);
    events.onAbandoned(call::cancel);
    return call.outcome().join();
  }

  // ---------------------------------------------------------------------------- answers

  private static ApiError refusal(CallOutcome.Failure failure) {
    Object text = failure.args().isEmpty() ? failure.error() : failure.args().getFirst();
    return ApiError.of(failure.error(), String.valueOf(text));
  }

  private static Answer told(Route route, Request request, Route.Asked asked, CallOutcome outcome) {
    if (outcome instanceof CallOutcome.Failure failure) {
      if (failure.kwargs().get(Remedy.KEY) instanceof Map<?, ?> remedy) {
        return refusal(failure).answerWith(Map.of(Remedy.KEY, remedy));
      }
      throw refusal(failure);
    }
    if (route.procedure() == null) {
      Object result =
          Answer.object("args", outcome.args(), "kwargs", outcome.kwargs(), "details", Map.of());
      return withWarnings(new Answer(200, result, Map.of()), asked.warnings());
    }
    Object value = outcome.args().isEmpty() ? null : outcome.args().getFirst();
    Answer answer = value == null ? Answer.done() : told(route.path(), request, value);
    if (outcome.kwargs().get("durability") instanceof String where) {
      answer = answer.with("Durability", where);
    }
    Object next = outcome.kwargs().get(Pages.NEXT);
    if (next != null) {
      answer = answer.with("Link", link(request, asked, next));
    }
    List<Object> warnings = new ArrayList<>(asked.warnings());
    if (outcome.kwargs().get("warnings") instanceof List<?> more) {
      warnings.addAll(more);
    }
    return withWarnings(answer, warnings);
  }

  private static Answer withWarnings(Answer answer, List<?> warnings) {
    return warnings.isEmpty()
        ? answer
        : answer.with(
            "Starling-Warning",
            warnings.stream().limit(WARNINGS_MAX).map(AdminApi::asHeader).toList());
  }

  /** Escapes the characters that a header value cannot contain. */
  private static String asHeader(Object text) {
    StringBuilder header = new StringBuilder();
    text.toString()
        .chars()
        .forEach(
            character -> {
              if (character >= ' ' && character < 0x7F) {
                header.append((char) character);
              } else {
                header.append("\\u").append(HexFormat.of().toHexDigits((char) character));
              }
            });
    return header.toString();
  }

  private static Answer told(HttpPath called, Request request, Object value) {
    String key = called.key();
    if (called.isMaking() && value instanceof List) {
      return new Answer(201, value, Map.of());
    }
    if (called.isMaking() && value instanceof Map<?, ?> made) {
      String path = called.collection().isEmpty() ? request.rawPath() : called.collection();
      String location = path + "/" + QueryValues.escaped(made.get(key));
      return new Answer(201, value, Map.of(HttpHeaderNames.LOCATION.toString(), List.of(location)));
    }
    return new Answer(200, value, Map.of());
  }

  /** Returns the link to the next page (RFC 8288), with the keywords of this request. */
  private static String link(Request request, Route.Asked asked, Object next) {
    Map<String, @Nullable Object> keywords = new LinkedHashMap<>(asked.kwargs());
    keywords.remove(Pages.PAGED);
    keywords.keySet().removeAll(List.of("last", "one_page")); // They select only the first page.
    keywords.put("after", next);
    return "<" + request.rawPath() + "?" + QueryValues.write(keywords) + ">; rel=\"next\"";
  }
}
