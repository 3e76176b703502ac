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
 * Finds the endpoint of a request in a tree of segments. Words win over {@code :name}, and that
 * over {@code [...]}, from left to right; where the way of a word leads nowhere the others are
 * tried.
 *
 * <p>Threads: filled by one, then immutable and safe for all.
 */
public final class PathTable {

  /** Any host. */
  public static final String ANY_HOST = "_";

  /**
   * What was found.
   *
   * @param values of the names in the path, in order
   * @param rest the segments below an open path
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

    /** Whose places are here and below, when they are all of one realm. */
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

  /** The paths of all hosts that have a name, for who wants a path of any host. */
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

  /** Adds an endpoint; {@link #conflict} tells before whether it may be. */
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
   * Finds what serves a request.
   *
   * @param segments of the path, decoded, without empty ones at the end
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
   * What is looked for.
   *
   * @param isLoose whether words match in any case, and places of any scheme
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

  /** How many nodes of other realms may be looked at: a path with names may cross all of them. */
  public static final class Steps {
    private int left;

    public Steps(int most) {
      left = most;
    }

    /** Returns whether there were too few, so that nothing is known of the last place. */
    public boolean areUsedUp() {
      return left < 0;
    }
  }

  /**
   * Finds who serves requests already that a new place would take: of another realm any of them, so
   * that nobody takes what belongs to others; of the same realm those of the same path.
   */
  public @Nullable Endpoint conflict(String host, Place added, Steps steps) {
    Node own = hosts.get(host);
    Node others = host.equals(ANY_HOST) ? named : hosts.get(ANY_HOST);
    Endpoint found = own == null ? null : conflict(own, added, 0, true, steps);
    return found != null || others == null ? found : conflict(others, added, 0, false, steps);
  }

  /**
   * Looks at a node and below.
   *
   * @param isExact whether the way to the node is that of the new pattern, word by word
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

  /** Finds the same path, where nobody else has any. */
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
