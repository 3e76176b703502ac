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

  /** About what one takes besides what its agent can do. */
  private static final int SIZE = 2 << 10;

  /** How many streams are kept for clients that come back. */
  private static final int STREAMS_MAX = 32;

  /**
   * Whose session it is.
   *
   * @param user empty for all who do not say who they are
   * @param address of those; null for users, who may be anywhere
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

    /** Returns whether it is the same user, wherever they are. */
    boolean isSameUser(Owner other) {
      return realm.equals(other.realm) && user.equals(other.user) && holder.equals(other.holder);
    }
  }

  final String id;
  final Owner owner;

  /** As JSON, which takes less than a map. */
  private final String capabilities;

  /** What comes without a request. */
  final EventLog news;

  /** The resources that the agent watches. */
  final WatchList watched;

  /** What interrupts running requests, by their ids. */
  final Map<Object, Runnable> running = new ConcurrentHashMap<>();

  /** When it was used last; belongs to {@link AgentSessions}. */
  long used;

  /** Whether this node has ended the stream of news, so that the agent may have missed some. */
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

  /** About what it takes besides the resources that it watches, and events. */
  int size() {
    return SIZE + capabilities.length();
  }

  /** Returns what the agent can do. */
  Map<String, ?> capabilities() {
    return Untyped.dict(Json.read(capabilities));
  }

  /** Returns a stream for the answer to a request. */
  EventLog newStream() {
    String name = "s" + lastId.incrementAndGet();
    EventLog stream = new EventLog(name, kept);
    streams.put(name, stream);
    return stream;
  }

  /** Returns the stream that an event was of; null when it is forgotten. */
  @Nullable EventLog streamOf(String eventId) {
    String name = EventLog.nameIn(eventId);
    return name.equals("news") ? news : streams.get(name);
  }

  /** Asks the client something, and returns its answer when it comes. */
  CompletableFuture<Map<String, @Nullable Object>> ask(
      EventLog stream, String method, Map<String, ?> params) {
    String request = "q" + lastId.incrementAndGet();
    CompletableFuture<Map<String, @Nullable Object>> answer = new CompletableFuture<>();
    asked.put(request, answer);
    CompletableFuture<?> _ = answer.whenComplete((_, _) -> asked.remove(request));
    stream.send(Json.write(RpcMessage.request(request, method, params)));
    return answer;
  }

  /** Takes an answer of the client. */
  void answered(Object request, @Nullable Map<String, @Nullable Object> result) {
    CompletableFuture<Map<String, @Nullable Object>> waiting = asked.get(request);
    if (waiting != null) {
      waiting.complete(result == null ? Map.of("action", "cancel") : result);
    }
  }

  /** Ends it: nobody waits for it any more. */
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
