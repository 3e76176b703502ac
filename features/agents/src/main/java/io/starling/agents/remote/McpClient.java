package io.starling.agents.remote;

import io.netty.handler.codec.http.HttpHeaders;
import io.starling.agents.rpc.RpcException;
import io.starling.agents.rpc.RpcMessage;
import io.starling.agents.rpc.Versions;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The client of one MCP server. It negotiates the protocol version, and tries the stateless one
 * first.
 *
 * <p>Threads: safe for all; waits for the server, so never on an event loop.
 */
final class McpClient {

  private static final String META = "io.modelcontextprotocol/";
  private static final String CHANGED = "notifications/tools/list_changed";
  private static final Duration LONG = Duration.ofDays(1);

  /** The maximum delay between retries of a request that the server defers. */
  private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

  /** Error codes that concern the request, so that a new session would not help. */
  private static final Set<Integer> OF_THE_REQUEST =
      Set.of(
          RpcException.INVALID_PARAMS,
          RpcException.METHOD_NOT_FOUND,
          RpcException.HEADER_MISMATCH,
          RpcException.MISSING_CAPABILITY);

  private final ServerRequests requests;
  private final Duration connectTimeout;
  private final Map<String, ?> self;
  private final AtomicLong lastId = new AtomicLong();
  private final ReentrantLock agreeing = new ReentrantLock();
  private volatile Terms terms = Terms.FIRST;

  /**
   * Creates an unconnected client.
   *
   * @param connectTimeout the timeout of version negotiation
   * @param self the node's {@code clientInfo}
   */
  McpClient(ServerRequests requests, Duration connectTimeout, Map<String, ?> self) {
    this.requests = requests;
    this.connectTimeout = connectTimeout;
    this.self = self;
  }

  // ----------------------------------------------------------------------------- negotiation

  /**
   * Negotiates a protocol version, starting at the configured URL.
   *
   * @throws ServerFailure if the server is unreachable, or no version is shared
   */
  void connect() throws InterruptedException {
    agreeing.lockInterruptibly();
    try {
      requests.moveBack();
      terms = agree(connectTimeout);
    } catch (HttpRefusals.Moved moved) {
      move(moved.location());
      terms = agree(connectTimeout);
    } finally {
      agreeing.unlock();
    }
  }

  private void move(String location) {
    try {
      requests.moveTo(location);
    } catch (IllegalArgumentException elsewhere) {
      throw new ServerFailure(
          WampUris.UNAVAILABLE,
          "the server sent a redirect that " + elsewhere.getMessage(),
          "the server sent a redirect that cannot be followed");
    }
  }

  private Terms agree(Duration timeout) throws InterruptedException {
    try {
      Map<String, @Nullable Object> found =
          exchange(new Question("server/discover", Map.of(), timeout), Terms.FIRST);
      if (found.get("supportedVersions") instanceof List<?> versions
          && versions.contains(Versions.STATELESS)) {
        return new Terms(Versions.STATELESS, null, tellsOfTools(found));
      }
    } catch (RpcException older) {
      // It answers, but does not know this version.
    }
    return initialize(timeout);
  }

  private Terms initialize(Duration timeout) throws InterruptedException {
    Map<String, ?> params =
        Map.of(
            "protocolVersion",
            Versions.WITH_SESSIONS.getFirst(),
            "capabilities",
            Map.of(),
            "clientInfo",
            self);
    Exchange exchange = exchangeOf(new Question("initialize", params, timeout), Terms.NONE);
    ServerResponse response = exchange.begin(Terms.NONE.headers(), params);
    Map<String, @Nullable Object> result = exchange.result(response);
    String version = String.valueOf(result.get("protocolVersion"));
    if (!Versions.WITH_SESSIONS.contains(version)) {
      throw ServerFailure.away("the server uses a different protocol version: " + version);
    }
    Terms agreed = new Terms(version, response.headers().get(Terms.SESSION), tellsOfTools(result));
    Map<String, ?> ready = RpcMessage.notification("notifications/initialized", Map.of());
    requests.post(agreed.headers(), ready, timeout).response();
    return agreed;
  }

  private static boolean tellsOfTools(Map<String, ?> answer) {
    Object tools = Untyped.dict(answer.get("capabilities")).get("tools");
    return Boolean.TRUE.equals(Untyped.dict(tools).get("listChanged"));
  }

  // -------------------------------------------------------------------------------- requests

  /**
   * Sends a request, and waits for the result.
   *
   * @throws RpcException if the server refuses it
   * @throws ServerFailure if the server is unreachable, or needs input that a node cannot give
   */
  Map<String, @Nullable Object> ask(Question question) throws InterruptedException {
    Map<String, @Nullable Object> result = askInTerms(question);
    return isComplete(result) ? result : askAgain(question, result);
  }

  /** Retries with the server's {@code requestState} for as long as it defers the request. */
  private Map<String, @Nullable Object> askAgain(
      Question question, Map<String, @Nullable Object> first) throws InterruptedException {
    Backoff.Retries pauses = Backoff.doubling(Exchange.PAUSE_MIN, PAUSE_MAX).start(new Random());
    Map<String, @Nullable Object> result = first;
    while (!isComplete(result)) {
      requests.pause(question.limit().allow(pauses.next()), question.begun());
      result = askInTerms(question.with("requestState", result.get("requestState")));
    }
    return result;
  }

