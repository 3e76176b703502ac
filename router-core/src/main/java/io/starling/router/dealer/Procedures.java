package io.starling.router.dealer;

import io.starling.router.diagnostics.traffic.MeasuredProcedures;
import io.starling.router.heap.Lease;
import io.starling.router.heap.RemoteRouteMemory;
import io.starling.router.heap.UserShares;
import io.starling.router.loop.Stamps;
import io.starling.router.port.Descriptions;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Route.Offering;
import io.starling.router.realm.RoutingIds;
import io.starling.router.routing.PatternTable;
import io.starling.router.routing.PersistentMap;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A realm's local and remote registrations. Every loop reads an immutable snapshot without a lock,
 * and changes replace it in the realm's short write section.
 *
 * <p>Threads: safe for all.
 */
public final class Procedures {

  /**
   * All registrations.
   *
   * @param lastResorts the registrations of last-resort callees; an ordinary one can have the same
   *     URI
   */
  private record Snapshot(
      PatternTable<Registration> byUri,
      PatternTable<Registration> lastResorts,
      PersistentMap<Long, Registration> byId,
      long version) {

    static final Snapshot EMPTY =
        new Snapshot(PatternTable.empty(), PatternTable.empty(), PersistentMap.empty(), 0);

    /** Returns the same tables with a new version, after a callee's details have changed. */
    Snapshot next() {
      return new Snapshot(byUri, lastResorts, byId, version + 1);
    }

    /** Returns the registration that a callee with these options belongs to, or null. */
    @Nullable Registration find(RegisterOptions options, Uri uri) {
      return (options.isLastResort() ? lastResorts : byUri).get(options.match(), uri);
    }

    void forEach(Consumer<Registration> consumer) {
      for (MatchPolicy match : MatchPolicy.values()) {
        byUri.forEach(match, consumer);
        lastResorts.forEach(match, consumer);
      }
    }

    /** Adds, replaces or removes the registration of a URI. Null stands for none. */
    Snapshot replace(@Nullable Registration old, @Nullable Registration next) {
      PersistentMap<Long, Registration> ids = byId;
      for (int i = 0; old != null && i < old.size(); i++) {
        if (next == null || next.id != old.callee(i).registration) {
          ids = ids.remove(old.callee(i).registration);
        }
      }
      for (int i = 0; next != null && i < next.size(); i++) {
        if (i == 0 || next.id != next.callee(i).registration) {
          ids = ids.put(next.callee(i).registration, next);
        }
      }
      if (next != null) {
        return next.isLastResort
            ? new Snapshot(byUri, lastResorts.put(next.match, next.uri, next), ids, version + 1)
            : new Snapshot(byUri.put(next.match, next.uri, next), lastResorts, ids, version + 1);
      }
      if (old == null) {
        return this;
      }
      return old.isLastResort
          ? new Snapshot(byUri, lastResorts.remove(old.match, old.uri), ids, version + 1)
          : new Snapshot(byUri.remove(old.match, old.uri), lastResorts, ids, version + 1);
    }
  }

  private final Object writeSection;
  private final Uri realm;
  private final RoutingIds ids;
  private final RemoteRoutes nodes;
  private final RemoteRouteMemory memory;
  private final Predicate<Uri> decidesAccess;
  private final Stamps orders;
  private final Contenders contenders = new Contenders();
  private final DisplacedCallees displaced = new DisplacedCallees();

  /** The memory of each user's calls that wait for a callee, on all loops. */
  final UserShares waitingBytes = new UserShares();

  final BondyOptions bondyOptions = new BondyOptions();

  private final MeasuredProcedures measured = new MeasuredProcedures();

  private volatile Snapshot snapshot = Snapshot.EMPTY;

  /**
   * Creates an empty table.
   *
   * @param writeSection the lock of the realm's write section
   * @param nodes announces this node's callees
   * @param decidesAccess selects the procedures whose calls no pattern registration gets
   */
  public Procedures(
      Object writeSection,
      Uri realm,
      RoutingIds ids,
      RemoteRoutes nodes,
      RemoteRouteMemory memory,
      Predicate<Uri> decidesAccess) {
    this.writeSection = writeSection;
    this.realm = realm;
    this.ids = ids;
    this.nodes = nodes;
    this.memory = memory;
    this.decidesAccess = decidesAccess;
    this.orders = new Stamps(nodes);
  }

