package io.starling.events.backup;

import io.starling.store.log.JournalEntry;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A few megabytes of events in a backup, in their format on disk. It is encoded as CBOR. */
public sealed interface Chunk {

  /** Returns the realm of the events. */
  Uri realm();

  /** Returns the form that {@link #decode} reads. */
  byte[] encode();

  /**
   * Identifies a durable history.
   *
   * @param generation distinguishes it from deleted histories of the same name
   * @param size its limit in bytes
   */
  record History(Uri realm, MatchPolicy match, Uri uri, long generation, long size) {}

  /**
   * Consecutive events that one node has written to a durable history.
   *
   * @param first the number of the first event in its sequence
   */
  record Durable(History history, long sequence, long first, List<JournalEntry> events)
      implements Chunk {

    @Override
    public Uri realm() {
      return history.realm;
    }

    @Override
    public byte[] encode() {
      return Dicts.write(
          SerializerFormat.CBOR,
          Map.of(
              "realm",
              history.realm,
              "match",
              history.match.wireName(),
              "uri",
              history.uri,
              "generation",
              history.generation,
              "size",
              history.size,
              "sequence",
              sequence,
              "first",
              first,
              "events",
              events.stream().map(it -> List.of(it.id(), it.millis(), it.bytes())).toList()));
    }
  }

  /** Retained events, as one record for each topic. */
  record Retained(Uri realm, List<byte[]> records) implements Chunk {

    @Override
    public byte[] encode() {
      return Dicts.write(SerializerFormat.CBOR, Map.of("realm", realm, "retained", records));
    }
  }

  /** Reads what {@link #encode} has written. */
  static Chunk decode(byte[] bytes) {
    Map<String, Object> form = Dicts.read(SerializerFormat.CBOR, bytes);
    Uri realm = Uri.of(field(form, "realm", String.class));
    if (form.get("retained") instanceof List<?> records) {
      return new Retained(realm, records.stream().map(byte[].class::cast).toList());
    }
    History history =
        new History(
            realm,
            Objects.requireNonNull(MatchPolicy.of(field(form, "match", String.class))),
            Uri.of(field(form, "uri", String.class)),
            field(form, "generation", Long.class),
            field(form, "size", Long.class));
    List<?> events = field(form, "events", List.class);
    return new Durable(
        history,
        field(form, "sequence", Long.class),
        field(form, "first", Long.class),
        events.stream().map(event -> entry((List<?>) event)).toList());
  }

  private static JournalEntry entry(List<?> event) {
    return new JournalEntry((Long) event.get(0), (Long) event.get(1), (byte[]) event.get(2));
  }

  private static <T> T field(Map<String, Object> form, String key, Class<T> type) {
    Object value = form.get(key);
    if (value == null) {
      throw new IllegalArgumentException(key + " is missing");
    }
    return type.cast(value);
  }
}
