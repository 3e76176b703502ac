package io.starling.tasks;

import java.util.Collections;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The members that ran the first version of tasks at their latest link to this node.
 *
 * <p>Threads: safe for all.
 */
final class OlderMembers {

  /** Nodes of earlier cluster protocols have no tasks. */
  private static final int FIRST_PROTOCOL = 8;

  private final Supplier<Set<String>> members;
  private final Set<String> older = ConcurrentHashMap.newKeySet();

  OlderMembers(Supplier<Set<String>> members) {
    this.members = members;
  }

  void linked(String member, int protocol) {
    if (protocol == FIRST_PROTOCOL) {
      older.add(member);
    } else {
      older.remove(member);
    }
  }

  boolean exist() {
    return !older.isEmpty() && !Collections.disjoint(older, members.get());
  }
}