  /** Returns the counts of the procedures that have their own metrics. */
  public MeasuredProcedures measured() {
    return measured;
  }

  /** Runs work under the realm's lock, which orders it with all other changes. */
  void inWriteSection(Runnable work) {
    synchronized (writeSection) {
      work.run();
    }
  }

  /** Returns the name by which other nodes know the realm. */
  Uri clusterName() {
    return realm;
  }

  /** Returns a number that rises with every change. */
  public long version() {
    return snapshot.version;
  }

  /** Returns the registration of exactly this policy and procedure or pattern, or null. */
  @Nullable Registration find(MatchPolicy match, Uri uri) {
    Snapshot now = snapshot;
    Registration found = now.byUri.get(match, uri);
    return found != null ? found : now.lastResorts.get(match, uri);
  }

  /** Returns the registration that a callee with these options belongs to, or null. */
  @Nullable Registration find(RegisterOptions options, Uri uri) {
    return snapshot.find(options, uri);
  }

  /** Visits all registrations, in no particular order. */
  void forEach(Consumer<Registration> consumer) {
    snapshot.forEach(consumer);
  }

  /** Returns the routes that the table has now. */
  public OfferingSnapshot routes() {
    synchronized (writeSection) {
      List<Callee> keptOut = new ArrayList<>(displaced.all());
      keptOut.addAll(contenders.all());
      return new OfferingSnapshot(snapshot::forEach, keptOut);
    }
  }

  /** Returns the number of registrations. */
  public int size() {
    Snapshot now = snapshot;
    int size = 0;
    for (MatchPolicy match : MatchPolicy.values()) {
      size += now.byUri.size(match) + now.lastResorts.size(match);
    }
    return size;
  }

  /**
   * Returns the registration that a call goes to (WAMP, "Pattern-based Registrations"). That is
   * never a pattern if the procedure decides access, because a pattern needs no exact grant.
   */
  @Nullable Registration match(Uri procedure) {
    Snapshot now = snapshot;
    Registration found = now.byUri.matchBest(procedure);
    Registration best = found != null ? found : now.lastResorts.matchBest(procedure);
    return best != null && best.match != MatchPolicy.EXACT && decidesAccess.test(procedure)
        ? now.lastResorts.get(MatchPolicy.EXACT, procedure)
        : best;
  }

  /** Returns whether any registration matches a procedure; from any thread. */
  public boolean isRegistered(Uri procedure) {
    return match(procedure) != null;
  }

  /** Returns whether a procedure has callees, but all are detached; from any thread. */
  public boolean isDetached(Uri procedure) {
    Registration registration = match(procedure);
    return registration != null && registration.isDetached();
  }

  /** Returns the current state of a registration, or null if it has ended. */
  @Nullable Registration get(long id) {
    return snapshot.byId.get(id);
  }

  // ------------------------------------------------------------------------- callees of this node

  /**
   * Adds a callee.
   *
   * @param beforeSwap runs in the write section before the callee becomes visible, so that what it
   *     queues precedes the first invocation
   * @return why the callee cannot be added, or null when it was
   */
  @Nullable String add(
      Uri uri,
      Lease<RegisterOptions> leased,
      Participant participant,
      Invocations home,
      Consumer<LocalCallee> beforeSwap) {
    RegisterOptions options = leased.value();
    synchronized (writeSection) {
      dropUnreachable(options, uri);
      Snapshot now = snapshot;
      Registration present = now.find(options, uri);
      String conflict = present == null ? null : conflict(present, options, participant);
      if (conflict != null) {
        return conflict;
      }
      long unixMillis = home.loop().unixMillis();
      long order = orders.next(unixMillis);
      long id = present != null ? present.id : newId(now, options, uri, order);
      LocalCallee callee = new LocalCallee(id, order, uri, leased, participant, home);
      beforeSwap.accept(callee);
      put(now, present, callee, unixMillis);
      // Other nodes know a callee by its session, so a later withdrawal would remove the new one.
      LocalCallee replaced = displaced.find(options, uri, callee.session());
      if (replaced != null) {
        withdraw(replaced);
      }
      tell(callee, true);
      return null;
    }
  }

  private void put(Snapshot now, @Nullable Registration present, Callee callee, long created) {
    Registration next =
        present == null ? new Registration(created, callee) : present.with(callee, created);
    snapshot = now.replace(present, next);
  }

