package io.starling.cli;

import io.starling.client.AbortException;
import io.starling.client.ConnectionException;
import io.starling.client.SessionInfo;
import io.starling.client.WampClient;
import io.starling.wamp.message.WampUris;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The sessions that a script keeps between its lines, one for each login. A session is kept only
 * while a new one would give the same results.
 *
 * <p>Threads: safe for all.
 */
public final class KeptSessions {
  private static final int KEPT_MAX = 16;
  private static final ScopedValue<KeptSessions> OF_SCRIPT = ScopedValue.newInstance();

  private final int capacity;
  private final SequencedMap<List<?>, WampClient> idle = new LinkedHashMap<>();

  private KeptSessions(int capacity) {
    this.capacity = capacity;
  }

  /** Runs a script, whose commands share their sessions. */
  public static <T, X extends Throwable> T during(ScopedValue.CallableOp<T, X> script) throws X {
    KeptSessions sessions = new KeptSessions(KEPT_MAX);
    try {
      return ScopedValue.where(OF_SCRIPT, sessions).call(script);
    } finally {
      sessions.closeAll();
    }
  }

  /** Returns the sessions of this thread's script. Outside a script, no session is kept. */
  public static KeptSessions current() {
    return OF_SCRIPT.orElse(new KeptSessions(0));
  }

  boolean isOfScript() {
    return capacity > 0;
  }

  /**
   * Returns the kept session of a login, or else a new one.
   *
   * @param connect logs in, or throws a {@link CompletionException}
   */
  synchronized RequestSession open(List<?> login, Supplier<WampClient> connect) {
    closeIf(_ -> false);
    WampClient kept = idle.remove(login);
    return new RequestSession(this, login, kept == null ? logIn(connect) : kept);
  }

  /** The kept sessions can be the reason that a limit on sessions or connections is reached. */
  private WampClient logIn(Supplier<WampClient> connect) {
    try {
      return connect.get();
    } catch (CompletionException e) {
      boolean mayBeFull =
          e.getCause() instanceof ConnectionException
              || (e.getCause() instanceof AbortException refusal
                  && refusal.uri().equals(WampUris.LIMIT_EXCEEDED.text()));
      if (idle.isEmpty() || !mayBeFull) {
        throw e;
      }
      closeAll();
      return connect.get();
    }
  }

  synchronized void keep(List<?> login, WampClient client) {
    WampClient replaced = idle.put(login, client);
    if (replaced != null) {
      replaced.close();
    } else if (idle.size() > capacity) {
      idle.pollFirstEntry().getValue().close();
    }
  }

  /** Closes all sessions that no command is using. */
  public void closeAll() {
    closeIf(_ -> true);
  }

  /** Closes the idle sessions that match, and the clients that have lost their session. */
  synchronized void closeIf(Predicate<SessionInfo> matches) {
    idle.values()
        .removeIf(
            client -> {
              boolean ends = client.session().map(matches::test).orElse(true);
              if (ends) {
                client.close();
              }
              return ends;
            });
  }
}
