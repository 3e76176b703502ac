package io.starling.agents.remote;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.documents.json.Json;
import io.starling.kit.http.ClientTls;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.http.Upstreams;
import io.starling.kit.secret.SecretMask;
import io.starling.kit.secret.SecretRotation;
import io.starling.router.port.Tracer;
import io.starling.settings.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends HTTP requests to one MCP server, with the node's credentials.
 *
 * <p>Threads: safe for all.
 */
final class ServerRequests implements AutoCloseable {

  private static final byte[] NOTHING = {};

  private final Supplier<ToolServerSettings> settings;
  private final Supplier<EventLoop> loops;
  private final int sizeMax;
  private final Upstreams upstreams;
  private volatile Address address;

  /** The cancel actions of pending requests and pauses, which run when the node stops. */
  private final Set<Runnable> ends = ConcurrentHashMap.newKeySet();

  private volatile boolean isClosed;

  /**
   * Opens no connection yet.
   *
   * @param loops supplies the event loops for connections
   * @param sizeMax the maximum message size, in bytes
   */
  ServerRequests(
      Supplier<ToolServerSettings> settings,
      Supplier<EventLoop> loops,
      OutboundPolicy outbound,
      int sizeMax) {
    this.settings = settings;
    this.loops = loops;
    this.sizeMax = sizeMax;
    this.address = Address.of(settings.get().url());
    this.upstreams =
        new Upstreams(
            outbound.unrestricted().using(() -> ClientTls.trusting(settings.get().ca())),
            sizeMax,
            Tracer.NONE,
            Upstreams.Outage.NO_CONNECTION);
  }

  /** Uses another path from now on. */
  void moveTo(String location) {
    address = address.movedTo(location);
  }

  /** Uses the configured path again. */
  void moveBack() {
    address = Address.of(settings.get().url());
  }

  ServerResponse post(HttpHeaders headers, Map<String, ?> message, Duration timeout) {
    headers.set(HttpHeaderNames.CONTENT_TYPE, "application/json");
    headers.set(HttpHeaderNames.ACCEPT, "application/json, text/event-stream");
    byte[] body = Json.write(message).getBytes(StandardCharsets.UTF_8);
    return send(HttpMethod.POST, headers, body, timeout);
  }

  /** Opens an event stream. */
  ServerResponse get(HttpHeaders headers, Duration timeout) {
    headers.set(HttpHeaderNames.ACCEPT, "text/event-stream");
    return send(HttpMethod.GET, headers, NOTHING, timeout);
  }

  private ServerResponse send(
      HttpMethod method, HttpHeaders headers, byte[] body, Duration timeout) {
    Address to = address;
    EventLoop loop = loops.get();
    ServerResponse serverResponse = new ServerResponse(to, sizeMax, logIn(headers), loop);
    Upstreams.Request request =
        new Upstreams.Request(
            method,
            to.target(),
            headers,
            body,
            settings.get().connectTimeout(),
            timeout,
            0,
            serverResponse);
    return serverResponse.of(untilClosed(upstreams.send(loop, to.host(), request)));
  }

  /** Adds the node's credentials, and returns the mask that removes them from the response. */
  private SecretMask logIn(HttpHeaders headers) {
    List<Secret> sent = new ArrayList<>();
    ToolServerSettings current = settings.get();
    Secret token = current.token();
    if (token != null) {
      sent.add(present(token));
      headers.set(HttpHeaderNames.AUTHORIZATION, "Bearer " + sent.getLast().reveal());
    }
    current
        .headers()
        .forEach(
            (name, value) -> {
              sent.add(present(value));
              headers.set(name, sent.getLast().reveal());
            });
    return SecretMask.forData(sent);
  }

  /**
   * Waits before a retry.
   *
   * @param begun receives the action that cancels the wait
   * @throws ServerFailure if the wait is cancelled, for example because the node stops
   */
  void pause(Duration time, Consumer<Runnable> begun) {
    CompletableFuture<@Nullable Void> waiting =
        untilClosed(
            new CompletableFuture<@Nullable Void>()
                .completeOnTimeout(null, time.toNanos(), TimeUnit.NANOSECONDS));
    begun.accept(() -> waiting.cancel(false));
    try {
      waiting.join();
    } catch (CancellationException gone) {
      throw ServerFailure.cancelled();
    }
  }

  private <T extends @Nullable Object> CompletableFuture<T> untilClosed(
      CompletableFuture<T> coming) {
    Runnable end = () -> coming.cancel(false);
    ends.add(end);
    CompletableFuture<?> _ = coming.whenComplete((_, _) -> ends.remove(end));
    if (isClosed) {
      end.run();
    }
    return coming;
  }

  /** Rereads a secret's file, which can be rotated while the node runs. */
  private static Secret present(Secret secret) {
    return secret.file() == null
        ? secret
        : Secret.of(SecretRotation.reread(secret).reveal().strip()).replacing(secret);
  }

  @Override
  public void close() {
    isClosed = true;
    ends.forEach(Runnable::run);
    upstreams.close();
  }
}