  private long newId(Snapshot now, RegisterOptions options, Uri uri, long order) {
    return ids.registration(options.match(), uri, order, id -> now.byId.get(id) != null);
  }

  private static @Nullable String conflict(
      Registration present, RegisterOptions options, Participant participant) {
    if (present.policy != options.invoke()) {
      return present.uri
          + " is already registered with the invocation policy "
          + present.policy.wireName();
    }
    if (present.policy == InvocationPolicy.SINGLE) {
      return "registered already: " + present.uri;
    }
    return present.has(participant) ? "already registered by this session: " + present.uri : null;
  }

  /** Removes a callee, and its registration if it was the last one. */
  void remove(LocalCallee callee) {
    synchronized (writeSection) {
      take(callee);
      withdraw(callee);
    }
  }

  private void withdraw(LocalCallee callee) {
    displaced.remove(callee);
    tell(callee, false);
    callee.isWithdrawn = true;
  }

  /** Sets and announces a callee's description; null removes it. */
  void describe(LocalCallee callee, @Nullable Map<String, Object> description) {
    synchronized (writeSection) {
      callee.description = description;
      snapshot = snapshot.next();
      tell(callee, true);
    }
  }

  /** Marks a callee as detached or connected, on all nodes. */
  void setDetached(LocalCallee callee, boolean isDetached) {
    synchronized (writeSection) {
      callee.isDetached = isDetached;
      snapshot = snapshot.next();
      Registration present = find(callee.options, callee.uri);
      if (present != null && present.has(callee.participant)) { // Unless it has been replaced.
        tell(callee, true);
      }
    }
  }

  /**
   * Makes room for a new callee, if it has {@code force_reregister} or if all the callees that
   * conflict with it are detached. Call it in the write section, just before {@link #add}. Other
   * nodes do the same when they hear of the new callee.
   *
   * @return the local callees to evict
   */
  List<LocalCallee> makeRoom(RegisterOptions options, Uri uri) {
    Registration present = find(options, uri);
    if (present == null
        || mayJoin(present, options)
        || !(options.forceReregister() || present.isDetached())) {
      return List.of();
    }
    List<LocalCallee> losers = new ArrayList<>();
    displace(present, null, losers);
    return losers;
  }

  /** Announces whether this node has a callee now. */
  public void announceAgain(Offering offering) {
    synchronized (writeSection) {
      Registration present = find(offering.options(), offering.uri());
      LocalCallee callee =
          present != null && present.find(offering.session()) instanceof LocalCallee local
              ? local
              : displaced.find(offering.options(), offering.uri(), offering.session());
      if (callee == null || callee.order != offering.order()) {
        nodes.changed(realm, offering, false);
      }
      if (callee != null) {
        tell(callee, true);
      }
    }
  }

  private static RegisterOptions told(LocalCallee callee) {
    Map<String, Object> description = callee.description;
    RegisterOptions options = callee.options;
    Map<String, String> labels = Labels.of(callee);
    if (description == null
        && labels.isEmpty()
        && options.attributes().isEmpty()
        && !callee.isDetached) {
      return options;
    }
    Map<String, Object> shared = new HashMap<>();
    if (description != null) {
      shared.put(Descriptions.OPTION, description);
    }
    if (!labels.isEmpty()) {
      shared.put(Labels.OPTION, labels);
    }
    Object locality = options.attributes().get(Locality.OPTION);
    if (locality != null) {
      shared.put(Locality.OPTION, locality);
    }
    for (String flag : BondyOptions.OF_CALLEES) {
      if (BondyOptions.isSet(options, flag)) {
        shared.put(flag, true);
      }
    }
    if (callee.isDetached) {
      shared.put(RemoteCallee.DETACHED, true);
    }
    RegisterOptions told =
        options.withAttributes(shared).withForceReregister(options.forceReregister());
    return options.isLastResort() ? told.asLastResort() : told;
  }

  private void tell(LocalCallee callee, boolean there) {
    if (nodes.tag() >= 0 && !callee.isWithdrawn) {
      Registration present = find(callee.options, callee.uri);
      nodes.changed(
          realm,
          new Offering(
              callee.uri,
              told(callee),
              callee.order,
              present == null ? 0 : present.created,
              callee.registration,
              callee.session(),
              features(callee)),
          there);
    }
  }

