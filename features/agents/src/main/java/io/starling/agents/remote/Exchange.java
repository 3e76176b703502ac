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
 * One request to a server, and all that comes for it: the result, or a part of it before the
 * connection breaks, and what the server tells or asks meanwhile.
 *
 * <p>Threads: one waits for the result.
 */
final class Exchange {

  /** Before a server is asked again. */
  static final Duration PAUSE_MIN = Duration.ofMillis(250);

  private static final int OK = 200;
  private static final int NOT_FOUND = 404;

  private final ServerRequests requests;
  private final Duration connectTimeout;
  private final Terms terms;
  private final Question question;
  private final long id;

  /** The id of the last event that had one, whichever stream it came by; empty when none had. */
  private String lastEvent = "";

  /** Makes it; {@link #begin} follows. */
  Exchange(
      ServerRequests requests, Duration connectTimeout, Terms terms, Question question, long id) {
    this.requests = requests;
    this.connectTimeout = connectTimeout;
    this.terms = terms;
    this.question = question;
    this.id = id;
  }

  /** Returns what the server knows the request by. */
  long id() {
    return id;
  }

  /**
   * Sends the request.
   *
   * @param params those of the question, with what the terms add
   */
  ServerResponse begin(HttpHeaders headers, Map<String, ?> params) {
    ServerResponse response =
        requests.post(
            headers, RpcMessage.request(id, question.method(), params), question.limit().left());
    question.begun().accept(() -> giveUp(response::cancel));
    return response;
  }

  /** Tells older versions in words what newer ones see by the end of the connection. */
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
   * Waits for the result; a stream that breaks before is taken up again.
   *
   * @throws RpcException when the server refuses the request
   * @throws ServerFailure when there is no answer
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
   * Returns whether an error is about this request, and not about who sends it: the server may have
   * done something then, whatever the status of HTTP is. For a session that is gone, it is 404.
   */
  private boolean hasAnswered(Map<?, ?> message, ServerResponse response) {
    return isAnswer(message) && (terms.session() == null || response.status() != NOT_FOUND);
  }

  /** Returns the error that a message tells. */
  static RpcException refusal(Map<?, ?> message, int status) {
    Map<String, @Nullable Object> error = Untyped.dict(message.get("error"));
    int code = error.get("code") instanceof Number number ? number.intValue() : 0;
    return new RpcException(code, status, String.valueOf(error.get("message")), null);
  }

  /** Takes what comes beside the answer. */
  void take(Map<?, ?> message) {
    Object asked = message.get("id");
    Object method = message.get("method");
    if (asked != null) { // The server asks in turn, as only older versions do.
      tell(
          "ping".equals(method)
              ? RpcMessage.response(asked, Map.of())
              : RpcMessage.error(asked, RpcException.noMethod(String.valueOf(method))));
    } else if (question.progress() != null && "notifications/progress".equals(method)) {
      question.progress().accept(Untyped.dict(message.get("params")));
    }
  }

  // ------------------------------------------------------------------- streams that break off

  /**
   * Takes a stream up again. The server has got the request: whatever it says now, it must not get
   * it again.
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
