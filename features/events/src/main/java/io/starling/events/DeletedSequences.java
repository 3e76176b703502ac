package io.starling.events;

import io.starling.router.history.api.DeletedEvents;
import io.starling.router.history.api.Place;
import io.starling.security.durable.HistoryGeneration;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a deleted history by one of its sequences. A position can have only sequences, and not name
 * its history. A position that is only a time is found by its history.
 *
 * <p>Threads: safe for all.
 */
final class DeletedSequences {

  /** The id is a sequence, or the hash by which positions name a history. Both are random. */
  private record Key(Uri realm, long id) {}

  private final Map<Key, DeletedEvents> byId = new ConcurrentHashMap<>();

  /** Updates a history's deletions when it gets its next generation. */
  void replace(@Nullable HistoryGeneration before, HistoryGeneration after) {
    DeletedEvents deleted = eventsOf(after);
    keys(after.realm(), deleted).forEach(key -> byId.put(key, deleted));
    if (before != null) {
      DeletedEvents old = eventsOf(before);
      if (!old.equals(deleted)) {
        keys(before.realm(), old).forEach(key -> byId.remove(key, old));
      }
    }
  }

  private static DeletedEvents eventsOf(HistoryGeneration generation) {
    return new DeletedEvents(
        generation.ends().stream().map(Place::of).filter(Objects::nonNull).toList());
  }

  private static List<Key> keys(Uri realm, DeletedEvents deleted) {
    return deleted.ends().stream()
        .flatMap(DeletedSequences::ids)
        .map(id -> new Key(realm, id))
        .toList();
  }

  private static Stream<Long> ids(Place position) {
    return Stream.concat(
        position.numbers().keySet().stream(), Stream.of(position.scope().history()));
  }

  /** Returns the events of a position's history that were deleted since it was saved. */
  DeletedEvents since(Uri realm, Place position) {
    return ids(position)
        .map(id -> byId.get(new Key(realm, id)))
        .filter(Objects::nonNull)
        .findFirst()
        .map(deleted -> deleted.since(position))
        .orElse(DeletedEvents.NONE);
  }
}
