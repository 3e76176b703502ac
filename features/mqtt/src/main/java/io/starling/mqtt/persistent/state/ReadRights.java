package io.starling.mqtt.persistent.state;

import io.starling.mqtt.packet.Packet;
import io.starling.router.port.Principal;
import io.starling.wamp.message.Authrole;
import io.starling.wamp.message.Copies;
import io.starling.wamp.uri.UriEscapes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The roles of a session that has subscribed to more than its grants allow. With them, the
 * publisher's node queues only the messages that the client may read.
 *
 * <p>They are stored as an entry among the session's subscriptions, with an illegal filter. No
 * client can unsubscribe from an illegal filter, and the entry stays until the session ends,
 * because forbidden messages may still be in its queue.
 *
 * @param isVouched whether the roles come from the login, instead of from a stored user
 */
public record ReadRights(Set<String> roles, boolean isVouched) {

  private static final String PREFIX = "$rights/#/";
  private static final String VOUCHED = "vouched";
  private static final String USER = "user";
  private static final Packet.SubscriptionOptions UNROUTED =
      new Packet.SubscriptionOptions(0, false, false, Packet.RetainHandling.NEVER, 0);

  /** Copies the roles. */
  public ReadRights {
    roles = Copies.ofSet(roles);
  }

  /** Returns the rights of a connected client. */
  public static ReadRights of(Principal client) {
    return new ReadRights(client.rights().roles(), client.rights().isVouched());
  }

  /** Returns whether a stored entry holds rights, instead of a subscription of the client. */
  public static boolean areIn(Subscription entry) {
    return entry.filter().startsWith(PREFIX);
  }

  /** Returns the rights among a session's entries, or null if it has none. */
  static @Nullable ReadRights among(List<Subscription> entries) {
    for (Subscription entry : entries.reversed()) {
      if (areIn(entry)) {
        List<String> levels = List.of(entry.filter().substring(PREFIX.length()).split("/"));
        Set<String> roles =
            levels.stream()
                .skip(1)
                .map(level -> Objects.requireNonNull(UriEscapes.unescape(level, 1)))
                .collect(Collectors.toSet());
        return new ReadRights(roles, levels.getFirst().equals(VOUCHED));
      }
    }
    return null;
  }

  /** Returns the entry that stores these rights. */
  public Subscription toEntry() {
    List<String> levels = new ArrayList<>(List.of(isVouched ? VOUCHED : USER));
    roles.stream().sorted().forEach(role -> levels.add(UriEscapes.escape(role, 1)));
    return new Subscription(PREFIX + String.join("/", levels), false, UNROUTED);
  }

  /** Returns the subjects that a user can have at the next login, judging by the last authrole. */
  public static Stream<Principal.Rights> possibleSubjects(Owner owner, boolean hasAccount) {
    Set<String> last = Copies.ofSet(Authrole.split(owner.role()));
    return (hasAccount ? Stream.of(last, Set.of("all")) : Stream.of(last))
        .map(roles -> new ReadRights(roles, !hasAccount).subjectOf(owner));
  }

  /** Returns the subject of authorization for a session's client. */
  Principal.Rights subjectOf(Owner owner) {
    String user = owner.user();
    Principal.Rights shared = Principal.Rights.ANONYMOUS;
    if (user != null) {
      shared =
          isVouched ? Principal.Rights.vouched(user, roles) : new Principal.Rights(user, roles);
    }
    return new Principal(shared.subject(), owner.role(), "", "", Map.of(), shared)
        .withClientId(owner.clientId())
        .rights();
  }
}
