package io.starling.security.directory;

import io.starling.security.model.Role;
import io.starling.security.model.Source;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The sources of a realm, indexed by role, because each user can have some and each login looks
 * them up.
 *
 * <p>Threads: immutable.
 */
final class Sources {

  static final Sources NONE = new Sources(List.of());

  private final List<Source> all;
  private final Map<Role, List<Source>> byRole = new HashMap<>();

  Sources(List<Source> all) {
    this.all = List.copyOf(all);
    this.all.forEach(
        source -> byRole.computeIfAbsent(source.who(), _ -> new ArrayList<>(1)).add(source));
  }

  List<Source> all() {
    return all;
  }

  /** Returns the sources of exactly this role. */
  List<Source> of(Role role) {
    return byRole.getOrDefault(role, List.of());
  }
}
