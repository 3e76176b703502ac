package io.starling.security.document;

import io.starling.settings.binding.Location;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The dangling or ambiguous names that a document may use. A network partition can leave such names
 * in a realm, so an export lists them. Any other dangling name is a typo.
 *
 * <p>Threads: safe for all.
 */
final class Unresolved {

  /** The document key that lists them. */
  static final String KEY = "unresolved";

  static final Unresolved NONE = new Unresolved(false, Set.of(), Set::of);

  private final boolean areAll;
  private final Set<String> said;
  private final Supplier<Set<String>> present;
  private @Nullable Set<String> left;
  private final Set<String> met = ConcurrentHashMap.newKeySet();

  private Unresolved(boolean areAll, Set<String> said, Supplier<Set<String>> present) {
    this.areAll = areAll;
    this.said = said;
    this.present = present;
  }

  /**
   * Returns the names that a document lists. A stored document may use any name.
   *
   * @param present finds the realm's existing unresolved names; called only for a dangling name
   */
  static Unresolved in(List<String> said, boolean isStored, Supplier<Set<String>> present) {
    return new Unresolved(isStored, new LinkedHashSet<>(said), present);
  }

  /** Returns whether a dangling or ambiguous name is accepted, and notes it if so. */
  boolean takes(String name) {
    boolean isTaken = areAll || said.contains(name) || left().contains(name);
    if (isTaken) {
      met.add(name);
    }
    return isTaken;
  }

  /**
   * Refuses a listed name that a user or group has taken since the export, because the document's
   * entries were not meant for the new holder.
   *
   * @param isUser finds the existing users that are not in the document
   * @param isGroup finds such groups
   */
  void check(Location realm, Predicate<String> isUser, Predicate<String> isGroup) {
    realm.convert(
        KEY,
        List.copyOf(said),
        name -> {
          String kind = isUser.test(name) ? "user" : isGroup.test(name) ? "group" : null;
          if (kind != null && !left().contains(name)) {
            throw new IllegalArgumentException(
                "a "
                    + kind
                    + " '"
                    + name
                    + "' was created after this document was exported. To apply the document's"
                    + " entries for that name to the new "
                    + kind
                    + ", remove the name from this list. Otherwise, remove both the name and those"
                    + " entries");
          }
          return name;
        });
  }

  private synchronized Set<String> left() {
    if (left == null) {
      left = present.get();
    }
    return left;
  }

  /** Returns the names that were accepted. */
  Set<String> met() {
    return met;
  }
}
