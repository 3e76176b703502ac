package io.starling.kit.log;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The other nodes that have told this process that their sequences have entries. In a cluster of
 * more than 17 nodes, a sequence's first entry is confirmed only after all reachable nodes were
 * told. A reader can therefore skip a node that had no entries, until its name appears here.
 *
 * @param next completes when there is another writer
 */
public record KnownWriters(Set<String> names, CompletableFuture<?> next) {

  static KnownWriters none() {
    return new KnownWriters(Set.of(), new CompletableFuture<>());
  }

  KnownWriters with(String name) {
    Set<String> more = new HashSet<>(names);
    more.add(name);
    return new KnownWriters(Set.copyOf(more), new CompletableFuture<>());
  }
}
