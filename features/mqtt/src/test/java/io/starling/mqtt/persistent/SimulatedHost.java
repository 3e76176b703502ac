package io.starling.mqtt.persistent;

import io.starling.kit.data.ClusterContact;
import io.starling.mqtt.persistent.state.DelayedWill;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.router.heap.NodeMemory;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Passage;
import io.starling.router.port.Principal;
import io.starling.security.directory.NameHistory;
import io.starling.store.disk.SimulatedDisk;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalSettings;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node that is alone, with a simulated disk and clock. Subclasses add a network. */
public class SimulatedHost implements Host {

  private static final long EPOCH_MILLIS = 1_800_000_000_000L;

  private final NodeMemory.Pool pool = NodeMemory.separatePool(64 << 20);
  private final MemoryBudget budget = new MemoryBudget(32 << 20, 8 << 20);
  private final SimulatedDisk disk;
  private final LongSupplier elapsedMillis;
  private final Map<Loss, Long> losses = new EnumMap<>(Loss.class);

  private final Set<@Nullable String> victims = new HashSet<>();

  public SimulatedHost(SimulatedDisk disk, LongSupplier elapsedMillis) {
    this.disk = disk;
    this.elapsedMillis = elapsedMillis;
  }

  public MemoryBudget budget() {
    return budget;
  }

  public SimulatedDisk disk() {
    return disk;
  }

  /** Returns the names under which losses were counted. */
  public Set<@Nullable String> victims() {
    return victims;
  }

  public Map<Loss, Long> losses() {
    return losses;
  }

  @Override
  public String nodeName() {
    return "node";
  }

  @Override
  public String zone() {
    return "";
  }

  @Override
  public long origin() {
    return 1;
  }

  @Override
  public long uptimeMillis() {
    return elapsedMillis.getAsLong();
  }

  @Override
  public long latestMillis() {
    return EPOCH_MILLIS + uptimeMillis();
  }

  @Override
  public long earliestMillis() {
    return latestMillis();
  }

  @Override
  public ClusterContact clusterContact() {
    return ClusterContact.SETTLED;
  }

  @Override
  public boolean mayMemberReturn() {
    return !isClusterComplete();
  }

  @Override
  public boolean isClusterComplete() {
    return true;
  }

  @Override
  public void send(String node, byte[] message) {
    throw new IllegalStateException("there is no node " + node);
  }

  @Override
  public boolean hasJournal() {
    return !disk.list().isEmpty();
  }

  @Override
  public Journal openJournal() throws IOException {
    return Journal.open(
        disk,
        new JournalSettings(
            256 << 10, 0, Long.MAX_VALUE, Duration.ofDays(10_000), true, new UUID(0, origin())));
  }

  @Override
  public NodeMemory.Pool sessionPool() {
    return pool;
  }

  @Override
  public MemoryAccount deliveries(String realm) {
    return budget.account(Uri.of(realm), MemoryHolder.DELIVERIES);
  }

  @Override
  public void later(Runnable task) {
    throw new IllegalStateException("there is no store");
  }

  @Override
  public int incarnation(String realm) {
    return 0;
  }

  @Override
  public NameHistory historyOf(String realm, String user) {
    return NameHistory.NONE;
  }

  @Override
  public boolean hasAllChanges() {
    return true;
  }

  @Override
  public boolean hasAccount(Owner owner) {
    return owner.user() != null;
  }

  @Override
  public long rightsVersion(String realm) {
    return 0;
  }

  @Override
  public boolean mayRead(String realm, Principal.Rights client, Uri pattern, MatchPolicy match) {
    throw new IllegalStateException("there are no grants");
  }

  @Override
  public void afterEventsOf(String node, String realm, Runnable then) {
    then.run();
  }

  @Override
  public void publishWill(Owner owner, DelayedWill will, Runnable then) {
    throw new IllegalStateException("there is no router for a will");
  }

  @Override
  public boolean isTracing() {
    return false;
  }

  @Override
  public void trace(Uri realm, Supplier<List<Passage>> passages) {
    throw new AssertionError("nothing is traced");
  }

  @Override
  public void lost(@Nullable String realm, @Nullable String queue, Loss cause, long messages) {
    if (messages > 0) {
      victims.add(queue);
      losses.merge(cause, messages, Long::sum);
    }
  }

  @Override
  public boolean hasEarlyJournal() {
    return false;
  }

  @Override
  public Journal openEarlyJournal() throws IOException {
    throw new AssertionError("this host has always met its cluster");
  }
}
