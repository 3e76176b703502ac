package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.REALM;

import io.starling.client.Registration;
import io.starling.client.SessionListener;
import io.starling.client.Subscription;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.simulator.Simulation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** A client program that reconnects to a random node whenever its session fails. */
abstract class Application {

  static final String USER = "app";

  private static final Duration RETRY = Duration.ofMillis(500);

  private final Cluster cluster;
  private CompletableFuture<Object> sessionEnd = new CompletableFuture<>();
  private boolean isStopped = true;
  private Thread thread;

  Application(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Begins the work of a new session. */
  abstract void joined(WampClient client) throws InterruptedException;

  /** Called when the router has refused the login, or a request of {@link #joined}. */
  void refused(WampException refusal) {
    Simulation.current().log(getClass().getSimpleName() + ": " + refusal.getMessage());
  }

  /** Returns whether the session lasts. */
  final boolean isConnected() {
    return !sessionEnd.isDone();
  }

  final void start() throws InterruptedException {
    if (isStopped) {
      if (thread != null) {
        thread.join();
      }
      isStopped = false;
      thread = Thread.startVirtualThread(this::run);
    }
  }

  final void stop() {
    isStopped = true;
    sessionEnd.complete(null);
  }

  private void run() {
    try {
      while (!isStopped) {
        runSession();
        Thread.sleep(RETRY);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private void runSession() throws InterruptedException {
    CompletableFuture<Object> end = new CompletableFuture<>();
    sessionEnd = end;
    SessionListener listener =
        new SessionListener() {
          @Override
          public void closed(RuntimeException reason) {
            end.complete(null);
          }

          @Override
          public void subscriptionEnded(Subscription subscription, String reason) {
            end.complete(null);
          }

          @Override
          public void registrationEnded(Registration registration, String reason) {
            end.complete(null);
          }
        };
    try (WampClient client = cluster.join(REALM, USER, listener)) {
      joined(client);
      end.join();
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof WampException refusal) {
        refused(refusal);
      }
    }
  }
}
