package io.starling.router.routing;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable table of registrations or subscriptions by match policy and URI, and the search for
 * those that a concrete URI matches (WAMP, sections "Pattern-based Registrations" and
 * "Pattern-based Subscription").
 *
 * <p>A change returns a new table that shares all but a few nodes with the old one: O(log n) for
 * exact URIs, and at most the pattern's length for patterns.
 *
 * <p>The searches allocate nothing (apart from URIs with more than 32 nested forks of wildcard
 * patterns) and cost:
 *
 * <ul>
 *   <li>exact: one look-up by the hash that the URI carries;
 *   <li>prefix: the length of the URI, whatever the number of patterns;
 *   <li>wildcard: one visit to each tree node that matches the URI so far. The search forks where
 *       both a literal and a wildcard match a component. So <i>c</i> components have up to
 *       2<sup>c</sup> paths, but the tree bounds them: <i>n</i> patterns have fewer than 2<i>n</i>
 *       + 1 nodes. {@link #matchBest} stops at the first hit.
 * </ul>
 *
 * <p>An empty pattern is the prefix of every URI, and as a wildcard it matches each URI of one
 * component. Prefixes are compared as strings: {@code a.b} matches {@code a.bc}. The caller must
 * validate URIs.
 *
 * <p>Threads: immutable.
 *
 * @param <V> what is found, never null
 */
public final class PatternTable<V> {

  private static final PatternTable<?> EMPTY =
      new PatternTable<>(
          PersistentMap.empty(), RadixTree.empty(), RadixTree.empty(), RadixTree.empty());

  private final PersistentMap<Uri, V> exact;
  private final RadixTree<V> prefixes;
  private final RadixTree<V> wildcards;
  private final RadixTree<V> filters;

  private PatternTable(
      PersistentMap<Uri, V> exact,
      RadixTree<V> prefixes,
      RadixTree<V> wildcards,
      RadixTree<V> filters) {
    this.exact = exact;
    this.prefixes = prefixes;
    this.wildcards = wildcards;
    this.filters = filters;
  }

  @SuppressWarnings("unchecked")
  public static <V> PatternTable<V> empty() {
    return (PatternTable<V>) EMPTY;
  }

  /** Returns the entry of exactly this policy and URI or pattern, or null. */
  public @Nullable V get(MatchPolicy policy, Uri uri) {
    return switch (policy) {
      case EXACT -> exact.get(uri);
      case PREFIX -> prefixes.get(uri);
      case WILDCARD -> wildcards.get(uri);
      case FILTER -> filters.get(uri);
    };
  }

  /** Returns a table with an entry added or replaced, or this table if it has that same object. */
  @SuppressWarnings(
      "ReferenceEquality") // Equal values may differ in what the caller wants to keep.
  public PatternTable<V> put(MatchPolicy policy, Uri uri, V value) {
    Objects.requireNonNull(value, "value");
    if (get(policy, uri) == value) {
      return this;
    }
    return switch (policy) {
      case EXACT -> new PatternTable<>(exact.put(uri, value), prefixes, wildcards, filters);
      case PREFIX -> new PatternTable<>(exact, prefixes.put(uri, value), wildcards, filters);
      case WILDCARD -> new PatternTable<>(exact, prefixes, wildcards.put(uri, value), filters);
      case FILTER -> new PatternTable<>(exact, prefixes, wildcards, filters.put(uri, value));
    };
  }

  /** Returns a table without an entry, or this table if it has no such entry. */
  public PatternTable<V> remove(MatchPolicy policy, Uri uri) {
    if (get(policy, uri) == null) {
      return this;
    }
    return switch (policy) {
      case EXACT -> new PatternTable<>(exact.remove(uri), prefixes, wildcards, filters);
      case PREFIX -> new PatternTable<>(exact, prefixes.remove(uri), wildcards, filters);
      case WILDCARD -> new PatternTable<>(exact, prefixes, wildcards.remove(uri), filters);
      case FILTER -> new PatternTable<>(exact, prefixes, wildcards, filters.remove(uri));
    };
  }

  /** Returns the number of entries of a policy. */
  public int size(MatchPolicy policy) {
    return switch (policy) {
      case EXACT -> exact.size();
      case PREFIX -> prefixes.size();
      case WILDCARD -> wildcards.size();
      case FILTER -> filters.size();
    };
  }

  /** Visits the entries of a policy. Patterns are visited in byte order. */
  public void forEach(MatchPolicy policy, Consumer<? super V> consumer) {
    switch (policy) {
      case EXACT -> exact.forEach((uri, value) -> consumer.accept(value));
      case PREFIX -> prefixes.forEach(consumer);
      case WILDCARD -> wildcards.forEach(consumer);
      case FILTER -> filters.forEach(consumer);
    }
  }

  /**
   * Returns the entry that gets a call: the exact one, else the longest prefix, else the most
   * specific wildcard, else null. Of two wildcard patterns, the more specific one has a literal at
   * the first component where only one of them does.
   */
  public @Nullable V matchBest(Uri procedure) {
    V found = exact.get(procedure);
    if (found == null && !prefixes.isEmpty()) {
      found = prefixes.longestPrefixOf(procedure);
    }
    if (found == null && !wildcards.isEmpty()) {
      found = WildcardSearch.best(wildcards, procedure);
    }
    return found;
  }

  /**
   * Appends every entry that a topic matches: the exact one, then prefixes from the shortest to the
   * longest, then wildcards from the most to the least specific, then filters.
   */
  public void matchAll(Uri topic, Matches<V> out) {
    V found = exact.get(topic);
    if (found != null) {
      out.add(found);
    }
    if (!prefixes.isEmpty()) {
      prefixes.prefixesOf(topic, out);
    }
    if (!wildcards.isEmpty()) {
      WildcardSearch.all(wildcards, topic, out);
    }
    if (!filters.isEmpty()) {
      FilterSearch.all(filters, topic, out);
    }
  }

  /** Returns whether {@link #matchAll} finds anything. */
  public boolean matchesAny(Uri topic) {
    if (matchBest(topic) != null) {
      return true;
    }
    if (filters.isEmpty()) {
      return false;
    }
    Matches<V> found = new Matches<>();
    FilterSearch.all(filters, topic, found);
    return !found.isEmpty();
  }
}
