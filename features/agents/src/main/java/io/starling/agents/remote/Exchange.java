package io.starling.agents.remote;

import io.netty.handler.codec.http.HttpHeaders;
import io.starling.agents.rpc.RpcException;
import io.starling.agents.rpc.RpcMessage;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.message.WampUris;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One JSON-RPC request to an MCP server. Reads the result, resumes a broken stream, and handles the
 * server's interleaved notifications and requests.
 *
 * <p>Threads: one thread waits for the result.
 */
final class Exchange {

  /** The minimum delay before a retry. */
  static final Duration PAUSE_MIN = Duration.ofMillis(250);

  private static final int OK = 200;
  private static final int NOT_FOUND = 404;

  private final ServerRequests requests;
  private final Duration connectTimeout;
  private final Terms terms;
  private final Question question;
  private final long id;

  /** The most recent event id on any of this request's streams; empty if there was none. */
  private String lastEvent = "";

  /** Sends nothing until {@link #begin} is called. */
  Exchange(
      ServerRequests requests, Duration connectTimeout, Terms terms, Question question, long id) {
    this.requests = requests;
    this.connectTimeout = connectTimeout;
    this.terms = terms;
    this.question = question;
    this.id = id;
  }

  long id() {
    return id;
  }

  /**
   * Sends the request.
   *
   * @param params the question's parameters, plus those that the version requires
   */
  ServerResponse begin(HttpHeaders headers, Map<String, ?> params) {
    ServerResponse response =
        requests.post(
            headers, RpcMessage.request(id, question.method(), params), question.limit().left());
    question.begun().accept(() -> giveUp(response::cancel));
    return response;
  }

  /** Cancels the request. Older versions need a notification; newer ones see the disconnect. */
  private void giveUp(Runnable end) {
    if (!terms.isStateless()) {
      tell(RpcMessage.notification("notifications/cancelled", Map.of("requestId", id)));
    }
    end.run();
  }

  private void tell(Map<String, ?> message) {
    requests.post(terms.headers(), message, connectTimeout);
  }

  /**
   * Waits for the result, and resumes the stream if it breaks first.
   *
   * @throws RpcException if the server refuses the request
   * @throws ServerFailure if there is no response
   */
  Map<String, @Nullable Object> result(ServerResponse first) throws InterruptedException {
    ServerResponse response = first;
    while (true) {
      Map<?, ?> message = response.next(question.memory());
      if (message == null) {
        response = rest(response);
      } else if (message.containsKey("method")) {
        take(message);
      } else if (isAnswer(message) && message.get("result") instanceof Map<?, ?> result) {
        return Untyped.dict(result);
      } else if (isAnswer(message) || message.get("id") == null || !response.isWelcome()) {
        throw refusal(message, hasAnswered(message, response) ? OK : response.status());
      }
    }
  }

  private boolean isAnswer(Map<?, ?> message) {
    return message.get("id") instanceof Number answered && answered.longValue() == id;
  }

  /**
   * Returns whether an error concerns this request rather than the session. If so, the server may
   * have executed it, whatever the HTTP status. An expired session yields 404.
   */
  private boolean hasAnswered(Map<?, ?> message, ServerResponse response) {
    return isAnswer(message) && (terms.session() == null || response.status() != NOT_FOUND);
  }

  static RpcException refusal(Map<?, ?> message, int status) {
    Map<String, @Nullable Object> error = Untyped.dict(message.get("error"));
    int code = error.get("code") instanceof Number number ? number.intValue() : 0;
    return new RpcException(code, status, String.valueOf(error.get("message")), null);
  }

  /** Handles a notification or request from the server. */
  void take(Map<?, ?> message) {
    Object asked = message.get("id");
    Object method = message.get("method");
    if (asked != null) { // A server request, which only older versions send.
      tell(
          "ping".equals(method)
              ? RpcMessage.response(asked, Map.of())
              : RpcMessage.error(asked, RpcException.noMethod(String.valueOf(method))));
    } else if (question.progress() != null && "notifications/progress".equals(method)) {
      question.progress().accept(Untyped.dict(message.get("params")));
    }
  }

  // ------------------------------------------------------------------------- broken streams

  /**
   * Resumes a broken stream. The server has received the request, so no failure here may cause it
   * to be resent.
   */
  private ServerResponse rest(ServerResponse ended) {
    if (!ended.lastEvent().isEmpty()) {
      lastEvent = ended.lastEvent();
    }
    if (terms.isStateless() || lastEvent.isEmpty()) {
      throw lost("the server closed the response without a result");
    }
    Duration pause = Collections.max(List.of(PAUSE_MIN, ended.retry()));
    requests.pause(
        question.limit().allow(pause), end -> question.begun().accept(() -> giveUp(end)));
    HttpHeaders headers = terms.headers();
    headers.set("Last-Event-ID", lastEvent);
    ServerResponse rest = requests.get(headers, question.limit().left());
    question.begun().accept(() -> giveUp(rest::cancel));
    try {
      if (rest.isWelcome()) {
        return rest;
      }
    } catch (ServerFailure failed) {
      throw failed.afterSending();
    }
    throw lost("the server could not resume its interrupted response");
  }

  private static ServerFailure lost(String text) {
    return new ServerFailure(WampUris.NETWORK_FAILURE, text);
  }
}
