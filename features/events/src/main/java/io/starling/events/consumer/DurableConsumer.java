package io.starling.events.consumer;

import io.starling.events.consumer.Report.State;
import io.starling.kit.assignment.Lease;
import io.starling.kit.report.Status;
import io.starling.wamp.uri.Uri;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A consumer as this node knows it: what was said of it, what nodes have written of it, and what
 * this one does if it drives the consumer.
 *
 * <p>Threads: belongs to the one thread of {@link Consumers}; what is volatile may be read by all.
 */
final class DurableConsumer {

  /**
   * What tells it from others.
   *
   * @param name unique in the realm
   */
  record FullName(Uri realm, String name) {

    @Override
    public String toString() {
      return name + " in " + realm;
    }
  }

  private final FullName id;

  /** The name of this node. */
  private final String node;

  /** What nodes have written, by their names. */
  private final Map<String, Report> reports = new ConcurrentHashMap<>();

  /** What of other nodes is in what this one knows to be done. */
  private final Set<Report> merged = new HashSet<>();

  private final Set<Attempts.OverdueCall> overdueCalls = ConcurrentHashMap.newKeySet();

  private volatile @Nullable Definition definition;
  private volatile @Nullable Dispatch dispatch;

  /** What is done as far as this node knows, and of which {@link Definition#made}. */
  private @Nullable Acknowledged done;

  private long made;
  private long epoch;
  private volatile boolean isOwned;
  private State state = State.NEW;

  DurableConsumer(FullName id, String node) {
    this.id = id;
    this.node = node;
  }

  FullName id() {
    return id;
  }

  @Nullable Definition definition() {
    return definition;
  }

  void define(@Nullable Definition said) {
    definition = said;
  }

  @Nullable Dispatch dispatch() {
    return dispatch;
  }

  Map<String, Report> reports() {
    return reports;
  }

  /** Returns whether nobody needs to remember it. */
  boolean isGone() {
    return definition == null && dispatch == null && reports.isEmpty();
  }

  void setLease(@Nullable Lease<Report> lease) {
    isOwned = lease != null;
    epoch = lease == null ? epoch : lease.epoch();
  }

  /** Returns whether this node may run the consumer. */
  boolean isOwned() {
    return isOwned;
  }

  /** Chooses the owner as nodes with cluster protocol 4 do: the present one, while it is up. */
  String legacyOwner(Set<String> up) {
    Set<String> driving = new HashSet<>();
    Set<String> free = new HashSet<>();
    for (String each : up) {
      Report report = reports.get(each);
      if (report == null) {
        free.add(each);
      } else if (!report.hasLeft()) {
        driving.add(each);
      }
    }
    return Stream.of(driving, free, up)
        .filter(some -> !some.isEmpty())
        .flatMap(some -> some.stream().min(Comparator.comparingInt(this::rank)).stream())
        .findFirst()
        .orElse("");
  }

  /** Spreads consumers over nodes. */
  private int rank(String each) {
    int hash = (id.realm() + " " + id.name() + " " + each).hashCode() * 0x9E37_79B9;
    return hash ^ hash >>> 16;
  }

  // ---------------------------------------------------------------------------- what is done

  /** Returns whether another node has done something that this one does not know. */
  boolean hasNews() {
    Definition present = definition;
    return present != null
        && others().anyMatch(one -> one.made() == present.made() && !merged.contains(one));
  }

  private Stream<Report> others() {
    return reports.values().stream().filter(report -> !report.node().equals(node));
  }

  /**
   * Continues from the progress that all nodes have saved, and returns whether that changes what
   * this node would report. No dispatch may be running.
   */
  boolean restore(Definition said) {
    boolean hasChanged = made != said.made();
    if (hasChanged) {
      made = said.made();
      done = said.position() == null ? null : Acknowledged.upTo(said.position());
      state = State.NEW;
      merged.clear();
    }
    boolean isRestarted = hasChanged;
    for (Report report : reports.values()) {
      boolean isOwnEcho = !isRestarted && report.node().equals(node);
      if (report.made() == made && !isOwnEcho && merged.add(report)) {
        done = done == null ? report.acknowledged() : done.merged(report.acknowledged());
        state = report.state();
        hasChanged = true;
      }
    }
    merged.retainAll(reports.values());
    return hasChanged;
  }

  /** Creates the next dispatch, after {@link #restore}. */
  Dispatch begin(Definition said, Surroundings surroundings, Dispatch.Listener listener) {
    Dispatch begun = new Dispatch(said, done, state, overdueCalls, surroundings, listener);
    dispatch = begun;
    return begun;
  }

  /** Takes down what was done, when it is over. */
  void end(Dispatch over) {
    done = over.acknowledged();
    state = over.state();
    dispatch = null;
  }

  /**
   * Returns what this node has to write down; null when it knows nothing.
   *
   * @param hasLeft whether it drives the consumer no more
   */
  @Nullable Report report(boolean hasLeft) {
    Dispatch present = dispatch;
    Acknowledged known = present == null ? done : present.acknowledged();
    return known == null
        ? null
        : new Report(
            id.name(),
            node,
            made,
            epoch,
            hasLeft,
            known,
            present == null ? state : present.state());
  }

  /** Returns the nodes whose reports say nothing that is not in that of this node. */
  List<String> outdated() {
    return others()
        .filter(report -> report.made() != made || merged.contains(report))
        .map(Report::node)
        .toList();
  }

  /** Returns what the node has written that drives it; null when none has. */
  @Nullable Report latest() {
    Definition said = definition;
    return reports.values().stream()
        .filter(report -> said != null && report.made() == said.made())
        .max(
            Comparator.comparingLong(Report::epoch)
                .thenComparing(report -> !report.hasLeft())
                .thenComparing(Report::node))
        .orElse(null);
  }

  /** Returns what nodes have written to be done; null when it has not begun. From any thread. */
  @Nullable Acknowledged reported(Definition said) {
    return reports.values().stream()
        .filter(report -> report.made() == said.made())
        .map(Report::acknowledged)
        .reduce(Acknowledged::merged)
        .orElse(null);
  }

  /** Like {@link #reported}, with the progress that this node has not saved yet. */
  @Nullable Acknowledged processed(Definition said) {
    Dispatch present = dispatch;
    Acknowledged saved = reported(said);
    Acknowledged latest =
        present == null || present.definition().made() != said.made()
            ? null
            : present.acknowledged();
    if (saved == null || latest == null) {
      return saved == null ? latest : saved;
    }
    return saved.merged(latest);
  }

  /**
   * Returns its saved state for {@code starling status}; empty if it is deleted. From any thread.
   */
  Optional<Status> status() {
    Report latest = latest();
    State saved = latest == null ? State.NEW : latest.state();
    return Optional.ofNullable(definition).map(said -> saved.status(said));
  }

  /** Returns whether its last dispatch was blocked. */
  boolean isWaiting() {
    return state.waits() != null;
  }

  /** Records why it cannot run, and returns whether that is new. */
  boolean waitFor(String reason) {
    State before = state;
    state = state.waiting(reason);
    return !state.equals(before);
  }
}
