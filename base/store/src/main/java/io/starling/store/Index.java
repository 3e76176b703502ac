package io.starling.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * An immutable B+ tree of entries, sorted by key. Versions share structure, so readers and the
 * checkpoint thread keep a stable snapshot. A change copies one path, about 1 KB for a million
 * entries.
 */
final class Index implements Iterable<Entry> {

  static final Index EMPTY = new Index(new Leaf(new Entry[0]), 0);

  private static final int WIDTH = 64;
  private static final int SPARSE = WIDTH / 4;

  private abstract static sealed class Node permits Leaf, Branch {

    /** The cached sum of this subtree; 0 means that it must be computed. */
    private volatile long sum;

    abstract int width();

    abstract Key first();

    /** Returns the first key of a child, or the key of a leaf's entry. */
    abstract Key first(int part);

    abstract long add(ToLongFunction<Entry> each);

    long sum(ToLongFunction<Entry> each) {
      long known = sum;
      if (known == 0) {
        known = add(each);
        sum = known;
      }
      return known;
    }
  }

  private static final class Leaf extends Node {

    private final Entry[] entries;

    Leaf(Entry[] entries) {
      this.entries = entries;
    }

    @Override
    int width() {
      return entries.length;
    }

    @Override
    Key first() {
      return entries[0].key();
    }

    @Override
    Key first(int part) {
      return entries[part].key();
    }

    @Override
    long add(ToLongFunction<Entry> each) {
      return addBefore(entries.length, each);
    }

    long addBefore(int end, ToLongFunction<Entry> each) {
      long sum = 0;
      for (int i = 0; i < end; i++) {
        sum += each.applyAsLong(entries[i]);
      }
      return sum;
    }
  }

  private static final class Branch extends Node {

    private final Key[] firsts;
    private final Node[] children;

    private Branch(Key[] firsts, Node[] children) {
      this.firsts = firsts;
      this.children = children;
    }

    @Override
    int width() {
      return children.length;
    }

    @Override
    Key first() {
      return firsts[0];
    }

    @Override
    Key first(int part) {
      return firsts[part];
    }

    @Override
    long add(ToLongFunction<Entry> each) {
      return addBefore(children.length, each);
    }

    long addBefore(int end, ToLongFunction<Entry> each) {
      long sum = 0;
      for (int i = 0; i < end; i++) {
        sum += children[i].sum(each);
      }
      return sum;
    }

    static Branch of(Node[] children) {
      return new Branch(firsts(children), children);
    }

    private static Key[] firsts(Node[] nodes) {
      Key[] firsts = new Key[nodes.length];
      for (int i = 0; i < firsts.length; i++) {
        firsts[i] = nodes[i].first();
      }
      return firsts;
    }

    /** Returns a copy with some children replaced. It does not access the other children. */
    Branch with(int from, int count, Node... by) {
      return new Branch(
          replace(firsts, from, count, firsts(by)), replace(children, from, count, by));
    }

    /** Returns the branch, or its halves when it is too wide. */
    Node[] split() {
      int width = children.length;
      if (width <= WIDTH) {
        return new Node[] {this};
      }
      return new Node[] {part(0, width / 2), part(width / 2, width)};
    }

    private Branch part(int from, int to) {
      return new Branch(
          Arrays.copyOfRange(firsts, from, to), Arrays.copyOfRange(children, from, to));
    }

    /** Returns the index of the child that a key belongs to. */
    int childOf(Key key) {
      int found = Arrays.binarySearch(firsts, key);
      return found >= 0 ? found : Math.max(0, -found - 2);
    }
  }

  private final Node root;
  private final int size;

  private Index(Node root, int size) {
    this.root = root;
    this.size = size;
  }

  /** Returns the number of entries. */
  int size() {
    return size;
  }

  @Nullable Entry get(Key key) {
    Node node = root;
    while (node instanceof Branch branch) {
      node = branch.children[branch.childOf(key)];
    }
    Entry[] entries = ((Leaf) node).entries;
    int place = find(entries, key);
    return place < 0 ? null : entries[place];
  }

