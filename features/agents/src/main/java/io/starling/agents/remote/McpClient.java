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
 * Asks an MCP server, in the version of the protocol that it speaks: the one without sessions is
 * tried first.
 *
 * <p>Threads: safe for all; waits for the server, so never on an event loop.
 */
final class McpClient {

  private static final String META = "io.modelcontextprotocol/";
  private static final String CHANGED = "notifications/tools/list_changed";
  private static final Duration LONG = Duration.ofDays(1);

  /** Between requests that a server puts off. */
  private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

  /** Errors that tell what is wrong with a request, and not with who sends it. */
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
   * Makes one.
   *
   * @param connectTimeout in which the server has to say what it speaks
   * @param self how the node names itself
   */
  McpClient(ServerRequests requests, Duration connectTimeout, Map<String, ?> self) {
    this.requests = requests;
    this.connectTimeout = connectTimeout;
    this.self = self;
  }

  // -------------------------------------------------------------------------------- to begin

  /**
   * Agrees with the server on a version, beginning at the configured URL.
   *
   * @throws ServerFailure when it cannot be reached, or speaks none of ours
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
   * Asks, and waits for the result.
   *
   * @throws RpcException when the server refuses
   * @throws ServerFailure when it cannot be asked, or asks for what a node does not have
   */
  Map<String, @Nullable Object> ask(Question question) throws InterruptedException {
    Map<String, @Nullable Object> result = askInTerms(question);
    return isComplete(result) ? result : askAgain(question, result);
  }

  /** Asks again as often as the server puts the request off, with the state that it has given. */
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
   * Returns whether a result is the last one; else the request is to come again.
   *
   * @throws ServerFailure when the server wants an answer first: nobody is there to give one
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

  /** Asks; a server that does not know the node any more is met anew. */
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
    renew(agreed, question.limit()); // The server has not done anything.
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

  /** Sends a request with what the agreed version wants to know of each. */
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

  // ------------------------------------------------------------------------------------ news

  /** Returns whether the server says when it has other tools. */
  boolean tellsOfTools() {
    return terms.tellsOfTools();
  }

  /**
   * Listens until the server, or the connection, ends that.
   *
   * @param changed is run when the server may have other tools than before this
   * @param begun is given what ends it
   * @return how long the server wishes to be left alone before the next time
   * @throws RpcException when the server refuses: it does not tell of its tools after all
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
      changed.run(); // They may have changed before the server began to tell.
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