  private static Set<Feature> features(LocalCallee callee) {
    Set<Feature> features = EnumSet.allOf(Feature.class);
    features.removeIf(feature -> !callee.has(feature));
    return features;
  }

  // ------------------------------------------------------------------------ callees of other nodes

  /**
   * Applies another node's added and removed callees. Conflicts arise when two nodes register
   * without knowing of each other. The older callees then win, unless only the newer ones are
   * connected or have {@code force_reregister}.
   *
   * @return the local callees to evict
   */
  List<LocalCallee> install(RemoteNode owner, List<Offering> come, List<Offering> gone) {
    List<LocalCallee> losers = new ArrayList<>();
    synchronized (writeSection) {
      for (Offering offering : gone) {
        RemoteCallee callee = find(owner, offering);
        if (callee != null) {
          take(callee);
        } else {
          contenders.remove(owner, offering);
        }
      }
      for (Offering offering : come) {
        orders.seen(offering.order());
        RemoteCallee present = find(owner, offering);
        if (present != null && present.order == offering.order()) {
          present.update(offering);
          snapshot = snapshot.next();
        } else {
          contenders.remove(owner, offering);
          enter(new RemoteCallee(owner, offering, memory), losers);
        }
      }
    }
    return losers;
  }

  private @Nullable RemoteCallee find(RemoteNode owner, Offering offering) {
    Registration present = find(offering.options(), offering.uri());
    return present != null
            && present.find(offering.session()) instanceof RemoteCallee callee
            && callee.node.equals(owner)
        ? callee
        : null;
  }

  private void enter(RemoteCallee callee, List<LocalCallee> losers) {
    Snapshot now = snapshot;
    Registration present = now.find(callee.options, callee.uri);
    if (present == null || mayJoin(present, callee.options)) {
      put(now, present, callee, callee.created);
    } else if (prevails(callee, present)) {
      displace(present, new Registration(callee.created, callee), losers);
    } else {
      contenders.add(callee);
    }
  }

  private static boolean prevails(Callee callee, Registration present) {
    Callee first = present.callee(0);
    if (callee.isDetached != present.isDetached()) {
      return !callee.isDetached;
    }
    boolean isOlder = callee.order <= first.order;
    return isOlder ? !first.options.forceReregister() : callee.options.forceReregister();
  }

  private void displace(Registration old, @Nullable Registration next, List<LocalCallee> losers) {
    snapshot = snapshot.replace(old, next);
    for (int i = 0; i < old.size(); i++) {
      switch (old.callee(i)) {
        case LocalCallee local -> {
          displaced.add(local);
          losers.add(local);
        }
        case RemoteCallee remote -> contenders.add(remote);
      }
    }
  }

  /**
   * Removes an unreachable node's callees early, so that REGISTER need not wait for the cleanup.
   */
  private void dropUnreachable(RegisterOptions options, Uri uri) {
    Registration present = find(options, uri);
    for (int i = 0; present != null && i < present.size(); i++) {
      if (present.callee(i) instanceof RemoteCallee callee && !callee.node.isReachable()) {
        take(callee);
      }
    }
  }

  private static boolean mayJoin(Registration present, RegisterOptions options) {
    return present.policy == options.invoke() && present.policy != InvocationPolicy.SINGLE;
  }

  /** Removes a callee. If that ends the registration, contenders can take over. */
  private void take(Callee callee) {
    if (callee instanceof RemoteCallee remote) {
      remote.release();
    }
    Snapshot now = snapshot;
    Registration present = now.find(callee.options, callee.uri);
    Registration next = present == null ? null : present.without(callee);
    snapshot = now.replace(present, next);
    if (next == null) {
      contenders.take(callee.options, callee.uri).forEach(one -> enter(one, List.of()));
    }
  }

  /** Removes the callees of an unreachable node. */
  public void forget(RemoteNode owner) {
    List<RemoteCallee> lost = new ArrayList<>();
    forEach(
        registration -> {
          for (int i = 0; i < registration.size(); i++) {
            if (registration.callee(i) instanceof RemoteCallee callee
                && callee.node.equals(owner)) {
              lost.add(callee);
            }
          }
        });
    synchronized (writeSection) {
      contenders.forget(owner);
    }
    for (RemoteCallee callee : lost) {
      synchronized (writeSection) {
        take(callee);
      }
    }
  }
}
