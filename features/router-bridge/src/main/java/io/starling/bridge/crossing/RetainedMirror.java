package io.starling.bridge.crossing;

import io.starling.client.CallResult;
import io.starling.client.Event;
import io.starling.client.WampException;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.ValueBound;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Withdraws a retained event at the destination when it has expired or was cleared at the source.
 * WAMP has no message for that, so the mirror polls the source for its retained topics. A topic is
 * withdrawn when two polls in a row miss it and none of its events has crossed between them.
 *
 * <p>The mirror saves nothing. Its copies carry its id, so after a restart or a crash it asks the
 * destination which topics it has to watch.
 *
 * <p>Threads: safe for all; does not block.
 */
final class RetainedMirror {

  /** The option of PUBLISH with the mirror's id. */
  static final String OPTION = "x_mirror";

  private static final String TOPICS = "starling.retained.topics";
  private static final String WITHDRAW = "starling.retained.withdraw";

  private static final int NESTING_MAX = 8;

  /** Keeps a request far below any message size limit. */
  private static final int WITHDRAWN_AT_ONCE = 200;

  private final Way way;
  private final long id;
  private final BooleanSupplier isCongested;

  /** Topics that were retained at the source and are not yet withdrawn. Outlives connections. */
  private final Set<String> mirrored;

  /** Topics with an event since the last poll was answered. */
  private final Set<String> active = new HashSet<>();

  private Set<String> atSource = Set.of();
  private Set<String> missedOnce = Set.of();
  private long version;
  private boolean isPolling;
  private boolean knowsCopies;
  private boolean isSupported;

  /**
   * Creates the mirror of one entry on one connection.
   *
   * @param entry the entry's name, which is unique in its source realm
   * @param mirrored must be thread-safe
   * @param isCongested whether events wait to be sent, which a withdrawal would overtake
   */
  RetainedMirror(Way way, String entry, Set<String> mirrored, BooleanSupplier isCongested) {
    this.way = way;
    byte[] name = (way.from().realm() + " " + entry).getBytes(StandardCharsets.UTF_8);
    this.id = Math.floorMod(UUID.nameUUIDFromBytes(name).getLeastSignificantBits(), Ids.MAX) + 1;
    this.mirrored = mirrored;
    this.isCongested = isCongested;
    this.isSupported = way.from().realm() instanceof Long && way.to().realm() instanceof Long;
  }

  long id() {
    return id;
  }

  /** Notes an event before it is forwarded, and returns whether its copy needs the mirror's id. */
  synchronized boolean crossing(Event event) {
    if (!isSupported) {
      return false;
    }
    active.add(event.topic());
    if (event.details().retained()) {
      mirrored.add(event.topic());
    }
    return mirrored.contains(event.topic());
  }

  /** Polls the source, unless a poll is in progress. */
  synchronized void poll() {
    if (isSupported && !isPolling) {
      isPolling = true;
      CompletableFuture<?> _ =
          findCopies()
              .thenCompose(_ -> ask(way.from(), way.names().from(), "since", version()))
              .whenComplete(this::polled);
    }
  }

  private synchronized long version() {
    return version;
  }

  /** Asks the destination for the copies of earlier runs, until it has answered once. */
  private CompletableFuture<?> findCopies() {
    return knowsCopies
        ? CompletableFuture.completedFuture(true)
        : ask(way.to(), way.names().to(), "mirror", id).handle(this::foundCopies);
  }

  private synchronized boolean foundCopies(
      @Nullable List<Object> answer, @Nullable Throwable failure) {
    if (answer != null) {
      topics(answer).stream().map(way.names().reversed()::rename).forEach(mirrored::add);
    }
    knowsCopies =
        failure == null
            || (failure.getCause() instanceof WampException error && isUnknownProcedure(error));
    return knowsCopies;
  }

  private CompletableFuture<List<Object>> ask(End end, String pattern, String option, long value) {
    return end.client()
        .call(TOPICS, pattern, Map.of("match", way.names().match().wireName(), option, value))
        .thenApply(RetainedMirror::parse);
  }

  private static List<Object> parse(CallResult result) {
    return result.value() instanceof Payload opaque
        ? new PayloadReader(NESTING_MAX).args(opaque, new ValueBound())
        : List.of();
  }

  private static Set<String> topics(List<Object> answer) {
    return answer.size() > 1 && answer.get(1) instanceof List<?> topics
        ? topics.stream().map(String::valueOf).collect(Collectors.toSet())
        : Set.of();
  }

  private synchronized void polled(@Nullable List<Object> answer, @Nullable Throwable failure) {
    isPolling = false;
    if (answer != null && !answer.isEmpty() && answer.getFirst() instanceof Long current) {
      if (current != version) {
        version = current;
        atSource = topics(answer);
        mirrored.addAll(atSource);
      }
      withdrawMissing();
    } else if (failure != null && failure.getCause() instanceof WampException error) {
      isSupported = !isUnknownProcedure(error);
    }
    active.clear();
  }

  /** A router without the procedure refuses it one way or the other, depending on the grants. */
  private static boolean isUnknownProcedure(WampException error) {
    return error.uri().equals(WampUris.NO_SUCH_PROCEDURE.text())
        || error.uri().equals(WampUris.NOT_AUTHORIZED.text());
  }

  private void withdrawMissing() {
    Set<String> missing = new HashSet<>(mirrored);
    missing.removeAll(atSource);
    missing.removeAll(active);
    List<String> gone = missing.stream().filter(missedOnce::contains).toList();
    missedOnce = missing;
    if (!isCongested.getAsBoolean()) {
      for (int i = 0; i < gone.size(); i += WITHDRAWN_AT_ONCE) {
        withdraw(gone.subList(i, Math.min(gone.size(), i + WITHDRAWN_AT_ONCE)));
      }
    }
  }

  private void withdraw(List<String> topics) {
    List<String> renamed = topics.stream().map(way.names()::rename).toList();
    CompletableFuture<?> _ =
        way.to()
            .client()
            .call(WITHDRAW, renamed, way.from().realm())
            .whenComplete((_, failure) -> withdrawn(topics, failure));
  }

  /** After a failure the topics stay, so the next poll withdraws them again. */
  private synchronized void withdrawn(List<String> topics, @Nullable Throwable failure) {
    if (failure == null) {
      topics.stream().filter(topic -> !active.contains(topic)).forEach(mirrored::remove);
    } else if (failure instanceof WampException error && isUnknownProcedure(error)) {
      topics.forEach(mirrored::remove);
    }
  }
}
