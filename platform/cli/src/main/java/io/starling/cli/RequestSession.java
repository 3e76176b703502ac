package io.starling.cli;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.wamp.message.WampUris;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * One command's use of a session. It can only call and publish, so it leaves no registration or
 * subscription to a script's next line.
 *
 * <p>Threads: safe for all.
 */
public final class RequestSession implements AutoCloseable {
  private final KeptSessions sessions;
  private final List<?> login;
  private final WampClient client;
  private final AtomicInteger open = new AtomicInteger();
  private volatile boolean isStale;

  RequestSession(KeptSessions sessions, List<?> login, WampClient client) {
    this.sessions = sessions;
    this.login = login;
    this.client = client;
  }

  public CompletableFuture<CallResult> call(CallRequest request) {
    CallEffect effect = new CallEffect(request.procedure(), request.args());
    sessions.closeIf(other -> effect.seesSessions() || effect.mayChangeLogin(other, false));
    if (client.session().map(own -> effect.mayChangeLogin(own, true)).orElse(true)) {
      isStale = true;
    }
    // A callee can pass on the refusal of its own call, although it has done its work.
    return counted(
        effect.reachesCallee() ? client.call(request) : paced(() -> client.call(request)));
  }

  /** Publishes an event with an acknowledgement. */
  public CompletableFuture<OptionalLong> publish(PublishRequest request) {
    return counted(paced(() -> client.publish(request)));
  }

  private <T> CompletableFuture<T> counted(CompletableFuture<T> reply) {
    open.incrementAndGet();
    return reply.whenComplete((_, _) -> open.decrementAndGet());
  }

  /** Waits out a rate limit, which a script's earlier lines may have reached in any session. */
  private <T> CompletableFuture<T> paced(Supplier<CompletableFuture<T>> request) {
    return request
        .get()
        .exceptionallyCompose(
            failure ->
                sessions.isOfScript()
                        && failure instanceof WampException refusal
                        && refusal.uri().equals(WampUris.RATE_LIMITED.text())
                        && refusal.kwargs().containsKey("limit")
                        && refusal.kwargs().get("retry_after_ms") instanceof Number pause
                    ? new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, pause.longValue(), TimeUnit.MILLISECONDS)
                        .thenCompose(_ -> request.get())
                    : CompletableFuture.failedFuture(failure));
  }

  /** Closes the session, unless a script can reuse it. Only closing cancels a pending call. */
  @Override
  public void close() {
    if (isStale || open.get() > 0) {
      client.close();
    } else {
      sessions.keep(login, client);
    }
  }
}