  /** Returns the index of a key or, if it is absent, -1 minus its insertion point. */
  private static int find(Entry[] entries, Key key) {
    int low = 0;
    int high = entries.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = entries[middle].key().compareTo(key);
      if (order == 0) {
        return middle;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -low - 1;
  }

  /**
   * Sums a function over the entries of a span. Subtree sums are cached, so every call must pass
   * the same function.
   */
  long sum(Span span, ToLongFunction<Entry> each) {
    Key end = span.end();
    return (end == null ? root.sum(each) : sumBefore(end, each)) - sumBefore(span.from(), each);
  }

  private long sumBefore(Key end, ToLongFunction<Entry> each) {
    long sum = 0;
    Node node = root;
    while (node instanceof Branch branch) {
      int child = branch.childOf(end);
      sum += branch.addBefore(child, each);
      node = branch.children[child];
    }
    Leaf leaf = (Leaf) node;
    int place = find(leaf.entries, end);
    return sum + leaf.addBefore(place >= 0 ? place : -place - 1, each);
  }

  /** Returns keys that split a span along the tree's nodes; empty if it cannot be split. */
  List<Key> borders(Span span) {
    Node node = root;
    while (true) {
      List<Key> borders = new ArrayList<>();
      for (int i = 0; i < node.width(); i++) {
        Key first = node.first(i);
        if (first.compareTo(span.from()) > 0 && span.contains(first)) {
          borders.add(first);
        }
      }
      if (!borders.isEmpty() || !(node instanceof Branch branch)) {
        return borders;
      }
      node = branch.children[branch.childOf(span.from())];
    }
  }

  /** Returns an index with the entry added, replacing any with the same key. */
  Index with(Entry entry) {
    return with(entry, get(entry.key()) == null);
  }

  /** Saves a lookup if the caller knows whether the key is new. */
  Index with(Entry entry, boolean isNew) {
    Node[] nodes = with(root, entry);
    return new Index(nodes.length == 1 ? nodes[0] : Branch.of(nodes), isNew ? size + 1 : size);
  }

  /** Returns one node, or two when it became too wide. */
  private static Node[] with(Node node, Entry entry) {
    switch (node) {
      case Leaf leaf -> {
        int place = find(leaf.entries, entry.key());
        if (place >= 0) {
          Entry[] changed = leaf.entries.clone();
          changed[place] = entry;
          return new Node[] {new Leaf(changed)};
        }
        return split(replace(leaf.entries, -place - 1, 0, new Entry[] {entry}));
      }
      case Branch branch -> {
        int place = branch.childOf(entry.key());
        return branch.with(place, 1, with(branch.children[place], entry)).split();
      }
    }
  }

  /** Returns an index without a key. */
  Index without(Key key) {
    if (get(key) == null) {
      return this;
    }
    if (size == 1) {
      return EMPTY;
    }
    Node changed = without(root, key);
    while (changed instanceof Branch branch && branch.children.length == 1) {
      changed = branch.children[0];
    }
    return new Index(changed, size - 1);
  }

  /** Removes a key that the node contains. The result may be empty. */
  private static Node without(Node node, Key key) {
    switch (node) {
      case Leaf leaf -> {
        return new Leaf(replace(leaf.entries, find(leaf.entries, key), 1, new Entry[0]));
      }
      case Branch branch -> {
        int place = branch.childOf(key);
        Node child = without(branch.children[place], key);
        if (child.width() == 0) {
          return branch.with(place, 1);
        }
        if (child.width() >= SPARSE || branch.children.length == 1) {
          return branch.with(place, 1, child);
        }
        return joined(branch, place, child);
      }
    }
  }

  /** Joins a sparse child with a sibling, and splits the result if it is too wide. */
  private static Branch joined(Branch branch, int place, Node child) {
    int left = place == 0 ? 0 : place - 1;
    Node first = place == 0 ? child : branch.children[left];
    Node second = place == 0 ? branch.children[1] : child;
    Node[] joined =
        first instanceof Leaf leaf
            ? split(replace(leaf.entries, leaf.entries.length, 0, ((Leaf) second).entries))
            : ((Branch) first).with(first.width(), 0, ((Branch) second).children).split();
    return branch.with(left, 2, joined);
  }

  private static Node[] split(Entry[] entries) {
    if (entries.length <= WIDTH) {
      return new Node[] {new Leaf(entries)};
    }
    int half = entries.length / 2;
    return new Node[] {
      new Leaf(Arrays.copyOf(entries, half)),
      new Leaf(Arrays.copyOfRange(entries, half, entries.length))
    };
  }

  /** Returns a copy with some elements replaced by others. */
  private static <T> T[] replace(T[] array, int from, int count, T[] by) {
    int tail = array.length - from - count;
    T[] copy = Arrays.copyOf(array, from + by.length + tail);
    System.arraycopy(by, 0, copy, from, by.length);
    System.arraycopy(array, from + count, copy, from + by.length, tail);
    return copy;
  }

  @Override
  public Iterator<Entry> iterator() {
    return from(new Key("", "", ""));
  }

  /** Iterates in order, starting at a key. */
  Iterator<Entry> from(Key key) {
    return new Walk(root, key);
  }

  /** Iterates over the leaves. It keeps the path, because nodes have no sibling links. */
  private static final class Walk implements Iterator<Entry> {

    private final List<Branch> path = new ArrayList<>();
    private final List<Integer> places = new ArrayList<>();
    private Entry[] entries;
    private int place;

    Walk(Node root, Key key) {
      Node node = root;
      while (node instanceof Branch branch) {
        int child = branch.childOf(key);
        path.add(branch);
        places.add(child);
        node = branch.children[child];
      }
      entries = ((Leaf) node).entries;
      int found = find(entries, key);
      place = found >= 0 ? found : -found - 1;
      if (place == entries.length) {
        nextLeaf();
      }
    }

    private void nextLeaf() {
      int depth = path.size() - 1;
      while (depth >= 0 && places.get(depth) == path.get(depth).children.length - 1) {
        depth--;
      }
      if (depth < 0) {
        return;
      }
      places.set(depth, places.get(depth) + 1);
      Node node = path.get(depth).children[places.get(depth)];
      while (node instanceof Branch branch) {
        depth++;
        path.set(depth, branch);
        places.set(depth, 0);
        node = branch.children[0];
      }
      entries = ((Leaf) node).entries;
      place = 0;
    }

    @Override
    public boolean hasNext() {
      return place < entries.length;
    }

    @Override
    public Entry next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      Entry next = entries[place++];
      if (place == entries.length) {
        nextLeaf();
      }
      return next;
    }
  }

  /** Builds an index from sorted entries. */
  static final class Builder {

    private final List<Node> leaves = new ArrayList<>();
    private final List<Entry> open = new ArrayList<>(WIDTH);
    private @Nullable Key last;
    private int size;

    void add(Entry entry) {
      if (last != null && last.compareTo(entry.key()) >= 0) {
        throw new IllegalArgumentException(entry.key() + " does not come after " + last);
      }
      last = entry.key();
      open.add(entry);
      size++;
      if (open.size() == WIDTH * 3 / 4) {
        closeLeaf();
      }
    }

    private void closeLeaf() {
      leaves.add(new Leaf(open.toArray(Entry[]::new)));
      open.clear();
    }

    Index build() {
      if (size == 0) {
        return EMPTY;
      }
      if (!open.isEmpty()) {
        closeLeaf();
      }
      List<Node> level = leaves;
      while (level.size() > 1) {
        List<Node> above = new ArrayList<>();
        int width = WIDTH * 3 / 4;
        for (int i = 0; i < level.size(); i += width) {
          List<Node> children = level.subList(i, Math.min(level.size(), i + width));
          above.add(Branch.of(children.toArray(Node[]::new)));
        }
        level = above;
      }
      return new Index(level.getFirst(), size);
    }
  }
}
