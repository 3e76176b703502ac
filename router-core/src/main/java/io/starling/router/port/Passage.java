package io.starling.router.port;

import io.starling.wamp.message.Call;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * A message between two parties, and its fate.
 *
 * @param uri the topic or procedure; null if the message names none
 * @param message its payload is borrowed
 * @param to the intended receiver
 * @param detail a human-readable addition to the fate; may be empty
 * @param publication the id of a PUBLISH or of a stored event; otherwise 0
 */
public record Passage(
    Uri realm,
    @Nullable Uri uri,
    Message message,
    Party from,
    Party to,
    Fate fate,
    String detail,
    long publication) {

  /**
   * A sender or receiver: a session, another node, a queue, or the router itself.
   *
   * @param node the name of another node or of a queue; otherwise empty
   * @param session 0 if unknown, or not a session
   * @param authid empty if unknown
   * @param address of the client; null if it has none, or is on another node
   * @param clientId of an MQTT client; null for others
   */
  public record Party(
      String node,
      long session,
      String authid,
      @Nullable String address,
      @Nullable String clientId) {

    /** Creates a party that is not an MQTT client. */
    public Party(String node, long session, String authid, @Nullable String address) {
      this(node, session, authid, address, null);
    }

    /** The router itself. */
    public static final Party ROUTER = new Party("", 0, "starling", null);

    /** The publisher of an event from another node. */
    public static final Party UNKNOWN = new Party("", 0, "", null);

    /** Returns another node. */
    public static Party of(RemoteNode node) {
      return new Party(node.name(), 0, "", null);
    }

    /**
     * Returns a receiver without a session.
     *
     * @param label such as {@code consumer billing}
     * @param authid the realm's user for whom it receives; empty if there is none
     */
    public static Party ofQueue(String label, String authid) {
      return new Party(label, 0, authid, null);
    }

    @Override
    public String toString() {
      if (session != 0) {
        String client = clientId == null ? "" : ", client " + clientId;
        return session + (node.isEmpty() ? " (" + authid + client + ")" : " on " + node);
      }
      if (equals(ROUTER)) {
        return "the router";
      }
      return node.isEmpty() ? "somebody" : node;
    }
  }

  /** Creates a passage without a publication id. */
  public Passage(
      Uri realm,
      @Nullable Uri uri,
      Message message,
      Party from,
      Party to,
      Fate fate,
      String detail) {
    this(realm, uri, message, from, to, fate, detail, 0);
  }

  /** Creates a passage without a detail. */
  public Passage(Uri realm, @Nullable Uri uri, Message message, Party from, Party to, Fate fate) {
    this(realm, uri, message, from, to, fate, "");
  }

  /** A router error that replaces the expected message. */
  public Passage(Uri realm, @Nullable Uri uri, Error error, Party from, Party to) {
    this(realm, uri, error, from, to, Fate.of(error.error()), textOf(error));
  }

  /** Returns the passage of a stored event. A trace finds its publisher by the publication id. */
  public static Passage ofStored(
      Uri realm, Uri topic, long publication, Payload payload, Party to, Fate fate) {
    Event event = new Event(Ids.MAX, publication, EventDetails.DEFAULT, payload);
    return new Passage(realm, topic, event, Party.UNKNOWN, to, fate, "", publication);
  }

  /**
   * Returns whether it is a stored event that its receiver does not get. A trace must not show its
   * payload, or a subscription would be enough to read the events of other users.
   */
  public boolean isWithheld() {
    return publication != 0 && message instanceof Event && fate.isLoss();
  }

  /** Returns the passage of a request that the router refuses. */
  public static Passage refused(Uri realm, Message request, Party from, Error refusal) {
    return new Passage(
        realm,
        uriOf(request),
        request,
        from,
        Party.ROUTER,
        Fate.of(refusal.error()),
        textOf(refusal));
  }

  /** Returns the match policy of a subscription or registration; exact for other messages. */
  public MatchPolicy match() {
    return switch (message) {
      case Register register -> register.options().match();
      case Subscribe subscribe -> subscribe.options().match();
      default -> MatchPolicy.EXACT;
    };
  }

  private static @Nullable Uri uriOf(Message request) {
    return switch (request) {
      case Call call -> call.procedure();
      case Publish publish -> publish.topic();
      case Register register -> register.procedure();
      case Subscribe subscribe -> subscribe.topic();
      default -> null;
    };
  }

  /** Returns the message of a router error. */
  private static String textOf(Error error) {
    return error.payload() instanceof ValuePayload values && !values.args().isEmpty()
        ? String.valueOf(values.args().getFirst())
        : "";
  }
}
