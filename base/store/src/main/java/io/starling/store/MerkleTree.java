package io.starling.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * A snapshot of the shared entries, for comparison with another store: first by one hash, then by
 * the hashes of the ranges that differ, down to single entries. Cells with an expiry are not
 * hashed, because each node expires them by its own clock.
 *
 * <p>Threads: any. Hashes of unchanged subtrees are cached.
 */
public final class MerkleTree {

  /**
   * A part of a span, which ends where the next one begins.
   *
   * @param from its first key
   */
  public record Part(Key from, long hash) {}

  private final View view;
  private final Authors authors;

  MerkleTree(View view, Authors authors) {
    this.view = view;
    this.authors = authors;
  }

  /** Returns the hash of a span's entries, which is stable across processes. */
  public long hash(Span span) {
    return view.index().sum(span, this::hash);
  }

  private long hash(Entry entry) {
    long hash = 0;
    if (authors.isShared().test(entry.key())) {
      for (Cell cell : entry.cellArray()) {
        hash += cell.expires() == 0 ? Fingerprint.of(entry.key(), cell) : 0;
      }
    }
    return hash;
  }

  /** Returns the parts of a span with their hashes; none when it has one entry at most. */
  public List<Part> parts(Span span) {
    List<Key> borders = view.index().borders(span);
    List<Part> parts = new ArrayList<>();
    Key from = span.from();
    for (Key border : borders) {
      parts.add(new Part(from, hash(new Span(from, border))));
      from = border;
    }
    if (!borders.isEmpty()) {
      parts.add(new Part(from, hash(new Span(from, span.end()))));
    }
    return parts;
  }

  /** Returns the writes in a span that has no parts. */
  public List<Write> writes(Span span) {
    List<Write> writes = new ArrayList<>();
    Iterator<Entry> entries = view.index().from(span.from());
    while (entries.hasNext()) {
      Entry entry = entries.next();
      Key key = entry.key();
      if (!span.contains(key)) {
        break;
      }
      if (authors.isShared().test(key)) {
        for (Cell cell : entry.cellArray()) {
          writes.add(new Write.OfCell(key, view.incarnation(key.realm()), cell));
        }
      }
    }
    return writes;
  }
}
