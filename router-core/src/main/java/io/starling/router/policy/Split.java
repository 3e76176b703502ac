package io.starling.router.policy;

import io.starling.wamp.message.Copies;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Divides callees into variants by the value of a label, and assigns each call to a variant. Each
 * value that a weight or route names is a variant. All other callees form the variant {@link
 * #OTHERS}.
 *
 * <p>Immutable. Compared by identity, because the dealer caches its division of the callees.
 */
public final class Split {

  /** The variant of the callees whose label is missing, or has a value that is not named. */
  public static final int OTHERS = 0;

  /** What keeps a caller with one variant. */
  public enum Sticky {
    /** Each call is assigned at random. */
    NONE,
    /** The caller's authid. */
    USER,
    /** The caller's session. */
    SESSION
  }

  /**
   * Sends the calls of some users and groups to the callees whose label has the value {@code to}.
   */
  public record Route(Set<String> users, Set<String> groups, String to) {}

  private final String label;
  private final Map<String, Integer> weights;
  private final Sticky sticky;
  private final List<Route> routes;
  private final List<String> variants;

  /** Creates a split. The first route that matches a caller applies, and otherwise the weights. */
  public Split(String label, Map<String, Integer> weights, Sticky sticky, List<Route> routes) {
    this.label = label;
    this.weights = Copies.ofMap(weights);
    this.sticky = sticky;
    this.routes = List.copyOf(routes);
    Stream<String> named = Stream.concat(weights.keySet().stream(), routes.stream().map(Route::to));
    this.variants = Stream.concat(Stream.of(""), named.distinct().sorted()).toList();
  }

  /** Returns the name of the label. */
  public String label() {
    return label;
  }

  /** Returns the weights by label value. */
  public Map<String, Integer> weights() {
    return weights;
  }

  /** Returns what keeps a caller with one variant. */
  public Sticky sticky() {
    return sticky;
  }

  /** Returns the routes, in the order in which they are tried. */
  public List<Route> routes() {
    return routes;
  }

  /** Returns the label value of each variant. It is empty for {@link #OTHERS}. */
  public List<String> variants() {
    return variants;
  }

  /** Returns the variant of a callee with these labels. */
  public int variantOf(Map<?, ?> labels) {
    return labels.get(label) instanceof String value
        ? Math.max(OTHERS, variants.indexOf(value))
        : OTHERS;
  }

  /** Returns the first route for a caller, or null. */
  public @Nullable Route route(String user, Predicate<String> isInGroup) {
    for (Route route : routes) {
      if (route.users.contains(user) || route.groups.stream().anyMatch(isInGroup)) {
        return route;
      }
    }
    return null;
  }

  /** Returns the seed for {@link #draw} that keeps a user with one variant. */
  public static long seedOf(String user) {
    return user.hashCode();
  }

  /**
   * Draws one of the available variants by weight; {@link #OTHERS} if none of them has a weight.
   *
   * <p>This is weighted rendezvous hashing. A seed gives the same variant on every node. If one
   * variant's weight rises or a variant appears, seeds move only to that variant.
   */
  public int draw(long seed, IntPredicate isAvailable) {
    int best = OTHERS;
    double lowest = Double.POSITIVE_INFINITY;
    for (int variant = OTHERS + 1; variant < variants.size(); variant++) {
      String value = variants.get(variant);
      int weight = weights.getOrDefault(value, 0);
      if (weight > 0 && isAvailable.test(variant)) {
        double score = -StrictMath.log(uniform(seed, value)) / weight;
        if (score < lowest) {
          lowest = score;
          best = variant;
        }
      }
    }
    return best;
  }

  /** Hashes a seed and a value to a number above 0 and up to 1. */
  private static double uniform(long seed, String value) {
    return ((mix(mix(seed) + value.hashCode()) >>> 11) + 1) * 0x1p-53;
  }

  /** The finalizer of SplitMix64. */
  private static long mix(long input) {
    long bits = (input ^ (input >>> 30)) * 0xbf58476d1ce4e5b9L;
    bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
    return bits ^ (bits >>> 31);
  }
}
