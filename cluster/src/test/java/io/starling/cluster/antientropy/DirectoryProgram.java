package io.starling.cluster.antientropy;

import io.starling.cluster.plane.Effects;
import io.starling.cluster.plane.Plane;
import io.starling.cluster.simulation.Program;
import io.starling.cluster.simulation.SimulatedNode;
import io.starling.router.port.RealmSettings;
import io.starling.security.authentication.LoginSecret;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.RealmDocuments;
import io.starling.security.durable.DurableDirectory;
import io.starling.security.durable.DurableSecrets;
import io.starling.security.durable.MergeRules;
import io.starling.security.password.PasswordSettings;
import io.starling.security.password.Passwords;
import io.starling.store.Clock;
import io.starling.store.Delta;
import io.starling.store.Key;
import io.starling.store.MerkleTree;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.Write;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A node with realms in its store. It lays its configuration over them when it has what the others
 * have, or has waited for them in vain.
 */
final class DirectoryProgram implements Program, Replica {

  static final Passwords PASSWORDS =
      new Passwords(PasswordSettings.DEFAULT.withPbkdf2(1).withLengthMin(1));

  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int PART_BYTES = 2000;
  private static final Set<String> UNSHARED = Set.of("store", "declared");

  private final SimulatedNode node;
  private final Map<String, Object> configuration;
  private final Store store;
  private final SecurityDirectory directory = new SecurityDirectory();
  private final DurableDirectory durable;
  private final LoginSecret secret;
  private final Replication replication;

  /** What the store's own thread has told of. */
  private final Queue<List<Write>> written = new ConcurrentLinkedQueue<>();

  private boolean hasDeclared;

  /**
   * Starts with what the disk has.
   *
   * @param configuration the document of a realm
   */
  DirectoryProgram(SimulatedNode node, Map<String, Object> configuration) {
    this.node = node;
    this.configuration = configuration;
    try {
      if (node.program() != null) {
        of(node).close();
      }
      this.store =
          Store.open(
              node.disk(),
              StoreSettings.defaults()
                  .withConflicts(new MergeRules())
                  .withShared(key -> !UNSHARED.contains(key.type()))
                  .withTime(() -> Instant.ofEpochMilli(node.clockMillis())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    store.listen(commit -> written.add(commit.writes().stream().filter(store::isShared).toList()));
    this.durable = DurableDirectory.open(store, directory, RealmSettings::lenient);
    this.secret = LoginSecret.in(new DurableSecrets(durable), this::drawSecret);
    this.replication = new Replication(store.self(), this, node.simulation().now());
    node.simulation().after(PATIENCE.toNanos(), () -> ifRunning(this::declare));
  }

  private byte[] drawSecret() {
    byte[] bytes = new byte[LoginSecret.BYTES];
    node.simulation().random().nextBytes(bytes);
    return bytes;
  }

  /** Returns a key that is derived from the cluster's secret, as a webhook's signing key is. */
  String derivedKey() {
    return HexFormat.of().formatHex(secret.hmac("a key"));
  }

  static DirectoryProgram of(SimulatedNode node) {
    return (DirectoryProgram) node.program();
  }

  /** Gives back what the store takes, when nothing more is to happen. */
  void close() throws IOException {
    store.close();
  }

  SecurityDirectory directory() {
    return directory;
  }

  /** What does not hold of changes that were made at once. */
  List<String> overruled() {
    return durable.overruled();
  }

  /** An administrator changes something. */
  void administer(Consumer<SecurityDirectory> change) {
    durable.run(change);
    tellOthers();
  }

  private void declare() {
    if (!hasDeclared) {
      hasDeclared = true;
      RealmDocuments.Document document =
          new RealmDocuments.Document(
              new HashMap<>(configuration),
              RealmSettings.lenient(Uri.of(String.valueOf(configuration.get("uri")))));
      durable.declare(
          RealmDocuments.read(List.of(document), durable.passwords(PASSWORDS)).realms());
      tellOthers();
    }
  }

  private void ifRunning(Runnable action) {
    if (node.isRunning() && node.program() == this) {
      action.run();
    }
  }

  private void later(Consumer<Effects<DurableMessage>> action) {
    node.simulation().after(0, () -> ifRunning(() -> node.act(0, action)));
  }

  private long now() {
    return node.simulation().now();
  }

  private void tellOthers() {
    for (List<Write> writes = written.poll(); writes != null; writes = written.poll()) {
      List<Write> told = writes;
      if (!told.isEmpty()) {
        later(out -> replication.written(told, now(), out));
      }
    }
  }

  @Override
  public List<Plane<?>> planes() {
    return List.of(new Encoded(replication));
  }

  @Override
  public void settled() {
    if (!hasDeclared
        && replication.gossip().linked() > 0
        && replication.gossip().progress().keySet().stream()
            .allMatch(replication.gossip()::hasCaughtUpWith)) {
      later(_ -> declare());
    }
    tellOthers();
  }

  // The store, which is waited for.

  @Override
  public Clock clock() {
    return store.view().sharedClock();
  }

  @Override
  public Clock kept() {
    return store.kept();
  }

  @Override
  public Delta missing(Clock seen, @Nullable Key after) {
    return store.missing(seen, after, PART_BYTES);
  }

  @Override
  public void apply(List<Write> writes) {
    store.apply(writes).join();
  }

  @Override
  public void merge(Delta part, boolean replaces, Clock complete) {
    (replaces ? store.replace(part, complete) : store.merge(part, complete)).join();
    later(out -> replication.merged(true, now(), out));
  }

  @Override
  public MerkleTree contents() {
    return store.contents();
  }

  @Override
  public void heal(List<Write> theirs, boolean areRight) {
    store.heal(theirs, areRight).join();
  }

  @Override
  public Set<UUID> others() {
    return node.simulation().nodes().stream()
        .filter(other -> other != node && !other.isRetired())
        .map(other -> other.identity().id())
        .collect(Collectors.toSet());
  }

  @Override
  public Clock agreed() {
    return store.view().settled();
  }

  @Override
  public void settle(Clock all) {
    store.settle(all).join();
  }

  @Override
  public void renew(Clock theirs, Clock forgotten) {
    store.renew(theirs, forgotten).join();
    later(out -> replication.merged(true, now(), out));
  }

  @Override
  public void adopt() {
    store.adopt().join();
  }
}
