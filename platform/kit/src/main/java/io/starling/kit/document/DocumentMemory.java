package io.starling.kit.document;

import io.starling.security.token.BuiltMemory;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Charges the running documents of one kind to their realms.
 *
 * <p>Threads: one thread at a time charges; any thread measures.
 */
final class DocumentMemory<T> {

  /** A document and the memory of its runtime form. Only this can be stored or started. */
  record Measured<T>(Document<T> document, long bytes) {}

  private final BuiltMemory quota;
  private final DocumentHandler<T> handler;
  private final Map<DocumentId, Measured<T>> charged = new ConcurrentHashMap<>();

  DocumentMemory(BuiltMemory quota, DocumentHandler<T> handler) {
    this.quota = quota;
    this.handler = handler;
  }

  /** Measures a document that is about to be stored. */
  @SuppressWarnings("ReferenceEquality") // Pausing and resuming keep the content.
  Measured<T> measure(Document<T> document) {
    Measured<T> running = charged.get(DocumentId.of(document));
    return new Measured<>(
        document,
        running != null && running.document.content() == document.content()
            ? running.bytes
            : handler.memoryOf(document, Runtime.getRuntime().maxMemory()));
  }

  /** Returns the bytes that a realm's next stored document can take. */
  long roomForStored(Uri realm) {
    return Math.max(0, quota.roomForStored(realm));
  }

  /**
   * Measures a stored document.
   *
   * @throws IllegalArgumentException if it needs more than the room
   */
  Measured<T> measureStored(Document<T> document, long room) {
    long bytes = handler.memoryOf(document, room);
    if (bytes > room) {
      throw new IllegalArgumentException("it needs more than " + room + " bytes of memory");
    }
    return new Measured<>(document, bytes);
  }

  /** Throws the quota's refusal if documents do not fit in place of their running versions. */
  void requireRoom(Collection<Measured<T>> documents) {
    Map<Uri, Long> growth = new HashMap<>();
    for (Measured<T> next : documents) {
      long before = bytesOf(charged.get(DocumentId.of(next.document)));
      growth.merge(next.document.realm(), next.bytes - before, Long::sum);
    }
    growth.forEach(quota::requireRoom);
  }

  /** Returns by how many bytes an edit increases the memory of its realm's documents. */
  long growthBy(Edit<T> edit) {
    Document<T> before = edit.before();
    return (edit.action() == Edit.Action.DELETE ? 0 : measure(edit.document()).bytes)
        - (before == null ? 0 : measure(before).bytes);
  }

  /** Throws the quota's refusal if a realm's documents cannot grow by so many bytes. */
  void requireRoom(Uri realm, long growth) {
    quota.requireRoom(realm, growth);
  }

  /** Replaces a document's charge. Null releases it. */
  void charge(DocumentId key, @Nullable Measured<T> next) {
    Measured<T> before = next == null ? charged.remove(key) : charged.put(key, next);
    quota.charge(key.realm(), bytesOf(next) - bytesOf(before));
  }

  private static long bytesOf(@Nullable Measured<?> document) {
    return document == null ? 0 : document.bytes;
  }
}
