package io.starling.agents;

import io.starling.agents.offer.NameHolder;
import io.starling.agents.rpc.RpcMessage;
import io.starling.documents.json.Json;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A session of an agent that speaks a version of MCP before 2026-07-28.
 *
 * <p>Threads: safe for all.
 */
final class AgentSession {

  /** The approximate bytes per session, excluding the capabilities. */
  private static final int SIZE = 2 << 10;

  /** The maximum number of response streams that a client can resume. */
  private static final int STREAMS_MAX = 32;

  /**
   * The client that owns a session.
   *
   * @param user empty for anonymous clients
   * @param address an anonymous client's address; null for a user, who may connect from anywhere
   */
  record Owner(Uri realm, String user, NameHolder holder, @Nullable String address) {

    static Owner of(AgentRequest agentRequest) {
      String user = agentRequest.login().get().user();
      return new Owner(
          agentRequest.realm(),
          user,
          agentRequest.holder(),
          user.isEmpty() ? agentRequest.exchange().address() : null);
    }

    /** Compares two owners, ignoring their addresses. */
    boolean isSameUser(Owner other) {
      return realm.equals(other.realm) && user.equals(other.user) && holder.equals(other.holder);
    }
  }

  final String id;
  final Owner owner;

  /** Stored as JSON, which needs less memory than a map. */
  private final String capabilities;

  /** The stream of notifications that belong to no request. */
  final EventLog news;

  final WatchList watched;

  /** The cancel actions of running requests, by request id. */
  final Map<Object, Runnable> running = new ConcurrentHashMap<>();

  /** The time of last use, in nanoseconds. Guarded by {@link AgentSessions}. */
  long used;

  /** Whether this node closed the notification stream, so that the agent may have missed some. */
  final AtomicBoolean wasInterrupted = new AtomicBoolean();

  volatile String logLevel = "debug";
  volatile boolean hasEnded;

  private final KeptEvents kept;
  private final AtomicLong lastId = new AtomicLong();
  private final Map<Object, CompletableFuture<Map<String, @Nullable Object>>> asked =
      new ConcurrentHashMap<>();

  private final Map<String, EventLog> streams =
      Collections.synchronizedMap(
          new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, EventLog> eldest) {
              if (size() > STREAMS_MAX) {
                eldest.getValue().forgetAll();
                return true;
              }
              return false;
            }
          });

  AgentSession(
      String id, Owner owner, Map<String, ?> capabilities, AgentLimits limits, KeptEvents kept) {
    this.id = id;
    this.owner = owner;
    this.capabilities = Json.write(capabilities);
    this.watched = new WatchList(owner, limits);
    this.kept = kept;
    this.news = new EventLog("news", kept);
  }

  /** Returns the approximate bytes used, excluding watched resources and events. */
  int size() {
    return SIZE + capabilities.length();
  }

  Map<String, ?> capabilities() {
    return Untyped.dict(Json.read(capabilities));
  }

  /** Creates a resumable stream for the response to a request. */
  EventLog newStream() {
    String name = "s" + lastId.incrementAndGet();
    EventLog stream = new EventLog(name, kept);
    streams.put(name, stream);
    return stream;
  }

  /** Returns the stream that an event id belongs to, or null if it was evicted. */
  @Nullable EventLog streamOf(String eventId) {
    String name = EventLog.nameIn(eventId);
    return name.equals("news") ? news : streams.get(name);
  }

  /** Sends a request to the client. The future completes with its response. */
  CompletableFuture<Map<String, @Nullable Object>> ask(
      EventLog stream, String method, Map<String, ?> params) {
    String request = "q" + lastId.incrementAndGet();
    CompletableFuture<Map<String, @Nullable Object>> answer = new CompletableFuture<>();
    asked.put(request, answer);
    CompletableFuture<?> _ = answer.whenComplete((_, _) -> asked.remove(request));
    stream.send(Json.write(RpcMessage.request(request, method, params)));
    return answer;
  }

  /** Completes a request to the client. An error, which has a null result, counts as "cancel". */
  void answered(Object request, @Nullable Map<String, @Nullable Object> result) {
    CompletableFuture<Map<String, @Nullable Object>> waiting = asked.get(request);
    if (waiting != null) {
      waiting.complete(result == null ? Map.of("action", "cancel") : result);
    }
  }

  /** Ends the session, cancels its open requests and releases its memory. */
  void end() {
    hasEnded = true;
    news.end();
    new HashSet<>(running.values()).forEach(Runnable::run);
    asked.values().forEach(waiting -> waiting.cancel(false));
    watched.close();
    news.forgetAll();
    List.copyOf(streams.values()).forEach(EventLog::forgetAll);
  }
}
