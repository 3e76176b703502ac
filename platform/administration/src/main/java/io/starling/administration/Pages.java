package io.starling.administration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pagination with the keywords {@code limit} and {@code after}. A page has at most {@code limit}
 * names that follow {@code after} alphabetically. A caller who always continues after the last name
 * sees each name that exists throughout exactly once. Without these keywords, the whole list is
 * returned in the same order. For objects without a name, or in another {@link Order}, {@code
 * after} can be the last object itself. A {@link Search} filters the list. Each method also detects
 * whether another page follows.
 */
public final class Pages {

  /**
   * The keyword that asks for {@link #NEXT}. It is not the default, because client libraries such
   * as Autobahn return another type for a result that has keywords.
   */
  public static final String PAGED = "paged";

  /** The keyword of a result that has the next page's {@code after}, or null on the last page. */
  public static final String NEXT = "next";

  /** The keys of a cursor that points between objects with the same name. */
  private static final String NAME = "=name";

  private static final String SEEN = "=seen";

  private static final String AFTER = "after";

  /** The maximum number of ids per request. */
  private static final int IDS = 10_000;

  /** The number of concurrent object lookups, since each object may be on another node. */
  private static final int OBJECTS_AT_ONCE = 32;

  private record Named<T>(String name, T item) {}

  /** A paged source of sorted ids. */
  @FunctionalInterface
  interface Ids {

    /**
     * Returns the ids after a cursor.
     *
     * @param after the call's keyword; null for the first page
     */
    List<Long> behind(@Nullable Object after, long limit);
  }

  private Pages() {}

  /** Returns a page of unsorted items. */
  public static <T, V extends Map<String, ?>> List<V> of(
      AdminCall call, Stream<T> all, Function<T, String> name, Function<T, V> view) {
    Order order = Order.of(call);
    Stream<T> found = Search.in(call, all, view);
    return order == null
        ? page(call, behind(after(call), call, found, name), name, view)
        : sorted(call, order, found.map(view));
  }

  /**
   * Returns a page of objects without names.
   *
   * @param keys the keys whose values identify and order the objects
   */
  static <T, V extends Map<String, ?>> List<V> ofNameless(
      AdminCall call, Stream<T> all, Function<T, V> view, String... keys) {
    Order order = Order.of(call);
    Stream<V> found = Search.in(call, all.map(view), object -> object);
    if (order != null) {
      return sorted(call, order, found);
    }
    String after =
        call.call().kwargs().get(AFTER) instanceof Map<?, ?> object
            ? nameOf(object, keys)
            : after(call);
    Function<V, String> name = object -> nameOf(object, keys);
    return page(call, behind(after, call, found, name), name, object -> object);
  }

  /**
   * Returns a page of items that are already sorted.
   *
   * @param behind returns the items after a name, or all for an empty name
   */
  static <T, V extends Map<String, ?>> List<V> ofOrdered(
      AdminCall call,
      Function<String, Stream<T>> behind,
      Function<T, String> name,
      Function<T, V> view) {
    Order order = Order.of(call);
    Stream<T> found = Search.in(call, behind.apply(order == null ? after(call) : ""), view);
    return order == null ? page(call, found, name, view) : sorted(call, order, found.map(view));
  }

  /**
   * Returns a page of objects in id order.
   *
   * @param key the key of an object's id
   * @param find looks up an id, on any thread; returns null if the object is gone or not wanted
   */
  static List<Map<String, ?>> ofIds(
      AdminCall call, String key, Ids ids, Function<Long, @Nullable Map<String, ?>> find) {
    Order order = Order.of(call);
    boolean isWhole = order != null || Search.isAsked(call);
    long part = isWhole ? IDS : Math.min(IDS, lookAhead(call));
    Object after = order == null ? call.call().kwargs().get(AFTER) : null;
    Stream<Map<String, ?>> all =
        Stream.iterate(
                ids.behind(after, part),
                some -> !some.isEmpty(),
                some -> some.size() < part ? List.of() : ids.behind(some.getLast(), part))
            .flatMap(List::stream)
            .gather(
                Gatherers.mapConcurrent(OBJECTS_AT_ONCE, id -> Optional.ofNullable(find.apply(id))))
            .flatMap(Optional::stream);
    Stream<Map<String, ?>> found = Search.in(call, all, object -> object);
    return order == null
        ? page(call, found, object -> Objects.requireNonNull(object.get(key)), object -> object)
        : sorted(call, order, found);
  }

  /**
   * Returns a page of items that are fetched in batches, in id order.
   *
   * @param batchAfter returns some of the items that follow an id; none at the end
   */
  static <T, V extends Map<String, ?>> List<V> ofBatches(
      AdminCall call, LongFunction<List<T>> batchAfter, Function<T, Long> id, Function<T, V> view) {
    Order order = Order.of(call);
    Stream<T> all =
        Stream.iterate(
                batchAfter.apply(order == null ? call.numberKeyword(AFTER, 0) : 0),
                batch -> !batch.isEmpty(),
                batch -> batchAfter.apply(id.apply(batch.getLast())))
            .flatMap(List::stream);
    Stream<T> found = Search.in(call, all, view);
    return order == null ? page(call, found, id, view) : sorted(call, order, found.map(view));
  }

  /** Returns a page of bare ids. */
  static List<Long> ofIds(AdminCall call, Ids ids) {
    return page(
        call,
        ids.behind(call.call().kwargs().get(AFTER), lookAhead(call)).stream(),
        id -> id,
        id -> id);
  }

