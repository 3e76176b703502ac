package io.starling.gateway.endpoint;

import io.starling.gateway.http.Target;
import io.starling.kit.http.PathReadings;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds a request's endpoint in a trie of path segments. From left to right, a literal wins over
 * {@code :name}, and that wins over {@code [...]}. The search backtracks from a dead end.
 *
 * <p>Threads: filled by one, then immutable and safe for all.
 */
public final class PathTable {

  /** Any host. */
  public static final String ANY_HOST = "_";

  /**
   * A matched route.
   *
   * @param values the path parameters' values, in order
   * @param rest the segments that {@code [...]} has matched
   */
  public record Match(Place place, List<String> values, List<String> rest) {}

  /** An endpoint with one of the patterns that lead to it. */
  public record Place(PathPattern pattern, Endpoint endpoint) {}

  private static final class Node {
    private final Map<String, Node> words = new HashMap<>();

    /** The nodes of the words that are not in lower case, by their {@link #folded} spelling. */
    private Map<String, List<Node>> capitalized = Map.of();

    private @Nullable Node any;
    private List<Place> places = List.of();
    private List<Place> open = List.of();

    /** The realm that owns all routes in this subtree, unless {@code isShared} is set. */
    private @Nullable Uri realm;

    private boolean isShared;

    private void belongsTo(Uri owner) {
      isShared |= realm != null && !realm.equals(owner);
      realm = owner;
    }

    private boolean isOnlyOf(Uri owner) {
      return !isShared && realm != null && realm.equals(owner);
    }

    private Node addWord(String word) {
      Node added = new Node();
      if (!folded(word).equals(word)) {
        capitalized = capitalized.isEmpty() ? new HashMap<>() : capitalized;
        capitalized.computeIfAbsent(folded(word), _ -> new ArrayList<>(1)).add(added);
      }
      return added;
    }

    /** Returns the nodes of the words that a segment matches, the exact one first. */
    private List<Node> matching(String segment, boolean ignoresCase) {
      Node exact = words.get(segment);
      if (!ignoresCase || words.isEmpty()) {
        return exact == null ? List.of() : List.of(exact);
      }
      String folded = folded(segment);
      Set<Node> all = new LinkedHashSet<>(Arrays.asList(exact, words.get(folded)));
      all.addAll(capitalized.getOrDefault(folded, List.of()));
      all.remove(null);
      return List.copyOf(all);
    }

    private static String folded(String word) {
      return word.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
    }

    private @Nullable Node next(String segment) {
      return segment.equals(PathPattern.ANY) ? any : words.get(segment);
    }
  }

  private final Map<String, Node> hosts = new HashMap<>();

  /** The routes of all named hosts, for the conflict check of an API without a host. */
  private final Node named = new Node();

  private final BiPredicate<Endpoint, String> answers;

  /** Creates a table in which the endpoints of {@link #ANY_HOST} answer on all hosts. */
  public PathTable() {
    this((_, _) -> true);
  }

  /**
   * Creates an empty table.
   *
   * @param answers whether an endpoint of {@link #ANY_HOST} answers on a host
   */
  public PathTable(BiPredicate<Endpoint, String> answers) {
    this.answers = answers;
  }

  /** Adds an endpoint. Check {@link #conflict} first. */
  public void add(String host, Place place) {
    add(hosts.computeIfAbsent(host, _ -> new Node()), place);
    if (!host.equals(ANY_HOST)) {
      add(named, place);
    }
  }

  private static void add(Node root, Place place) {
    Uri realm = place.endpoint.realm();
    Node node = root;
    node.belongsTo(realm);
    for (String segment : place.pattern.segments()) {
      if (!segment.equals(PathPattern.ANY)) {
        node = node.words.computeIfAbsent(segment, node::addWord);
      } else {
        Node next = node.any;
        if (next == null) {
          next = new Node();
          node.any = next;
        }
        node = next;
      }
      node.belongsTo(realm);
    }
    if (place.pattern.isOpen()) {
      node.open = with(node.open, place);
    } else {
      node.places = with(node.places, place);
    }
  }

  private static List<Place> with(List<Place> places, Place added) {
    List<Place> more = places.isEmpty() ? new ArrayList<>(1) : places;
    more.add(added);
    return more;
  }

  // ---------------------------------------------------------------------------- requests

  /**
   * Finds the route for a request.
   *
   * @param segments the decoded path segments, without trailing empty ones
   */
  public @Nullable Match find(String host, String scheme, List<String> segments) {
    return find(host, new Search(scheme, segments, false));
  }

