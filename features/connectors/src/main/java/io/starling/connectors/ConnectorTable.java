package io.starling.connectors;

import io.starling.connectors.call.CallCounts;
import io.starling.connectors.call.RequestShare;
import io.starling.connectors.call.RunningConnector;
import io.starling.connectors.document.Connector;
import io.starling.connectors.document.Procedure;
import io.starling.kit.Messaging;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler.Change;
import io.starling.kit.report.Losses;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Services;
import io.starling.security.authentication.LoginSecret;
import io.starling.settings.Secret;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The procedures that this node's connectors serve. Each realm has an immutable snapshot, so a call
 * never sees half an edit. Thread-safe, with one writer.
 */
final class ConnectorTable implements Services {

  private record Entry(Procedure procedure, Service service) {}

  private record Snapshot(
      SortedMap<String, RunningConnector> connectors, Map<Uri, Entry> procedures) {}

  private static final Snapshot EMPTY = new Snapshot(new TreeMap<>(), Map.of());

  private final Losses losses;
  private final LoginSecret loginSecret;
  private final Messaging messaging;
  private final Map<Uri, Snapshot> realms = new ConcurrentHashMap<>();
  private final AtomicLong version = new AtomicLong();

  ConnectorTable(Losses losses, LoginSecret loginSecret, Messaging messaging) {
    this.losses = losses;
    this.loginSecret = loginSecret;
    this.messaging = messaging;
  }

  void apply(List<Change<Connector>> changes) {
    Map<Uri, SortedMap<String, RunningConnector>> edited = new HashMap<>();
    for (Change<Connector> change : changes) {
      Document<Connector> document = Objects.requireNonNullElse(change.after(), change.before());
      SortedMap<String, RunningConnector> connectors =
          edited.computeIfAbsent(document.realm(), realm -> new TreeMap<>(of(realm).connectors));
      RunningConnector before = connectors.remove(document.id());
      if (before != null) {
        before.close();
      }
      if (change.after() != null) {
        CallCounts counts = before == null ? new CallCounts() : before.counts();
        RequestShare share = before == null ? newShare(connectors.values()) : before.share();
        List<Secret> tokens = before == null ? List.of() : before.sentTokens();
        connectors.put(
            document.id(),
            new RunningConnector(document, losses, loginSecret, messaging, counts, share, tokens));
      } else if (before != null) {
        losses.forget(before.subject());
      }
    }
    edited.forEach((realm, connectors) -> realms.compute(realm, (_, _) -> snapshot(connectors)));
    version.incrementAndGet();
  }

  private RequestShare newShare(Collection<RunningConnector> others) {
    return others.isEmpty()
        ? new RequestShare(messaging.budget().limit(MemoryHolder.CONNECTORS))
        : others.iterator().next().share().sibling();
  }

  /** Both sides of a partition may have claimed a URI. All nodes then choose the same connector. */
  private static @Nullable Snapshot snapshot(SortedMap<String, RunningConnector> connectors) {
    Map<Uri, Entry> procedures = new HashMap<>();
    for (RunningConnector connector : connectors.values()) {
      for (Procedure procedure : connector.document().procedures()) {
        procedures.putIfAbsent(procedure.uri(), new Entry(procedure, connector.service(procedure)));
      }
    }
    return connectors.isEmpty() ? null : new Snapshot(connectors, procedures);
  }

  private Snapshot of(Uri realm) {
    return realms.getOrDefault(realm, EMPTY);
  }

  @Nullable RunningConnector connector(Uri realm, String name) {
    return of(realm).connectors.get(name);
  }

  Stream<RunningConnector> all() {
    return realms.values().stream().flatMap(realm -> realm.connectors.values().stream());
  }

  @Override
  public @Nullable Service find(Uri realm, Uri procedure) {
    Entry entry = realms.isEmpty() ? null : of(realm).procedures.get(procedure);
    return entry == null ? null : entry.service;
  }

  @Override
  public void describe(Uri realm, BiConsumer<Uri, Map<String, Object>> visitor) {
    for (Entry entry : of(realm).procedures.values()) {
      Map<String, Object> description = entry.procedure.description();
      if (description != null) {
        visitor.accept(entry.procedure.uri(), description);
      }
    }
  }

  @Override
  public long version() {
    return version.get();
  }
}
