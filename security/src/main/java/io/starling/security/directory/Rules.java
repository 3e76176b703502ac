package io.starling.security.directory;

import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A realm's groups and grants. The realm gets a new instance exactly when one of them changes.
 *
 * <p>Threads: immutable.
 *
 * @param groups by name
 * @param grants without duplicates
 */
public record Rules(Map<String, Group> groups, List<Grant> grants) {

  /** No groups and no grants. */
  public static final Rules NONE = new Rules(Map.of(), List.of());

  public Rules {
    groups = Collections.unmodifiableMap(new LinkedHashMap<>(groups));
    grants = List.copyOf(grants);
  }
}