  /**
   * Returns whether a result is final. If not, the request must be repeated.
   *
   * @throws ServerFailure if the server requires input, because there is no user to ask
   */
  private static boolean isComplete(Map<String, @Nullable Object> result) {
    Object type = result.get("resultType"); // Older versions have none.
    if (type == null || "complete".equals(type)) {
      return true;
    }
    Object wanted = result.get("inputRequests");
    if ("input_required".equals(type)
        && result.get("requestState") != null
        && (wanted == null || wanted.equals(Map.of()))) {
      return false;
    }
    Map<String, @Nullable Object> requests = Untyped.dict(wanted);
    throw new ServerFailure(
        WampUris.RUNTIME_ERROR,
        requests.isEmpty()
            ? "the server returned an unsupported result type: " + type
            : "the server requests user input, but there is no user: "
                + String.join(", ", requests.keySet()));
  }

  /** Sends a request. Resends it after a redirect, or after renewing an expired session. */
  private Map<String, @Nullable Object> askInTerms(Question question) throws InterruptedException {
    Terms agreed = terms;
    try {
      return exchange(question, agreed);
    } catch (RpcException refused) {
      if ((refused.status() != 400 && refused.status() != 404)
          || OF_THE_REQUEST.contains(refused.code())) {
        throw refused;
      }
    } catch (ServerFailure.Unauthorized refused) {
      if (agreed.session() == null) {
        throw refused;
      }
    } catch (HttpRefusals.Moved moved) {
      move(moved.location());
      return exchange(question, agreed);
    }
    renew(agreed, question.limit()); // The server has not executed the request.
    return exchange(question, terms);
  }

  private void renew(Terms forgotten, TimeLimit limit) throws InterruptedException {
    if (!agreeing.tryLock(limit.left().toNanos(), TimeUnit.NANOSECONDS)) {
      throw ServerFailure.away("the server did not start a new session in time");
    }
    try {
      if (terms.equals(forgotten)) {
        terms = agree(limit.atMost(connectTimeout));
      }
    } finally {
      agreeing.unlock();
    }
  }

  private Map<String, @Nullable Object> exchange(Question question, Terms agreed)
      throws InterruptedException {
    Exchange exchange = exchangeOf(question, agreed);
    return exchange.result(begin(exchange, question, agreed));
  }

  private Exchange exchangeOf(Question question, Terms agreed) {
    return new Exchange(requests, connectTimeout, agreed, question, lastId.incrementAndGet());
  }

  /** Sends a request with the headers and metadata that the negotiated version requires. */
  private ServerResponse begin(Exchange exchange, Question question, Terms agreed) {
    Map<String, Object> meta = new LinkedHashMap<>();
    HttpHeaders headers = agreed.headers();
    if (agreed.isStateless()) {
      meta.put(META + "protocolVersion", agreed.version());
      meta.put(META + "clientInfo", self);
      meta.put(META + "clientCapabilities", Map.of());
      headers.set("Mcp-Method", question.method());
      if (question.params().get("name") instanceof String name) {
        headers.set("Mcp-Name", MirroredArguments.encoded(name));
      }
      question.headers().forEach(headers::set);
    }
    if (question.progress() != null) {
      meta.put("progressToken", exchange.id());
    }
    if (question.trace() != null) {
      question.trace().forEach(meta::put);
      question.trace().forEach(headers::set);
    }
    Map<String, Object> params = new LinkedHashMap<>(question.params());
    params.put("_meta", meta);
    return exchange.begin(headers, params);
  }

  // --------------------------------------------------------------------------- notifications

  /** Returns whether the server sends notifications when its tool list changes. */
  boolean tellsOfTools() {
    return terms.tellsOfTools();
  }

  /**
   * Reads change notifications until the stream ends.
   *
   * @param changed runs when the tool list may have changed
   * @param begun receives the action that closes the stream
   * @return the reconnection delay that the server has requested
   * @throws RpcException if the server refuses the stream; it then counts as sending no
   *     notifications
   */
  Duration listen(Runnable changed, Consumer<Runnable> begun) throws InterruptedException {
    Terms agreed = terms;
    try {
      return listen(agreed, changed, begun);
    } catch (RpcException refused) {
      agreeing.lockInterruptibly();
      try {
        if (terms.equals(agreed)) {
          terms = new Terms(agreed.version(), agreed.session(), false);
        }
      } finally {
        agreeing.unlock();
      }
      throw refused;
    }
  }

  private Duration listen(Terms agreed, Runnable changed, Consumer<Runnable> begun)
      throws InterruptedException {
    Map<String, ?> wanted = Map.of("notifications", Map.of("toolsListChanged", true));
    Question question = new Question("subscriptions/listen", wanted, LONG);
    Exchange exchange = exchangeOf(question, agreed);
    ServerResponse response =
        agreed.isStateless()
            ? begin(exchange, question, agreed)
            : requests.get(agreed.headers(), LONG);
    begun.accept(response::cancel);
    if (response.isWelcome()) {
      changed.run(); // The tools may have changed before the stream opened.
    }
    for (Map<?, ?> message = response.next(Question.news());
        message != null;
        message = response.next(Question.news())) {
      if (CHANGED.equals(message.get("method"))) {
        changed.run();
      } else if (message.containsKey("method")) {
        exchange.take(message);
      } else if (message.containsKey("error")) {
        throw Exchange.refusal(message, response.status());
      }
    }
    return response.retry();
  }
}
