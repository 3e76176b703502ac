package io.starling.agents.remote;

import io.starling.agents.rpc.RpcException;
import io.starling.kit.session.ServingSession;
import io.starling.router.loop.GuardedWork;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one server's tools registered in a realm. It joins the realm, lists and registers the
 * tools, and refreshes them after a change notification.
 *
 * <p>While the server is unreachable, its procedures stay registered and calls fail, because
 * outages are often short.
 *
 * <p>Threads: {@link #run} blocks its thread; the rest is safe for all.
 */
final class ToolServer implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(ToolServer.class);

  /** The problem reported before the first connection attempt. */
  static final String NOT_YET = "not connected yet";

  private static final Duration PAUSE_MIN = Duration.ofMillis(200);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(30);

  private final String name;
  private final ToolServerSettings settings;
  private final McpClient client;
  private final Function<Runnable, CompletableFuture<ServingSession>> realm;
  private final ToolList list;
  private final ToolCalls calls;
  private final ServedTools tools;
  private final CountDownLatch stopped = new CountDownLatch(1);

  /** Each permit requests an early refresh. */
  private final Semaphore news = new Semaphore(0);

  /** The most recent tool list. */
  private Map<Uri, RemoteTool> known = Map.of();

  private @Nullable ServingSession session;
  private volatile Runnable deafen = () -> {};
  private volatile @Nullable String problem = NOT_YET;
  private boolean isConnected;

  /** The retry delay that the server has requested. */
  private Duration wish = Duration.ZERO;

  /** The backoff for reopening the notification stream. */
  private final Backoff.Retries streams = pauses();

  private volatile boolean isListening;
  private volatile long deafUntil = System.nanoTime();

  /**
   * Creates an importer that is not yet running.
   *
   * @param realm joins the realm; its argument runs when that session ends
   */
  ToolServer(
      String name,
      ToolServerSettings settings,
      McpClient client,
      Function<Runnable, CompletableFuture<ServingSession>> realm) {
    this.name = name;
    this.settings = settings;
    this.client = client;
    this.realm = realm;
    this.list = new ToolList(name, settings, client);
    this.calls = new ToolCalls(name, settings, client, list, news::release);
    this.tools = new ServedTools(name, calls);
  }

  /** Returns why its tools cannot be called; null when they can. */
  @Nullable String problem() {
    return problem;
  }

  ServedTools tools() {
    return tools;
  }

  ToolCalls calls() {
    return calls;
  }

  @Override
  public void run() {
    GuardedWork looks = new GuardedWork("agents-tools");
    AtomicBoolean isReached = new AtomicBoolean();
    Backoff.Retries pauses = pauses();
    Duration pause = Duration.ZERO;
    try {
      while (!stopped.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
        wish = Duration.ZERO;
        news.drainPermits(); // This refresh covers all earlier requests.
        if (looks.attempt(() -> isReached.set(look())) && isReached.get()) {
          long looked = System.nanoTime();
          boolean isTold = news.tryAcquire(rest(looked), TimeUnit.NANOSECONDS);
          pause =
              isTold ? pauses.next(Duration.ofNanos(System.nanoTime() - looked)) : Duration.ZERO;
        } else {
          pause = Collections.max(List.of(pauses.next(), wish));
        }
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }

  private static Backoff.Retries pauses() {
    return Backoff.doubling(PAUSE_MIN, PAUSE_MAX).start(new Random());
  }

  /** Returns the nanoseconds until the next refresh, unless a notification arrives. */
  private long rest(long now) {
    long refresh = settings.refresh().toNanos();
    return client.tellsOfTools() && !isListening
        ? Math.clamp(deafUntil - now, 0, refresh)
        : refresh;
  }

  /** Stops refreshing. Open calls continue. */
  void stop() {
    stopped.countDown();
    deafen.run();
    news.release();
  }

  // -------------------------------------------------------------------------------- refresh

  /** Refreshes the tool list, and returns whether that succeeded. */
  private boolean look() throws InterruptedException {
    try {
      ServingSession present = join();
      if (!isConnected) {
        client.connect();
        isConnected = true;
      }
      known = list.read(TimeLimit.of(settings.callTimeout()));
      tools.take(present, known);
      listen();
    } catch (ServerFailure.Busy busy) {
      wish = busy.pause();
      failed(busy.text());
      return false;
    } catch (ServerFailure | RpcException away) {
      isConnected = false;
      failed(String.valueOf(away.getMessage()));
      return false;
    } catch (RuntimeException unfit) { // An external server can send anything.
      LOG.atWarn()
          .setCause(unfit)
          .addKeyValue("server", name)
          .log("an MCP server's response cannot be processed");
      isConnected = false;
      failed("the server's response cannot be processed; see the log");
      return false;
    }
    if (problem != null) {
      problem = null;
      LOG.atInfo()
          .addKeyValue("server", name)
          .addKeyValue("realm", settings.realm())
          .addKeyValue("tools", tools.size())
          .log("an MCP server's tools are registered as procedures");
    }
    return true;
  }

  private void failed(String reason) {
    if (!reason.equals(problem) && stopped.getCount() > 0) {
      LOG.atWarn()
          .addKeyValue("server", name)
          .addKeyValue("address", Address.of(settings.url()))
          .addKeyValue("error", reason)
          .log("the tools of an MCP server cannot be called");
    }
    problem = reason;
  }

  private ServingSession join() {
    ServingSession present = session;
    if (present == null || !present.isOpen()) {
      try {
        present = realm.apply(news::release).join();
      } catch (CompletionException failed) {
        Throwable why = failed.getCause() == null ? failed : failed.getCause();
        throw ServerFailure.away(
            "the realm " + settings.realm() + " cannot be joined: " + FailureText.of(why));
      }
      session = present;
      tools.take(present, known); // The server may be unreachable or busy.
    }
    return present;
  }

  // -------------------------------------------------------------------------- notifications

  private void listen() {
    if (client.tellsOfTools() && !isListening && System.nanoTime() - deafUntil >= 0) {
      isListening = true;
      Thread.startVirtualThread(this::hear);
    }
  }

  private void hear() {
    long began = System.nanoTime();
    Duration pause = Duration.ZERO;
    try {
      pause = client.listen(news::release, cancel -> deafen = cancel);
    } catch (ServerFailure.Busy busy) {
      pause = busy.pause();
    } catch (ServerFailure broken) {
      // The next refresh shows whether the server is reachable.
    } catch (RpcException refused) {
      // The server has no notification stream, so only the periodic refresh remains.
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
    long ended = System.nanoTime();
    Duration next = streams.next(Duration.ofNanos(ended - began));
    deafUntil = ended + Collections.max(List.of(pause, next)).toNanos();
    isListening = false;
    news.release();
  }
}
