package io.starling.router.meta;

import io.starling.router.loop.Peer;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the meta events {@code wamp.subscription.on_...} and {@code wamp.registration.on_...}
 * (WAMP, "Subscription Meta API", "Registration Meta API"). An event without subscribers costs one
 * snapshot lookup.
 *
 * <p>Threads: belongs to one loop.
 */
public final class MemberNotices {

  private final MetaEvents events;
  private final Kind kind;

  /** Subscriptions or registrations, with the topics of their meta events. */
  @SuppressWarnings("ImmutableEnumChecker") // A Uri is immutable.
  public enum Kind {
    SUBSCRIPTION("wamp.subscription.", "subscribe"),
    REGISTRATION("wamp.registration.", "register");

    private final Uri onCreate;
    private final Uri onJoin;
    private final Uri onLeave;
    private final Uri onDelete;

    Kind(String namespace, String verb) {
      onCreate = Uri.of(namespace + "on_create");
      onJoin = Uri.of(namespace + "on_" + verb);
      onLeave = Uri.of(namespace + "on_un" + verb);
      onDelete = Uri.of(namespace + "on_delete");
    }

    /** Returns the kind whose {@code on_create} topic this is, or null. */
    public static @Nullable Kind namedBy(Uri topic) {
      if (topic.equals(REGISTRATION.onCreate)) {
        return REGISTRATION;
      }
      return topic.equals(SUBSCRIPTION.onCreate) ? SUBSCRIPTION : null;
    }
  }

  public MemberNotices(MetaEvents events, Kind kind) {
    this.events = events;
    this.kind = kind;
  }

  /** Called when the first session joins, before {@link #joined}. */
  public void created(Peer session, Supplier<Map<String, Object>> details) {
    if (events.isHeard(kind.onCreate)) {
      events.publish(kind.onCreate, Payload.of(session.id(), details.get()));
    }
  }

  public void joined(Peer session, long id) {
    tell(kind.onJoin, session, id);
  }

  public void left(Peer session, long id) {
    tell(kind.onLeave, session, id);
  }

  /** Called when the last session has left, after {@link #left}. */
  public void deleted(Peer session, long id) {
    tell(kind.onDelete, session, id);
  }

  private void tell(Uri topic, Peer session, long id) {
    if (!session.isSilenced() && events.isHeard(topic)) {
      events.publish(topic, Payload.of(session.id(), id));
    }
  }
}
