package io.starling.policies;

import io.starling.administration.Check;
import io.starling.administration.Explainer;
import io.starling.router.policy.CallPolicies;
import io.starling.router.policy.CallPolicy;
import io.starling.router.policy.Split;
import io.starling.security.authorization.Subjects;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Role;
import io.starling.settings.TextForm;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains a policy's decision for {@code starling why call}, as this node would make it. */
record PolicyExplainer(CallPolicies policies, SecurityDirectory directory) implements Explainer {

  @Override
  public @Nullable Steering onCall(
      Uri realm, Uri procedure, String caller, Set<String> groups, Targets targets) {
    CallPolicies.Active active = policies.match(realm, procedure);
    if (active == null) {
      return null;
    }
    CallPolicy policy = active.policy();
    List<String> notes = new ArrayList<>();
    notes.add("the call policy " + policy.name() + " applies" + waiting(active));
    if (Boolean.TRUE.equals(policy.idempotent())) {
      notes.add("the call is idempotent, so it moves to another callee if its callee is lost");
    }
    List<Long> ejected =
        policy.ejection() == null ? List.of() : active.counts().ejected(System.nanoTime());
    Predicate<Callee> isEjected = callee -> ejected.contains(callee.session());
    List<Callee> callees = targets.callees();
    List<Callee> chosen = callees;
    boolean reachesConnector = false;
    Split split = policy.split();
    if (split != null) {
      Set<Role> roles = roles(realm, caller, groups);
      Split.Route route = split.route(caller, group -> roles.contains(new Role.OfGroup(group)));
      Set<Integer> ofConnector = ofConnector(split, targets);
      Set<Integer> variants =
          route != null
              ? routed(split, route, caller, notes)
              : weighted(split, caller, available(split, targets, isEjected), notes);
      for (int variant : variants.stream().filter(ofConnector::contains).sorted().toList()) {
        reachesConnector = true;
        notes.add(
            variant == Split.OTHERS
                ? "no such callee is registered, so the connector gets these calls"
                : name(split, variant) + " has no callee, so the connector gets its calls");
      }
      chosen =
          callees.stream().filter(it -> variants.contains(split.variantOf(it.labels()))).toList();
    }
    boolean hasAlternative = !chosen.stream().allMatch(isEjected);
    for (Callee callee : callees.stream().filter(isEjected).toList()) {
      boolean isLast = !hasAlternative && chosen.contains(callee);
      notes.add(
          "session "
              + callee.session()
              + " is ejected, because its calls kept failing"
              + (isLast ? "; it still gets calls, because no healthy callee is left" : ""));
    }
    CallPolicy.Waiting waiting = policy.waiting();
    return new Steering(
        notes.stream().map(note -> Check.passes("policy", note)).toList(),
        chosen.stream()
            .filter(callee -> !(hasAlternative && isEjected.test(callee)))
            .map(Callee::session)
            .collect(Collectors.toSet()),
        reachesConnector,
        waiting == null ? null : TextForm.format(waiting.time()));
  }

  private static String waiting(CallPolicies.Active active) {
    CallPolicy.Waiting waiting = active.policy().waiting();
    return waiting == null
        ? ""
        : String.format(
            Locale.ROOT,
            "; a call can wait for %s (waiting on this node: %d)",
            TextForm.format(waiting.time()),
            active.counts().waiting());
  }

  private Set<Role> roles(Uri uri, String caller, Set<String> groups) {
    Realm realm = directory.realm(uri);
    Set<Role> roles = new HashSet<>();
    if (realm != null) {
      roles.addAll(Subjects.roles(realm, new Role.OfUser(caller)));
      groups.forEach(group -> roles.addAll(Subjects.roles(realm, new Role.OfGroup(group))));
    }
    return roles;
  }

  private static Set<Integer> routed(
      Split split, Split.Route route, String caller, List<String> notes) {
    notes.add("a route sends the calls of " + caller + " to " + split.label() + "=" + route.to());
    return Set.of(split.variants().indexOf(route.to()));
  }

  private static Set<Integer> variantsOf(Split split, Stream<Callee> callees) {
    return callees.map(callee -> split.variantOf(callee.labels())).collect(Collectors.toSet());
  }

  /** Returns the variants that have no callee, if a connector serves them. */
  private static Set<Integer> ofConnector(Split split, Targets targets) {
    Set<Integer> registered = variantsOf(split, targets.callees().stream());
    return IntStream.range(0, split.variants().size())
        .filter(variant -> targets.hasConnector() && !registered.contains(variant))
        .boxed()
        .collect(Collectors.toSet());
  }

  /** Returns the variants to draw from. Ejected callees count only if nothing else is left. */
  private static Set<Integer> available(Split split, Targets targets, Predicate<Callee> isEjected) {
    Set<Integer> healthy =
        new HashSet<>(variantsOf(split, targets.callees().stream().filter(isEjected.negate())));
    ofConnector(split, targets).stream()
        .filter(variant -> weight(split, variant) > 0)
        .forEach(healthy::add);
    return healthy.isEmpty() ? variantsOf(split, targets.callees().stream()) : healthy;
  }

  private static String name(Split split, int variant) {
    return split.label() + "=" + split.variants().get(variant);
  }

  private static Set<Integer> weighted(
      Split split, String caller, Set<Integer> available, List<String> notes) {
    Map<Integer, Integer> weights =
        available.stream()
            .filter(variant -> weight(split, variant) > 0)
            .collect(Collectors.toMap(variant -> variant, variant -> weight(split, variant)));
    if (weights.isEmpty()) {
      notes.add(
          "no callee has a label with a weight above 0, so calls go to callees whose labels are not"
              + " in the policy");
      return Set.of(Split.OTHERS);
    }
    if (split.sticky() == Split.Sticky.USER) {
      int variant = split.draw(Split.seedOf(caller), weights::containsKey);
      notes.add(caller + " sticks to " + name(split, variant));
      return Set.of(variant);
    }
    double total = weights.values().stream().mapToInt(Integer::intValue).sum();
    for (int variant : weights.keySet().stream().sorted().toList()) {
      notes.add(
          String.format(
              Locale.ROOT,
              "%s gets %s%% of the %s",
              name(split, variant),
              Math.round(1000 * weight(split, variant) / total) / 10.0,
              split.sticky() == Split.Sticky.SESSION ? "sessions" : "calls"));
    }
    return weights.keySet();
  }

  private static int weight(Split split, int variant) {
    return split.weights().getOrDefault(split.variants().get(variant), 0);
  }
}
