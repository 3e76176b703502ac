package io.starling.client;

import io.starling.wamp.message.WampUris;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The users of a presence room, kept current across reconnects; see {@link Presence#watch}.
 *
 * <p>May be used from any thread.
 */
public final class PresenceWatch implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(PresenceWatch.class);
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Set<String> FINAL_ERRORS =
      Set.of(WampUris.NOT_AUTHORIZED.text(), WampUris.INVALID_URI.text());

  private final ClientCore core;
  private final String topic;
  private final PresenceListener listener;
  private final PresenceList list = new PresenceList(this::report);
  private final SessionListener sessionEvents = new SessionEvents();
  private final CompletableFuture<PresenceWatch> firstSnapshot = new CompletableFuture<>();
  private final AtomicBoolean hasDroppedEvents = new AtomicBoolean();
  private volatile @Nullable Subscription subscription;
  private volatile boolean isSynced;
  private volatile boolean isClosed;

  // These belong to the subscription's lane, which thus orders events, pages and reconnects.
  private boolean isLoading;
  private int attempt;

  PresenceWatch(ClientCore core, String topic, PresenceListener listener) {
    this.core = core;
    this.topic = topic;
    this.listener = listener;
  }

  CompletableFuture<PresenceWatch> start() {
    CompletableFuture<?> ignored =
        core.verbs()
            .subscribe(SubscribeRequest.to("starling.presence.room." + topic), new Changes())
            .whenComplete(
                (made, failure) -> {
                  if (failure != null) {
                    firstSnapshot.completeExceptionally(failure);
                    return;
                  }
                  subscription = made;
                  core.addListener(sessionEvents);
                  inLane(this::load);
                });
    return firstSnapshot;
  }

  /** Returns the room's topic. */
  public String topic() {
    return topic;
  }

  /** Returns the users by name, as an unmodifiable view that follows the room. */
  public Map<String, PresenceUser> users() {
    return list.users();
  }

  /** Returns false from the loss of a session until the next snapshot, and after the end. */
  public boolean isSynced() {
    return isSynced && !isClosed;
  }

  /** Stops watching. It does not leave the room. */
  @Override
  public void close() {
    isClosed = true;
    core.removeListener(sessionEvents);
    CompletableFuture<?> ignored = Objects.requireNonNull(subscription).unsubscribe();
  }

  private final class Changes implements EventHandler {

    @Override
    public void handle(Event event) {
      received(event);
    }

    /** A watch loads a new snapshot after a gap, so the application misses nothing. */
    @Override
    public void gap(Gap gap) {
      if (isSynced || isLoading) {
        load();
      }
    }
  }

  private void inLane(Runnable task) {
    Objects.requireNonNull(subscription)
        .lane()
        .add(
            () -> {
              if (!isClosed) {
                task.run();
              }
            });
  }

  /** Ignores events while neither loading nor synced, because the next snapshot is newer. */
  private void received(Event event) {
    Map<?, ?> batch = (Map<?, ?>) Objects.requireNonNull(event.value());
    if (isLoading) {
      list.buffer(batch);
    } else if (isSynced && !list.apply(batch)) {
      load();
    }
  }

  private void suspend() {
    attempt++;
    isLoading = false;
    list.reset();
    setSynced(false);
  }

  private void load() {
    suspend();
    hasDroppedEvents.set(false);
    isLoading = true;
    requestPage(null);
  }

  private void requestPage(@Nullable String after) {
    int requested = attempt;
    CompletableFuture<?> ignored =
        core.verbs()
            .call(CallRequest.to("starling.presence.get").withArgs(topic, after))
            .result()
            .whenComplete(
                (result, failure) ->
                    inAttempt(
                        requested,
                        failure == null ? () -> addPage(result) : () -> failed(failure)));
  }

  private void inAttempt(int expected, Runnable task) {
    inLane(
        () -> {
          if (attempt == expected) {
            task.run();
          }
        });
  }

  private void addPage(CallResult result) {
    String next = list.addPage((Map<?, ?>) Objects.requireNonNull(result.value()));
    if (next != null) {
      requestPage(next);
    } else if (!list.finishSnapshot()) {
      load();
    } else {
      isLoading = false;
      setSynced(true);
      // Not in the lane, where the caller's dependent actions would block all events.
      core.dispatcher().run(this::completeStart);
    }
  }

  private void completeStart() {
    if (!firstSnapshot.complete(this) && firstSnapshot.isCompletedExceptionally()) {
      close();
    }
  }

  private void failed(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (attempt == 1 || (cause instanceof WampException e && FINAL_ERRORS.contains(e.uri()))) {
      end(cause instanceof RuntimeException known ? known : new CompletionException(cause));
      return;
    }
    suspend();
    int waiting = attempt;
    CompletableFuture.delayedExecutor(RETRY.toMillis(), TimeUnit.MILLISECONDS)
        .execute(() -> inAttempt(waiting, this::load));
  }

  private void end(RuntimeException cause) {
    suspend();
    report(each -> each.ended(cause));
    close();
    core.dispatcher().fail(firstSnapshot, cause);
  }

  private void setSynced(boolean synced) {
    if (isSynced != synced) {
      isSynced = synced;
      report(each -> each.syncChanged(synced));
    }
  }

  /** A listener's exception must not stop the rest of a batch from being applied. */
  private void report(Consumer<PresenceListener> call) {
    try {
      if (!isClosed) {
        call.accept(listener);
      }
    } catch (RuntimeException e) {
      LOG.atWarn().setCause(e).addKeyValue("topic", topic).log("a presence listener failed");
    }
  }

  private final class SessionEvents implements SessionListener {

    @Override
    public void joined(SessionInfo session) {
      inLane(PresenceWatch.this::load);
    }

    @Override
    public void lost(RuntimeException cause, Duration delay) {
      inLane(PresenceWatch.this::suspend);
    }

    @Override
    public void eventDropped(Subscription of, long dropped) {
      if (of.equals(subscription) && !hasDroppedEvents.getAndSet(true)) {
        inLane(PresenceWatch.this::load);
      }
    }

    @Override
    public void subscriptionEnded(Subscription ended, String reason) {
      if (ended.equals(subscription)) {
        String text = "the router stopped sending presence changes for " + topic;
        inLane(() -> end(new WampException(WampException.Caused.of(reason, text))));
      }
    }

    @Override
    public void closed(RuntimeException cause) {
      inLane(() -> end(cause));
    }
  }
}
