package io.starling.administration.backup;

import static io.starling.administration.backup.BackupLines.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.security.durable.StoredDocuments;
import io.starling.security.token.SecretStore;
import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.Transaction;
import io.starling.store.ValueCodec;
import io.starling.store.View;
import io.starling.store.disk.FileDisk;
import io.starling.store.disk.OwnerOnly;
import io.starling.wamp.message.ProtocolViolation;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A backup file: a snapshot of a store, or of some of its realms. It has no {@link
 * SecretStore#UNARCHIVED} entries.
 *
 * <p>The file consists of {@linkplain BackupLines dicts}: a head with the format, its version, the
 * time and the realms; one per value, with its key, field and expiry; and from version 3, one per
 * chunk of {@code events}. Values and chunks pass through the store's codec, so they are encrypted
 * if the store is.
 *
 * @param realms the included realms; empty for all
 * @param values in the order of the store
 * @param hasEvents whether {@link #readEvents} has anything to read
 * @param archives the names of the {@linkplain CombinedArchive archives} that have chunks
 * @param gaps see {@link EventArchive.Outcome#gaps}
 */
public record Backup(
    Instant created,
    List<String> realms,
    List<Value> values,
    boolean hasEvents,
    Set<String> archives,
    List<String> gaps) {

  /** The archive whose chunks are the gaps, as text. */
  static final String GAPS = "gaps";

  private static final String FORMAT = "starling-backup";

  /** The version of a backup without events. */
  private static final long VERSION = 2;

  private static final long VERSION_WITH_EVENTS = 3;
  private static final String EVENTS = "events";
  private static final Key EVENTS_KEY = new Key("", "backup", EVENTS);

  /** The oldest version that can be read. */
  private static final long FIRST_VERSION = 1;

  private static final long TRANSACTION_BYTES = 4 << 20;

  /**
   * A value of an entry.
   *
   * @param field empty for the whole of an entry
   * @param expires milliseconds since 1970, 0 for never
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Value(Key key, String field, long expires, byte[] bytes) {}

  public Backup {
    realms = List.copyOf(realms);
    values = List.copyOf(values);
    archives = Set.copyOf(archives);
    gaps = List.copyOf(gaps);
  }

  /** Writes the chunks of a backup's events. */
  @FunctionalInterface
  interface Events {
    void writeTo(EventArchive.Sink sink) throws IOException;
  }

  // ---------------------------------------------------------------------------- writing

  /**
   * Writes a backup, completely or not at all. Only the process's owner can read it.
   *
   * @param realms the realms to include; empty for all, plus the entries that belong to no realm
   * @param events null for a backup without events
   * @return the number of values and event chunks written
   * @throws java.nio.file.FileAlreadyExistsException if the file exists
   */
  static long write(
      Path file,
      View view,
      List<String> realms,
      ValueCodec codec,
      Instant now,
      @Nullable Events events)
      throws IOException {
    Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
    Files.createFile(file, OwnerOnly.file()); // Also reserves the temporary file's name.
    try {
      Files.deleteIfExists(unfinished);
      Files.createFile(unfinished, OwnerOnly.file());
      long entries;
      try (FileChannel channel = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
        BackupLines.Writer out = new BackupLines.Writer(Channels.newOutputStream(channel));
        out.write(head(events == null ? VERSION : VERSION_WITH_EVENTS, now, realms));
        writeValues(out, entries(view, realms), codec);
        if (events != null) {
          events.writeTo(chunk -> out.write(Map.of(EVENTS, codec.encode(EVENTS_KEY, "", chunk))));
        }
        entries = out.finish();
        channel.force(true);
      }
      Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
      FileDisk.sync(parent(file));
      return entries;
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(unfinished);
      Files.deleteIfExists(file);
      throw e;
    }
  }

  private static Path parent(Path file) {
    Path parent = file.toAbsolutePath().getParent();
    return parent == null ? file : parent;
  }

  private static Map<String, Object> head(long version, Instant now, List<String> realms) {
    Map<String, Object> head = new LinkedHashMap<>();
    head.put("format", FORMAT);
    head.put("version", version);
    head.put("created", now.toString());
    head.put("realms", realms);
    return head;
  }

  private static void writeValues(BackupLines.Writer out, Stream<Entry> entries, ValueCodec codec)
      throws IOException {
    for (Entry entry : (Iterable<Entry>) entries::iterator) {
      for (String field : entry.fields()) {
        byte[] value = entry.value(field);
        if (value != null) {
          Map<String, Object> line = new LinkedHashMap<>();
          line.put("realm", entry.key().realm());
          line.put("type", entry.key().type());
          line.put("id", entry.key().id());
          line.put("field", field);
          line.put("expires", expires(entry, field));
          line.put("value", codec.encode(entry.key(), field, value));
          out.write(line);
        }
      }
    }
  }

  private static Stream<Entry> entries(View view, List<String> realms) {
    Stream<Entry> all =
        realms.isEmpty() ? view.entries() : realms.stream().sorted().flatMap(view::entries);
    return all.filter(entry -> !entry.key().type().startsWith(SecretStore.UNARCHIVED));
  }

  private static long expires(Entry entry, String field) {
    return entry.cells().stream()
        .filter(cell -> cell.field().equals(field) && !cell.isRemoval())
        .mapToLong(Cell::expires)
        .findFirst()
        .orElse(0);
  }

  // ---------------------------------------------------------------------------- reading

  /**
   * Reads a backup.
   *
   * @param codec decodes the values
   * @throws IOException with the reason, if it is truncated, was changed, or cannot be decrypted
   */
  public static Backup read(Path file, ValueCodec codec) throws IOException {
    return open(
        file,
        in -> {
          List<Value> values = new ArrayList<>();
          List<String> gaps = new ArrayList<>();
          EventArchive.Sink toGaps =
              CombinedArchive.select(GAPS, gap -> gaps.add(new String(gap, UTF_8)));
          Set<String> archives = new TreeSet<>();
          EventArchive.Sink chunks =
              chunk -> {
                archives.add(CombinedArchive.nameOf(chunk));
                toGaps.write(chunk);
              };
          Map<String, Object> head = read(in, codec, values::add, chunks);
          List<String> realms =
              ((List<?>) head.getOrDefault("realms", List.of()))
                  .stream().map(String::valueOf).toList();
          return new Backup(
              Instant.parse(text(head, "created")),
              realms,
              values,
              Long.valueOf(VERSION_WITH_EVENTS).equals(head.get("version")),
              archives,
              gaps);
        });
  }

  /**
   * Passes the events of a backup to a sink, one chunk at a time. The checksum is at the end of the
   * file, so call {@link #read} first.
   */
  public static void readEvents(Path file, ValueCodec codec, EventArchive.Sink events)
      throws IOException {
    open(file, in -> read(in, codec, _ -> {}, events));
  }

  /**
   * Verifies a backup of any size without keeping it in memory.
   *
   * @param reader gets the fields of each entry; throws {@link IllegalArgumentException} if the
   *     entry could not be restored
   * @throws IOException as {@link #read} does
   */
  public static void check(Path file, ValueCodec codec, BiConsumer<Key, Map<String, byte[]>> reader)
      throws IOException {
    Map<String, byte[]> fields = new LinkedHashMap<>();
    Deque<Key> present = new ArrayDeque<>();
    open(
        file,
        in -> {
          Map<String, Object> head =
              read(
                  in,
                  codec,
                  value -> {
                    if (!value.key().equals(present.peek())) {
                      pass(present, fields, reader);
                      present.add(value.key());
                    }
                    fields.put(value.field(), value.bytes());
                  },
                  _ -> {});
          pass(present, fields, reader);
          return head;
        });
  }

  private static void pass(
      Deque<Key> present, Map<String, byte[]> fields, BiConsumer<Key, Map<String, byte[]>> reader) {
    Key last = present.poll();
    if (last != null) {
      reader.accept(last, fields);
      fields.clear();
    }
  }

  /** Parses a file; throws {@link IllegalArgumentException} for invalid content. */
  @FunctionalInterface
  private interface Reading<T> {
    T of(BackupLines.Reader in) throws IOException;
  }

  private static <T> T open(Path file, Reading<T> reading) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return reading.of(new BackupLines.Reader(in, Files.size(file)));
    } catch (EOFException e) {
      throw new IOException(file + " is truncated", e);
    } catch (ProtocolViolation | ClassCastException | IllegalArgumentException e) {
      throw new IOException(file + " is not a backup, or was changed: " + e.getMessage(), e);
    }
  }

  private static Map<String, Object> read(
      BackupLines.Reader in, ValueCodec codec, Consumer<Value> values, EventArchive.Sink events)
      throws IOException {
    Map<String, Object> head = Objects.requireNonNullElse(in.next(), Map.of());
    require(FORMAT.equals(head.get("format")), "it is not a backup");
    require(
        head.get("version") instanceof Long version
            && version >= FIRST_VERSION
            && version <= VERSION_WITH_EVENTS,
        "backup format version " + head.get("version") + " is not supported");
    for (Map<String, Object> line = in.next(); line != null; line = in.next()) {
      if (line.get(EVENTS) instanceof byte[] chunk) {
        events.write(codec.decode(EVENTS_KEY, "", chunk));
        continue;
      }
      Key key = new Key(text(line, "realm"), text(line, "type"), text(line, "id"));
      String field = text(line, "field");
      byte[] stored = (byte[]) line.getOrDefault("value", new byte[0]);
      long expires = (Long) line.getOrDefault("expires", 0L);
      values.accept(new Value(key, field, expires, codec.decode(key, field, stored)));
    }
    return head;
  }

  private static String text(Map<String, Object> dict, String key) {
    require(dict.get(key) instanceof String, key + " is missing");
    return String.valueOf(dict.get(key));
  }

  // ---------------------------------------------------------------------------- restoring

  /** Returns the fields of all entries, in the order of the store. */
  public Map<Key, Map<String, byte[]>> entries() {
    Map<Key, Map<String, byte[]>> entries = new LinkedHashMap<>();
    for (Value value : values) {
      entries
          .computeIfAbsent(value.key(), _ -> new LinkedHashMap<>())
          .put(value.field(), value.bytes());
    }
    return entries;
  }

  /** Returns the realms that have entries in it. */
  public Set<String> realmsWithEntries() {
    Set<String> found = new TreeSet<>();
    values.forEach(value -> found.add(value.key().realm()));
    found.remove("");
    return found;
  }

  /**
   * Restores entries into a store that no node uses. Realms that the store already has are replaced
   * completely. The store itself removes entries that have expired by its clock.
   *
   * @param only the realms to restore; null for the whole backup
   * @return the number of restored values
   */
  public long restoreTo(Store store, @Nullable Set<String> only) {
    Transaction drops = new Transaction();
    realmsWithEntries().stream()
        .filter(realm -> only == null || only.contains(realm))
        .forEach(drops::dropRealm);
    return putValues(store, only, drops);
  }

  /**
   * Like {@link #restoreTo}, for an empty data directory. It records no deletions of realms, which
   * would erase what an empty node accepts before it joins the restored cluster.
   */
  public long copyTo(Store store, @Nullable Set<String> only) {
    return putValues(store, only, new Transaction());
  }

  private long putValues(Store store, @Nullable Set<String> only, Transaction first) {
    // The backup's values can be in any stored form.
    Transaction transaction = first.remove(StoredDocuments.FORMS);
    long bytes = 0;
    long restored = 0;
    for (Value value : values) {
      if (only != null && !only.contains(value.key().realm())) {
        continue;
      }
      if (value.expires() > 0) {
        transaction.put(value.key(), value.bytes(), Instant.ofEpochMilli(value.expires()));
      } else {
        transaction.put(value.key(), value.field(), value.bytes());
      }
      restored++;
      bytes += value.bytes().length;
      if (bytes > TRANSACTION_BYTES) {
        store.commit(transaction).join();
        transaction = new Transaction();
        bytes = 0;
      }
    }
    store.commit(transaction).join();
    return restored;
  }
}
