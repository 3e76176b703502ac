package io.starling.security.authorization;

import io.starling.security.model.Grant;
import io.starling.security.model.Grant.Effect;
import io.starling.security.model.Placeholders;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The grants of one role, by permission.
 *
 * <p>Threads: immutable.
 */
final class RoleGrants {

  private final Map<String, PatternIndex> allowed;
  private final Map<String, PatternIndex> denied;
  private final List<Grant> templates;

  /** Indexes the grants without placeholders, and sets the others aside. */
  RoleGrants(Collection<Grant> grants) {
    this(
        grants.stream().filter(grant -> !Placeholders.areIn(grant)).toList(),
        grants.stream().filter(Placeholders::areIn).toList());
  }

  private RoleGrants(List<Grant> fixed, List<Grant> templates) {
    this.allowed = index(fixed, Effect.ALLOW);
    this.denied = index(fixed, Effect.DENY);
    this.templates = templates;
  }

  /** Indexes grants with their placeholders filled in. */
  static RoleGrants resolved(List<Grant> templates, Placeholders values) {
    return new RoleGrants(
        templates.stream().map(values::resolve).filter(Objects::nonNull).toList(), List.of());
  }

  /** Returns the grants with placeholders, which the other methods ignore. */
  List<Grant> templates() {
    return templates;
  }

  private static Map<String, PatternIndex> index(Collection<Grant> grants, Effect effect) {
    Map<String, List<UriPattern>> patterns = new HashMap<>();
    for (Grant grant : grants) {
      if (grant.effect() == effect) {
        UriPattern pattern = UriPattern.of(grant.resource().uri(), grant.resource().match());
        for (String permission : grant.permissions()) {
          patterns.computeIfAbsent(permission, key -> new ArrayList<>()).add(pattern);
        }
      }
    }
    Map<String, PatternIndex> indexes = new HashMap<>();
    patterns.forEach((permission, all) -> indexes.put(permission, new PatternIndex(all)));
    return indexes;
  }

  private static PatternIndex of(Map<String, PatternIndex> indexes, String permission) {
    return indexes.getOrDefault(permission, PatternIndex.EMPTY);
  }

  boolean allows(String permission, Uri uri) {
    return of(allowed, permission).contains(uri);
  }

  boolean denies(String permission, Uri uri) {
    return of(denied, permission).contains(uri);
  }

  boolean allowsAll(String permission, UriSet request) {
    return request.isCoveredBy(of(allowed, permission));
  }

  boolean allowsAny(String permission, UriSet request) {
    return request.intersects(of(allowed, permission));
  }

  boolean deniesAll(String permission, UriSet request) {
    return request.isCoveredBy(of(denied, permission));
  }

  boolean deniesAny(String permission, UriSet request) {
    return request.intersects(of(denied, permission));
  }
}
