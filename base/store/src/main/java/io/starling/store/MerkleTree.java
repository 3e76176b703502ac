package io.starling.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The entries of a store that nodes share, as they were at one moment, to be compared with those of
 * another one: by their hash, then by the hashes of parts where that differs, down to single
 * entries. What expires is left out, since each node lets it go by its own clock.
 *
 * <p>Threads: any. The hashes of what has not changed are kept.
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

  /** Returns a number that is the same for equal entries, in all processes. */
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

  /** Returns what is in a span, one without parts. */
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
