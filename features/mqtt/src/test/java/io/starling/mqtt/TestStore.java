package io.starling.mqtt;

import io.starling.mqtt.persistent.Host;
import io.starling.mqtt.persistent.SessionSettings;
import io.starling.mqtt.persistent.SessionStore;
import io.starling.mqtt.persistent.SimulatedHost;
import io.starling.mqtt.persistent.StoreExecutor;
import io.starling.mqtt.persistent.state.DelayedWill;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.session.SessionCounterpart;
import io.starling.mqtt.session.StoreChannel;
import io.starling.router.Router;
import io.starling.router.port.Principal;
import io.starling.router.port.SessionPeers;
import io.starling.security.directory.NameHistory;
import io.starling.security.model.Resource;
import io.starling.store.disk.SimulatedDisk;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The session store of a {@link TestBroker}, on a simulated disk and in the broker's thread. */
final class TestStore extends SimulatedHost implements StoreExecutor {

  private static final AtomicLong STARTS = new AtomicLong();

  private final long origin = STARTS.incrementAndGet();
  private final SessionStore store;
  private final String name;
  private final Executor tasks;
  private final Queue<Consumer<SessionStore>> commands = new ArrayDeque<>();
  private SessionPeers.@Nullable Services router;
  private @Nullable StoreChannel channel;
  private final Map<String, NameHistory> names = new HashMap<>();
  private BiPredicate<Principal.Rights, Resource> mayRead = (_, _) -> true;
  private long rightsVersion;
  private int incarnation;
  private boolean hasPower = true;
  private boolean isStalled;
  private boolean hasAllChanges = true;
  private boolean isClusterComplete = true;

  TestStore(
      String name,
      SessionSettings settings,
      SimulatedDisk disk,
      Executor tasks,
      LongSupplier elapsedNanos) {
    super(disk, () -> elapsedNanos.getAsLong() / 1_000_000);
    this.store = new SessionStore(settings, this, 1 << 20);
    this.name = name;
    this.tasks = tasks;
  }

  void start(Router started) {
    router = started.keepSessions(new SessionCounterpart(this));
    channel = new StoreChannel(started, this);
    try {
      store.load();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    store.start(Set.of());
  }

  /** Stops without writing anything, and returns what is on the disk. */
  SimulatedDisk cutPower() {
    hasPower = false;
    return disk().restart();
  }

  boolean hasPower() {
    return hasPower;
  }

  /** Runs an action while the store takes no turns. */
  void stallDuring(Runnable action) {
    isStalled = true;
    action.run();
    isStalled = false;
    execute(_ -> {});
  }

  /** Sets the other live nodes, and whether no member is missing. */
  void follow(Set<String> others, boolean isComplete) {
    isClusterComplete = isComplete;
    execute(running -> running.setNodes(others));
  }

  /** Deletes a user. The name can log in again at once, as a new user. */
  void deleteUser(String user) {
    setHistory(user, new NameHistory(0, latestMillis(), 0));
  }

  void setHistory(String user, NameHistory history) {
    names.put(user, history);
    execute(running -> running.deletedOwners().userDeleted(user));
  }

  void expireDeletion(String user) {
    names.remove(user);
  }

  long createdMillis(String user) {
    return historyOf(user).heldSinceMillis();
  }

  private NameHistory historyOf(String user) {
    return names.getOrDefault(user, NameHistory.NONE);
  }

  /** Deletes the realm, and creates it again. The router keeps the old one open. */
  void deleteRealm() {
    incarnation++;
  }

  @Override
  public int incarnation(String realm) {
    return incarnation;
  }

  /** Sets whether this node has fetched the other nodes' stores. */
  void setHasAllChanges(boolean hasAll) {
    hasAllChanges = hasAll;
  }

  @Override
  public NameHistory historyOf(String realm, String user) {
    return historyOf(user);
  }

  @Override
  public boolean hasAllChanges() {
    return hasAllChanges;
  }

  /** Sets which messages are queued for filtered subscriptions. */
  void filterBy(BiPredicate<Principal.Rights, Resource> grants) {
    mayRead = grants;
    rightsVersion++;
  }

  @Override
  public long rightsVersion(String realm) {
    return rightsVersion;
  }

  @Override
  public boolean mayRead(String realm, Principal.Rights client, Uri pattern, MatchPolicy match) {
    return mayRead.test(client, new Resource(pattern, match));
  }

  @Override
  public boolean isClusterComplete() {
    return isClusterComplete;
  }

  @Override
  public void send(String node, byte[] message) {
    Objects.requireNonNull(channel).send(node, message);
  }

  @Override
  public String nodeName() {
    return name;
  }

  @Override
  public long origin() {
    return origin;
  }

  @Override
  public void execute(Consumer<SessionStore> command) {
    commands.add(command);
    tasks.execute(this::turn);
  }

  @Override
  public void later(Runnable task) {
    execute(_ -> task.run());
  }

  private void turn() {
    if (commands.isEmpty() || !hasPower || isStalled) {
      return;
    }
    store.beginTurn();
    while (!commands.isEmpty()) {
      commands.remove().accept(store);
    }
    if (store.endTurn()) {
      execute(_ -> {});
    }
  }

  @Override
  public SessionStore store() {
    return store;
  }

  @Override
  public Host host() {
    return this;
  }

  @Override
  public void afterEventsOf(String node, String realm, Runnable then) {
    Objects.requireNonNull(channel).afterEventsOf(node, realm, then);
  }

  @Override
  public void publishWill(Owner owner, DelayedWill will, Runnable then) {
    SessionCounterpart.publishWill(
        this, Objects.requireNonNull(router), owner, will, () -> execute(_ -> then.run()));
  }
}
