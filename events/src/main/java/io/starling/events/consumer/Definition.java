package io.starling.events.consumer;

import io.starling.documents.json.Json;
import io.starling.router.memory.Start;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * A consumer as all nodes know it.
 *
 * @param document what was said of it
 * @param creator whose rights it has
 * @param made another number when it begins anew; what was done under others does not count
 * @param isPaused whether it rests until somebody lets it go on
 */
record Definition(
    Uri realm, ConsumerDocument document, Creator creator, long made, boolean isPaused) {

  static final String KIND = "consumer";

  /**
   * Who has made a consumer.
   *
   * @param kind whether rights are asked
   * @param name of the user
   */
  record Creator(Kind kind, String name) {

    /** What a creator is. */
    enum Kind {
      /** A user of the realm. */
      USER,
      /** An administrator of all realms, whose consumers need no rights in one. */
      ADMINISTRATOR,
      /** A user who was removed. Another one of the same name is somebody else. */
      REMOVED
    }
  }

  String name() {
    return document.name();
  }

  /** Returns where the consumer starts if it has saved no progress yet. */
  Start start() {
    return Objects.requireNonNull(Start.of(document.start()));
  }

  Definition withPaused(boolean paused) {
    return new Definition(realm, document, creator, made, paused);
  }

  /** Returns the same, when its creator is removed. */
  Definition withoutCreator() {
    return new Definition(
        realm, document, new Creator(Creator.Kind.REMOVED, creator.name()), made, isPaused);
  }

  Entry entry() {
    return new Entry(
        realm,
        KIND,
        name(),
        Json.write(
            Map.of(
                "document",
                document.write(),
                "creator",
                creator.name(),
                "creator_kind",
                creator.kind().name(),
                "made",
                made,
                "paused",
                isPaused)),
        null);
  }

  /**
   * Reads what {@link #entry} has written.
   *
   * @throws IllegalArgumentException when this version does not understand it
   */
  static Definition of(Entry entry) {
    Map<?, ?> kept = (Map<?, ?>) Objects.requireNonNull(Json.read(entry.value()));
    Map<String, Object> document = new HashMap<>();
    ((Map<?, ?>) Objects.requireNonNull(kept.get("document")))
        .forEach((key, value) -> document.put(String.valueOf(key), value));
    document.values().removeIf(Objects::isNull);
    return new Definition(
        entry.realm(),
        ConsumerDocument.read(document),
        new Creator(
            Creator.Kind.valueOf(String.valueOf(kept.get("creator_kind"))),
            String.valueOf(kept.get("creator"))),
        (Long) Objects.requireNonNull(kept.get("made")),
        Boolean.TRUE.equals(kept.get("paused")));
  }
}
