package io.starling.client.session;

import io.starling.wamp.message.Error;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.ProtocolViolation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait for an answer, and the one counter of request ids (WAMP, "IDs": 1, 2, 3
 * and so on, for all request types together).
 */
final class Requests {

  /** Not an open-addressing map: with consecutive ids, each removal would scan all entries. */
  private final Map<Long, Pending> pending = new LinkedHashMap<>();

  private final MessageSink sink;
  private long lastId;

  Requests(MessageSink sink) {
    this.sink = sink;
  }

  /** Returns the id of the request to be sent next. */
  long nextId() {
    return Ids.next(lastId);
  }

  /**
   * Sends a request with the id {@link #nextId()}. The id counts as used only when the message
   * could be encoded, so that a payload that cannot be expressed leaves no gap in the ids.
   */
  void send(Message request, @Nullable Pending awaited) {
    sink.send(request);
    lastId = nextId();
    if (awaited != null) {
      pending.put(lastId, awaited);
    }
  }

  /** Handles a success reply to a request other than CALL. Ignores a late one. */
  void answered(MessageType requestType, long id, Message reply) {
    if (find(requestType, id) instanceof Pending.Request<?> request) {
      pending.remove(id);
      request.answered(reply);
    }
  }

  /** Returns the open call with an id, or null if it has already ended. */
  @Nullable OpenCall openCall(long id) {
    return find(MessageType.CALL, id) instanceof Pending.Call call ? call.open() : null;
  }

  /** Handles an ERROR. Ignores a late one. */
  void refused(Error error) {
    Pending request = find(error.requestType(), error.request());
    if (request != null) {
      pending.remove(error.request());
      request.refused(error);
    }
  }

  /** Removes a request, so that its reply is ignored. */
  void forget(long id) {
    pending.remove(id);
  }

  /** Fails all pending requests, because the session has ended. */
  void lost(SessionEnd end) {
    List<Pending> all = new ArrayList<>(pending.values());
    pending.clear();
    all.forEach(request -> request.lost(end));
  }

  boolean areAllCalls() {
    return pending.values().stream().allMatch(Pending.Call.class::isInstance);
  }

  boolean hasPublication() {
    return pending.values().stream().anyMatch(it -> it.requestType() == MessageType.PUBLISH);
  }

  int size() {
    return pending.size();
  }

  private @Nullable Pending find(MessageType requestType, long id) {
    Pending request = pending.get(id);
    if (request == null) {
      if (id > lastId) {
        throw new ProtocolViolation(
            "the router answered request " + id + ", but the last request sent was " + lastId);
      }
      return null;
    }
    if (request.requestType() != requestType) {
      throw new ProtocolViolation(
          "request "
              + id
              + " is a "
              + request.requestType()
              + ", but the router answered it as a "
              + requestType);
    }
    return request;
  }
}
