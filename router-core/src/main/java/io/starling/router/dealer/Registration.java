package io.starling.router.dealer;

import io.starling.router.policy.Split;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A registration in a realm's routing snapshot. Immutable; a change of callees creates a new one.
 *
 * <p>Its id is the oldest callee's id. The other callees have the same id, unless two nodes
 * registered the procedure without knowing of each other. It can then be found by each of their
 * ids.
 */
final class Registration {

  private static final Registration[] NONE = {};
  private static final int SPLITS_CACHED_MAX = 8;

  final long id;
  final Uri uri;
  final MatchPolicy match;
  final InvocationPolicy policy;

  /** Whether it applies only to procedures that no other registration matches. */
  final boolean isLastResort;

  /** When the first callee registered, in milliseconds since 1970. */
  final long created;

  /** In order of registration; never empty. */
  private final Callee[] callees;

  /** Subsets of the callees that are tried first, in this order; see {@link Locality}. */
  final Registration[] preferred;

  /** 0 for a whole registration; for the callees of a split's variant, one more than its number. */
  final int subset;

  // Caches. Loops may race to fill them, and then compute equal values.
  private volatile Map<Split, @Nullable Registration[]> variants = Map.of();
  private volatile @Nullable Described described;

  private record Described(long version, @Nullable Map<String, Object> description) {}

  Registration(long created, Callee... callees) {
    this(created, callees, subsets(created, Locality.preferred(callees)), 0);
  }

  private static Registration[] subsets(long created, List<Callee[]> groups) {
    return groups.isEmpty()
        ? NONE
        : groups.stream()
            .map(it -> new Registration(created, it, NONE, 0))
            .toArray(Registration[]::new);
  }

  private Registration(long created, Callee[] callees, Registration[] preferred, int subset) {
    this.subset = subset;
    Callee oldest = callees[0];
    this.id = oldest.registration;
    this.uri = oldest.uri;
    this.match = oldest.options.match();
    this.policy = oldest.options.invoke();
    this.isLastResort = oldest.options.isLastResort();
    this.created = created;
    this.callees = callees;
    this.preferred = preferred;
  }

  int size() {
    return callees.length;
  }

  Callee callee(int index) {
    return callees[index];
  }

  /** Returns a session's callee, or null. */
  @Nullable Callee find(long session) {
    for (Callee callee : callees) {
      if (callee.session() == session) {
        return callee;
      }
    }
    return null;
  }

  /** Returns whether every callee waits for its session to be resumed. */
  boolean isDetached() {
    return Arrays.stream(callees).allMatch(callee -> callee.isDetached);
  }

  boolean has(Participant participant) {
    for (Callee callee : callees) {
      if (callee instanceof LocalCallee local && local.participant == participant) {
        return true;
      }
    }
    return false;
  }

  /** Returns the description from the first callee that has one, or null. */
  @Nullable Map<String, Object> description() {
    for (Callee callee : callees) {
      Map<String, Object> description = callee.description;
      if (description != null) {
        return description;
      }
    }
    return null;
  }

  /** Like {@link #description()}, but searches only once for each version of the realm's table. */
  @Nullable Map<String, Object> description(long version) {
    Described known = described;
    if (known == null || known.version != version) {
      known = new Described(version, description());
      described = known;
    }
    return known.description;
  }

  /** Returns the callees of one variant of a split, or null if there are none. */
  @Nullable Registration variant(Split split, int variant) {
    @Nullable Registration[] parts = variants.get(split);
    if (parts == null) {
      parts = divide(split);
      Map<Split, @Nullable Registration[]> more =
          new HashMap<>(variants.size() < SPLITS_CACHED_MAX ? variants : Map.of());
      more.put(split, parts);
      variants = more;
    }
    return parts[variant];
  }

  private @Nullable Registration[] divide(Split split) {
    @Nullable Registration[] parts = new Registration[split.variants().size()];
    Arrays.stream(callees)
        .collect(Collectors.groupingBy(callee -> split.variantOf(Labels.of(callee))))
        .forEach(
            (variant, members) -> {
              Callee[] part = members.toArray(Callee[]::new);
              Registration[] near = subsets(created, Locality.preferred(part));
              parts[variant] = new Registration(created, part, near, variant + 1);
            });
    return parts;
  }

  Registration with(Callee callee, long since) {
    int place = callees.length;
    while (place > 0 && callees[place - 1].order > callee.order) {
      place--;
    }
    Callee[] more = Arrays.copyOf(callees, callees.length + 1);
    System.arraycopy(callees, place, more, place + 1, callees.length - place);
    more[place] = callee;
    return new Registration(Math.min(created, since), more);
  }

  /** Returns the registration without a callee, or null when that was the last. */
  @Nullable Registration without(Callee callee) {
    Callee[] fewer =
        Arrays.stream(callees).filter(present -> present != callee).toArray(Callee[]::new);
    return fewer.length == 0 ? null : new Registration(created, fewer);
  }
}
