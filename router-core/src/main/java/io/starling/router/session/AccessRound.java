package io.starling.router.session;

import io.starling.router.memory.TopicMatch;
import io.starling.router.realm.AccessRequest;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The reauthorizations that share one check of a loop's sessions.
 *
 * <p>Threads: belongs to one loop.
 */
final class AccessRound {

  /**
   * The rounds of a lane run one after another.
   *
   * @param authid null for all users
   * @param isBulk whether the rounds check more than one user or some URIs. They can take long, so
   *     other rounds do not wait for them
   */
  record Lane(@Nullable String authid, boolean isBulk) {
    static final Lane URIS = new Lane(null, false);
    static final Lane BULK = new Lane(null, true);
  }

  final Lane lane;

  /** Waits for the reviews. */
  final Confirmations checks = new Confirmations(this::report);

  /** Waits for the reviews, and for the requests whose questions this round has outdated. */
  final Confirmations end;

  private final List<Confirmations> callers = new ArrayList<>();
  private final NavigableSet<String> uris = new TreeSet<>();
  private boolean hasAllUris;

  AccessRound(Lane lane, Consumer<AccessRound> onEnd) {
    this.lane = lane;
    this.end = new Confirmations(_ -> onEnd.accept(this));
  }

  /** Adds a reauthorization. A null URI means all URIs. */
  void add(@Nullable Uri uri, Confirmations caller) {
    caller.expect();
    callers.add(caller);
    if (uri == null) {
      hasAllUris = true;
    } else if (!lane.isBulk) {
      uris.add(uri.text());
    }
  }

  /**
   * Only the authorizer knows which patterns depend on a URI, so all are checked. {@link Lane#URIS}
   * takes the likely ones, and leaves the rest to {@link Lane#BULK}.
   */
  boolean includes(AccessRequest request) {
    if (hasAllUris) {
      return true;
    }
    if (request.match() != MatchPolicy.EXACT) {
      return !lane.equals(Lane.URIS)
          || hasUriAtOrBelow(TopicMatch.beginning(request.match(), request.uri()).text());
    }
    Uri room = request.room();
    return uris.contains(request.uri().text()) || (room != null && uris.contains(room.text()));
  }

  private boolean hasUriAtOrBelow(String prefix) {
    String next = uris.ceiling(prefix);
    return (next != null && next.startsWith(prefix))
        || (prefix.endsWith(".") && uris.contains(prefix.substring(0, prefix.length() - 1)));
  }

  private void report(boolean isConfirmed) {
    callers.forEach(caller -> caller.arrived(isConfirmed));
    end.arrived(true);
  }
}
