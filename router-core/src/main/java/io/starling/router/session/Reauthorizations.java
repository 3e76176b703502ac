package io.starling.router.session;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.port.Principal;
import io.starling.router.session.AccessRound.Lane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Merges a realm's reauthorizations into {@linkplain AccessRound rounds}, so that their cost does
 * not grow with the rate of calls. One sweep at a time starts all rounds whose lanes are free.
 *
 * <p>Threads: belongs to one loop.
 */
final class Reauthorizations {

  /** How long a slow round can delay the next one of its lane. */
  private static final Duration TURN_MAX = Duration.ofSeconds(10);

  private final class Turn extends Timer {
    final AccessRound round;

    Turn(AccessRound round) {
      this.round = round;
    }

    @Override
    public void expired(long nowNanos) {
      release(round);
    }
  }

  private final LocalRealm realm;
  private final Loop loop;
  private final Map<Lane, AccessRound> waiting = new LinkedHashMap<>();
  private final Map<Lane, Turn> running = new HashMap<>();

  /** The rounds of the current sweep. */
  private final Map<Lane, AccessRound> starting = new LinkedHashMap<>();

  private boolean isBusy;

  Reauthorizations(LocalRealm realm) {
    this.realm = realm;
    this.loop = realm.loop();
  }

  /**
   * Drops the decisions in a scope, and checks this loop's sessions and tasks.
   *
   * @param then is told whether every check got an answer
   */
  void add(AccessScope scope, Consumer<Boolean> then) {
    Confirmations rounds = new Confirmations(then);
    if (scope.authid() != null || scope.uri() != null) {
      nextRound(new Lane(scope.authid(), false)).add(scope.uri(), rounds);
    }
    if (scope.authid() == null) {
      nextRound(Lane.BULK).add(scope.uri(), rounds);
    }
    rounds.arrived(true);
    sweepLater();
  }

  private AccessRound nextRound(Lane lane) {
    return waiting.computeIfAbsent(lane, _ -> new AccessRound(lane, this::release));
  }

  private void release(AccessRound round) {
    Turn turn = running.get(round.lane);
    if (turn != null && turn.round.equals(round)) {
      running.remove(round.lane);
      loop.timers().cancel(turn);
      sweepLater();
    }
  }

  private void sweepLater() {
    if (!isBusy && !running.keySet().containsAll(waiting.keySet())) {
      isBusy = true;
      loop.defer(this::sweep);
    }
  }

  private void sweep() {
    starting.putAll(waiting);
    starting.keySet().removeAll(running.keySet());
    starting.forEach(
        (lane, round) -> {
          Turn turn = new Turn(round);
          waiting.remove(lane);
          running.put(lane, turn);
          loop.timers().schedule(turn, loop.now() + TURN_MAX.toNanos());
        });
    realm
        .authorizer()
        .evict((who, request) -> roundsOf(who).stream().anyMatch(it -> it.includes(request)));
    realm.reviews().checkTasks(this::roundsOf);
    new Sweep(realm, this::check, this::swept).begin();
  }

  private List<AccessRound> roundsOf(Principal who) {
    List<AccessRound> rounds = new ArrayList<>();
    for (Lane lane : List.of(new Lane(who.authid(), false), Lane.URIS, Lane.BULK)) {
      AccessRound round = starting.get(lane);
      if (round != null) {
        rounds.add(round);
      }
    }
    return rounds;
  }

  /** If a check throws, its rounds stay unconfirmed. */
  private int check(Session session) {
    List<AccessRound> rounds = roundsOf(session.principal());
    rounds.forEach(round -> round.checks.expect());
    int work = 1;
    for (AccessRound round : rounds) {
      if (realm.authorizer().covers(session)) {
        session.access().outdate(round);
      }
      work += realm.reviews().check(session, round);
      round.checks.arrived(true);
    }
    return work;
  }

  private void swept() {
    starting.values().forEach(round -> round.checks.arrived(true));
    starting.clear();
    isBusy = false;
    sweepLater();
  }
}