  /**
   * Returns whether a service could take a request's path for that of another route, and so serve
   * it without that route's login or rules. Many services, such as those of Express and ASP.NET,
   * ignore case.
   */
  public boolean isAmbiguous(Target target, String method, Place own) {
    for (String reading : PathReadings.of(target.path())) {
      List<String> segments = Target.segments(reading, PathPattern.SEGMENTS_MAX + 1);
      for (boolean isLoose : List.of(false, true)) {
        Match other = find(target.host(), new Search(target.scheme(), segments, isLoose));
        if (other != null && bypasses(target, method, own.endpoint, other.place)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * A route is not bypassed if it would admit the client too, and either does the same with the
   * request or is only the catch-all around the request's own route.
   */
  private static boolean bypasses(Target target, String method, Endpoint own, Place place) {
    Endpoint other = place.endpoint;
    if (other.path().equals(own.path())) {
      return false;
    }
    boolean hasSameLogin =
        other.realm().equals(own.realm()) && other.security().equals(own.security());
    boolean admits =
        other.schemes().contains(target.scheme())
            && (hasSameLogin || other.security() instanceof Endpoint.Security.Open);
    boolean doesTheSame =
        Objects.equals(own.operations().get(method), other.operations().get(method));
    return !admits || !(doesTheSame || place.pattern.covers(target.segments()));
  }

  /**
   * A route query.
   *
   * @param isLoose whether case and scheme are ignored
   */
  private record Search(String scheme, List<String> segments, boolean isLoose) {

    private @Nullable Place among(List<Place> places) {
      for (Place place : places) {
        if (place.endpoint.schemes().contains(scheme)) {
          return place;
        }
      }
      return isLoose && !places.isEmpty() ? places.getFirst() : null;
    }
  }

  private @Nullable Match find(String host, Search search) {
    Match found = find(hosts.get(host), search, 0, new ArrayList<>());
    if (found != null) {
      return found;
    }
    found = find(hosts.get(ANY_HOST), search, 0, new ArrayList<>());
    return found != null && answers.test(found.place.endpoint, host) ? found : null;
  }

  private static @Nullable Match find(
      @Nullable Node node, Search search, int at, List<String> values) {
    if (node == null) {
      return null;
    }
    List<String> segments = search.segments;
    if (at == segments.size()) {
      Place place = search.among(node.places);
      if (place != null) {
        return new Match(place, List.copyOf(values), List.of());
      }
    } else {
      String segment = segments.get(at);
      for (Node word : node.matching(segment, search.isLoose)) {
        Match found = find(word, search, at + 1, values);
        if (found != null) {
          return found;
        }
      }
      if (node.any != null && !segment.isEmpty()) {
        values.add(segment);
        Match found = find(node.any, search, at + 1, values);
        values.removeLast();
        if (found != null) {
          return found;
        }
      }
    }
    Place open = search.among(node.open);
    return open == null
        ? null
        : new Match(open, List.copyOf(values), segments.subList(at, segments.size()));
  }

  // ---------------------------------------------------------------------------- conflicts

  /** Limits the nodes of other realms that a check visits, because a parameter matches them all. */
  public static final class Steps {
    private int left;

    public Steps(int most) {
      left = most;
    }

    /** Returns whether the limit was exceeded, so that the last check has no valid result. */
    public boolean areUsedUp() {
      return left < 0;
    }
  }

  /**
   * Returns an endpoint that conflicts with a new route, or null. Any overlap with another realm is
   * a conflict, so that no realm takes another's requests. Within a realm, only the same path is.
   */
  public @Nullable Endpoint conflict(String host, Place added, Steps steps) {
    Node own = hosts.get(host);
    Node others = host.equals(ANY_HOST) ? named : hosts.get(ANY_HOST);
    Endpoint found = own == null ? null : conflict(own, added, 0, true, steps);
    return found != null || others == null ? found : conflict(others, added, 0, false, steps);
  }

  /**
   * Searches a subtree.
   *
   * @param isExact whether the node's path equals the new pattern so far
   */
  private static @Nullable Endpoint conflict(
      Node node, Place added, int at, boolean isExact, Steps steps) {
    if (node.isOnlyOf(added.endpoint.realm())) {
      return isExact ? same(node, added, at) : null;
    }
    if (--steps.left < 0) {
      steps.left = -1;
      return null;
    }
    List<String> segments = added.pattern.segments();
    boolean isAtEnd = at == segments.size();
    boolean isOpen = added.pattern.isOpen();
    Endpoint found = taken(node.open, added, isExact && isAtEnd && isOpen);
    if (found == null && isAtEnd) {
      found = taken(node.places, added, isExact && !isOpen);
    }
    if (found != null || (isAtEnd && !isOpen)) {
      return found;
    }
    String segment = isAtEnd ? PathPattern.ANY : segments.get(at);
    int next = isAtEnd ? at : at + 1;
    if (node.any != null) {
      found =
          conflict(
              node.any, added, next, isExact && !isAtEnd && segment.equals(PathPattern.ANY), steps);
    }
    if (found != null) {
      return found;
    }
    if (!segment.equals(PathPattern.ANY)) {
      Node word = node.words.get(segment);
      return word == null ? null : conflict(word, added, next, isExact, steps);
    }
    for (Node word : node.words.values()) {
      found = conflict(word, added, next, false, steps);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** Finds the same path in a subtree that only the new route's realm uses. */
  private static @Nullable Endpoint same(Node start, Place added, int from) {
    Node node = start;
    for (String segment : added.pattern.segments().subList(from, added.pattern.segments().size())) {
      node = node.next(segment);
      if (node == null) {
        return null;
      }
    }
    return taken(added.pattern.isOpen() ? node.open : node.places, added, true);
  }

  private static @Nullable Endpoint taken(List<Place> places, Place added, boolean isSame) {
    for (Place place : places) {
      boolean isOfOthers = !place.endpoint.realm().equals(added.endpoint.realm());
      boolean isShared = place.endpoint.isOfTokens() && added.endpoint.isOfTokens();
      if ((isOfOthers || (isSame && !isShared))
          && place.endpoint.schemes().stream().anyMatch(added.endpoint.schemes()::contains)) {
        return place.endpoint;
      }
    }
    return null;
  }
}