  /**
   * Returns a page of a short list, or the unchanged list if the call has no paging keyword.
   *
   * @param keys the first of these that a document has holds its name
   */
  static List<?> ofFew(AdminCall call, List<?> all, List<String> keys) {
    if (Stream.of("limit", AFTER, "search", "sort").noneMatch(call.call().kwargs()::containsKey)) {
      return all;
    }
    Stream<Map<?, ?>> found =
        Search.in(call, all.stream().<Map<?, ?>>map(Map.class::cast), each -> each);
    Order order = Order.of(call);
    if (order != null) {
      return sorted(call, order, found);
    }
    List<Map<?, ?>> ordered =
        found.sorted(Comparator.comparing(each -> firstOf(each, keys))).toList();
    List<String> names = ordered.stream().map(each -> firstOf(each, keys)).toList();
    return page(
        call,
        IntStream.range(start(call, names), names.size()).boxed(),
        index -> cursor(names, index),
        ordered::get);
  }

  /** Returns the name at an index, with a count if the next object has that name too. */
  private static Object cursor(List<String> names, int index) {
    String name = names.get(index);
    return names.lastIndexOf(name) == index
        ? name
        : Map.of(NAME, name, SEEN, index + 1L - names.indexOf(name));
  }

  /** Returns the index of the first name after the call's {@link #cursor}. */
  private static int start(AdminCall call, List<String> names) {
    if (call.call().kwargs().get(AFTER) instanceof Map<?, ?> cursor
        && cursor.get(NAME) instanceof String name
        && cursor.get(SEEN) instanceof Long seen) {
      return (int) names.stream().filter(each -> each.compareTo(name) < 0).count()
          + Math.clamp(seen, 0, Collections.frequency(names, name));
    }
    String after = call.textKeyword(AFTER);
    return after == null
        ? 0
        : (int) names.stream().filter(each -> each.compareTo(after) <= 0).count();
  }

  private static String firstOf(Map<?, ?> document, List<String> keys) {
    return keys.stream()
        .map(document::get)
        .filter(Objects::nonNull)
        .map(value -> ordered(value).toString())
        .findFirst()
        .orElse("");
  }

  /**
   * Returns the page at the start of a stream, and notes in the call where the list continues.
   *
   * @param rest in order; the item after the page is read, to see whether there is one
   */
  private static <T, V> List<V> page(
      AdminCall call, Stream<T> rest, Function<T, ?> cursor, Function<T, V> view) {
    long limit = limit(call);

    List<V> page = new ArrayList<>();
    AnswerSize size = new AnswerSize(call.call());
    for (Iterator<T> items = rest.limit(lookAhead(call)).iterator(); items.hasNext(); ) {
      T item = items.next();
      page.add(size.counted(view.apply(item)));
      if (page.size() == limit && items.hasNext()) {
        call.continuesAfter(cursor.apply(item));
        break;
      }
    }
    return page;
  }

  /** Returns one more than the limit, if there is a limit. */
  private static long lookAhead(AdminCall call) {
    return Math.min(limit(call), Long.MAX_VALUE - 1) + 1;
  }

  /** Returns the call's maximum number of items. */
  static long limit(AdminCall call) {
    return call.numberKeyword("limit", Long.MAX_VALUE);
  }

  private static <V extends Map<?, ?>> List<V> sorted(AdminCall call, Order order, Stream<V> all) {
    Stream<V> rest =
        switch (call.call().kwargs().get(AFTER)) {
          case null -> all;
          case Map<?, ?> last -> all.filter(each -> order.compare(each, last) > 0);
          default ->
              throw AdminException.invalid(
                  "after: must be the last object of the previous page when 'sort' is set");
        };
    return page(call, first(rest, order, lookAhead(call)).stream(), order::placeOf, each -> each);
  }

  private static String after(AdminCall call) {
    String after = call.textKeyword(AFTER);
    return after == null ? "" : after;
  }

  private static <T> Stream<T> behind(
      String after, AdminCall call, Stream<T> all, Function<T, String> name) {
    Stream<Named<T>> behind =
        all.map(item -> new Named<>(name.apply(item), item))
            .filter(named -> after.isEmpty() || named.name.compareTo(after) > 0);
    return first(behind, Comparator.comparing(Named::name), lookAhead(call)).stream()
        .map(Named::item);
  }

  private static String nameOf(Map<?, ?> object, String... keys) {
    return Stream.of(keys).map(key -> ordered(object.get(key))).toList().toString();
  }

  /** Normalizes a value, so that equal values have the same string whatever their key order. */
  static Object ordered(@Nullable Object value) {
    return switch (value) {
      case null -> "";
      case Map<?, ?> map -> {
        Map<String, Object> ordered = new TreeMap<>();
        map.forEach((key, one) -> ordered.put(String.valueOf(key), ordered(one)));
        yield ordered;
      }
      case Collection<?> list -> list.stream().map(Pages::ordered).toList();
      default -> value;
    };
  }

  /** Returns the smallest items in order, without keeping or sorting the others. */
  private static <T> List<T> first(Stream<T> all, Comparator<? super T> order, long limit) {
    if (limit == Long.MAX_VALUE) {
      return all.sorted(order).toList();
    }
    PriorityQueue<T> first = new PriorityQueue<>(order.reversed());
    all.forEach(
        item -> {
          if (first.size() < limit) {
            first.add(item);
          } else if (order.compare(item, first.element()) < 0) {
            first.remove();
            first.add(item);
          }
        });
    List<T> ordered = new ArrayList<>(first);
    ordered.sort(order);
    return ordered;
  }
}
