package io.starling.node.storage;

import io.starling.administration.backup.EventArchive;
import io.starling.kit.data.Damage;
import io.starling.kit.data.Holding;
import io.starling.kit.data.Span;
import io.starling.kit.data.StoredData;
import io.starling.kit.report.Subject;
import io.starling.store.Actor;
import io.starling.store.Clock;
import io.starling.store.Store;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;

/** The lifecycle of the store, which all nodes replicate in full. Its items are changes. */
public record StoreData(Store store, Uri masterRealm) implements StoredData {

  public static Subject subjectIn(Uri masterRealm) {
    return new Subject(masterRealm, "store", "changes");
  }

  @Override
  public List<Holding> holdings() {
    Clock onDisk = store.kept();
    List<Span> spans =
        onDisk.actors().stream()
            .map(it -> Span.of(Span.State.STORED, sequenceOf(it), 1, onDisk.head(it)))
            .toList();
    return List.of(Holding.everywhere(subjectIn(masterRealm), spans));
  }

  @Override
  public List<Damage> damage() {
    return store.cuts().stream()
        .map(cut -> Damage.of(subjectIn(masterRealm), cut, Damage.Replicas.EVERYWHERE))
        .toList();
  }

  private static long sequenceOf(Actor actor) {
    return actor.node().getLeastSignificantBits() + actor.generation();
  }

  /** A node fetches the store before it starts its features; see {@code ClusterJoin}. */
  @Override
  public boolean isRebuilding() {
    return false;
  }

  /** Linked nodes compare their stores continuously. */
  @Override
  public void repair() {}

  @Override
  public void prepareHandOver() {}

  /** Each change goes to all nodes at once. The report shows any that has reached none. */
  @Override
  public void handOver() {}

  @Override
  public void suspendHandOver() {}

  @Override
  public void cancelHandOver() {}

  /** The store is the body of every backup. */
  @Override
  public Map<String, EventArchive> archives() {
    return Map.of();
  }
}
