package io.starling.router.port;

import io.starling.wamp.message.Copies;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Receivers;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Passes an event's receiver lists to a bridge inside the node, so that they also apply to the
 * event's dead letter. The detail's value is a {@link Receivers} object, which no client can send.
 */
public final class EventReceivers {

  /** The name of the detail. A bridge must not forward it. */
  public static final String DETAIL = "receivers";

  private static final Receivers NO_ROLE = new Receivers(null, null, null, null, null, Set.of());

  private EventReceivers() {}

  /** Adds the lists to an event, if it has any and the link wants them. */
  public static Event attach(Event event, Receivers lists, Link link) {
    if (lists.equals(Receivers.ALL) || !link.wantsReceiverLists()) {
      return event;
    }
    EventDetails details = event.details();
    Map<String, Object> attributes = new HashMap<>(details.attributes());
    attributes.put(DETAIL, lists);
    return new Event(
        event.subscription(),
        event.publication(),
        details.withAttributes(attributes),
        event.payload());
  }

  /** Returns the lists that are attached to an event. */
  public static Receivers of(EventDetails details) {
    return details.attributes().get(DETAIL) instanceof Receivers lists ? lists : Receivers.ALL;
  }

  /**
   * Returns the lists of an event's dead letter. A history does not store an event for eligible
   * sessions, so such a letter is left to administrators.
   *
   * @param isSameUser whether an authid still belongs to the user whom the event addressed
   */
  public static Receivers ofDeadLetter(Receivers lists, Predicate<String> isSameUser) {
    if (lists.eligible() != null) {
      return NO_ROLE;
    }
    Set<String> addressed = lists.eligibleAuthid();
    return addressed == null
        ? lists
        : new Receivers(
            lists.exclude(),
            lists.excludeAuthid(),
            lists.excludeAuthrole(),
            null,
            Copies.ofSet(addressed.stream().filter(isSameUser).toList()),
            lists.eligibleAuthrole());
  }
}
