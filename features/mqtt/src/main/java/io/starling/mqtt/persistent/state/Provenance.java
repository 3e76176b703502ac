package io.starling.mqtt.persistent.state;

import io.starling.router.port.Principal;
import io.starling.wamp.message.Receivers;
import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The router's metadata for a queued message. A session's user never changes, but the user's role
 * can, so the role lists are checked again at delivery.
 *
 * @param publication the publication's id, or 0 if it is unknown
 * @param eligibleRoles null if all roles are eligible
 * @param followsEvents whether the message must not overtake the earlier events of its node
 */
public record Provenance(
    long publication,
    @Nullable Set<String> eligibleRoles,
    Set<String> excludedRoles,
    boolean followsEvents) {

  /** The provenance of a message that was stored without one. */
  public static final Provenance UNKNOWN = of(0, Receivers.ALL);

  private static final int ROLE_BYTES = 64;

  /** Returns the provenance of a publication with receiver lists. */
  public static Provenance of(long publication, Receivers receivers) {
    Set<String> excluded = receivers.excludeAuthrole();
    return new Provenance(
        publication, receivers.eligibleAuthrole(), excluded == null ? Set.of() : excluded, true);
  }

  /** Returns a copy with another {@link #followsEvents}. */
  public Provenance followingEvents(boolean follows) {
    return new Provenance(publication, eligibleRoles, excludedRoles, follows);
  }

  /** Returns whether a client may receive the message. */
  public boolean admits(Principal client) {
    return Receivers.includesRole(eligibleRoles, excludedRoles, client.authrole())
        && Collections.disjoint(excludedRoles, client.bindingGroups());
  }

  /** Returns the approximate memory of the role lists, in bytes. */
  public int memory() {
    return memoryOf(excludedRoles) + (eligibleRoles == null ? 0 : memoryOf(eligibleRoles));
  }

  private static int memoryOf(Set<String> roles) {
    int bytes = 0;
    for (String role : roles) {
      bytes += ROLE_BYTES + role.length();
    }
    return bytes;
  }
}
