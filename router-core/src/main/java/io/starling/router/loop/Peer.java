package io.starling.router.loop;

import io.starling.router.heap.Account;
import io.starling.router.port.Counter;
import io.starling.router.port.LimitExceeded;
import io.starling.router.port.Link;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Principal;
import io.starling.router.port.Quota;
import io.starling.router.port.Resource;
import io.starling.router.port.SendResult;
import io.starling.router.port.Span;
import io.starling.router.port.Tracer;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Discloser;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.PeerRoles;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client with an open session, as dealer and broker see it.
 *
 * <p>Threads: the id, the principal and the roles may be read anywhere; all else belongs to the
 * home loop.
 */
public abstract class Peer implements Account {

  private final long id;
  private final Loop loop;
  private final Link link;
  private volatile Principal principal;
  private final PeerRoles roles;
  private final boolean isAutobahn;
  private @Nullable Discloser discloser;
  private @Nullable BrokenChains brokenChains;
  private boolean open = true;
  private boolean silenced;
  private int pauses;
  private @Nullable Broadcast pacedEvent;
  private boolean awaitsTurn;

  protected Peer(long id, Loop loop, Link link, Principal principal, PeerRoles roles) {
    this.id = id;
    this.loop = loop;
    this.link = link;
    this.principal = principal;
    this.roles = roles;
    this.isAutobahn =
        Arrays.stream(Role.values())
            .anyMatch(role -> roles.has(role, Feature.PAYLOAD_TRANSPARENCY));
  }

  /** Returns the session id. */
  public final long id() {
    return id;
  }

  /** Returns the home loop. */
  public final Loop loop() {
    return loop;
  }

  /** Returns the connection. */
  public final Link link() {
    return link;
  }

  public final Principal principal() {
    return principal;
  }

  /** Replaces the principal with one of the same authid; on the home loop. */
  protected final void setPrincipal(Principal next) {
    principal = next;
    discloser = null;
  }

  /** Returns whether the client announced a feature for a role. */
  public final boolean has(Role role, Feature feature) {
    return roles.has(role, feature);
  }

  /** Returns whether the client can send and receive a payload with these attributes in a role. */
  public final boolean supports(Role role, @Nullable Passthru passthru) {
    return passthru == null
        || has(role, Feature.PAYLOAD_PASSTHRU_MODE)
        || (isAutobahn && passthru.encryption() != null);
  }

  /** Returns this session's details for the meta API; on the home loop. */
  public Map<String, @Nullable Object> details() {
    return Map.of();
  }

  /** Returns whether this is the caller of a {@link io.starling.router.port.TaskCall}. */
  public boolean runsTask() {
    return false;
  }

  /** Returns whether the client needs the {@link AutobahnDialect}. */
  final boolean isAutobahn() {
    return isAutobahn;
  }

  /** Returns whether the client announced a role. */
  public final boolean has(Role role) {
    return roles.has(role);
  }

  /** Returns whether the session is open; on the home loop. */
  public final boolean isOpen() {
    return open;
  }

  /** Suppresses this session's testaments and {@code on_leave} event; on the home loop. */
  public final void silence() {
    silenced = true;
  }

  /** Returns whether {@code silence()} was called; on the home loop. */
  public final boolean isSilenced() {
    return silenced;
  }

  /** Marks the session closed, which drops later messages to it and ends all read pauses. */
  protected final void markClosed() {
    flushPacedEvent();
    open = false;
    if (pauses > 0) {
      pauses = 0;
      loop.outputs().resumeReading(link);
    }
  }

  /**
   * Stops reading from this peer until each pause has had its {@link #resumeReading()}; on the home
   * loop. It has no effect on a closed session.
   */
  public final void pauseReading() {
    if (open && pauses++ == 0) {
      loop.outputs().pauseReading(link);
    }
  }

  /** Ends one pause, unless the session has closed; on the home loop. */
  public final void resumeReading() {
    if (pauses > 0 && --pauses == 0) {
      loop.outputs().resumeReading(link);
    }
  }

  /** Returns the identity that is disclosed to other sessions; on the home loop. */
  public final Discloser discloser() {
    Discloser present = discloser;
    if (present == null) {
      present = new Discloser(id, principal.authid(), principal.authrole());
      discloser = present;
    }
    return present;
  }

  /** Returns the address that the client connects from, or null. */
  protected @Nullable String address() {
    return null;
  }

  /** Returns this peer's identity for diagnostics. They outlive it, so a huge authid is cut. */
  public final Party party() {
    return new Party("", id, Losses.shortened(principal.authid()), address(), link.clientId());
  }

  /** Refuses a request. An unacknowledged PUBLISH gets no error. On the home loop. */
  public final void refuse(Uri realm, Message request, Error refusal) {
    refuse(Passage.refused(realm, request, party(), refusal), refusal);
  }

  /** Refuses a request, and records a cause or text that can differ from the error's. */
  public final void refuse(Passage refused, Error refusal) {
    Uri realm = refused.realm();
    Message request = refused.message();
    loop.lost(refused);
    if (refusal.error().equals(WampUris.NOT_AUTHORIZED)) {
      reportForbidden(realm, request.type(), refused.uri());
      if (request instanceof Call call) {
        callDenied(realm, call.procedure());
      }
    }
    if (request instanceof Call call && !loop.tracer().equals(Tracer.NONE)) {
      TraceContext parent = TraceContext.of(call.options().attributes());
      loop.tracer()
          .beginCall(Span.Kind.SERVER, realm, call.procedure(), parent)
          .end(refusal.error().text());
    }
    if (request instanceof Publish publish && BrokenChains.isBrokenBy(publish, refusal)) {
      if (brokenChains == null) {
        brokenChains = new BrokenChains();
      }
      brokenChains.add(publish);
    }
    if (request instanceof Publish publish && !publish.options().acknowledge()) {
      loop.count(Counter.PUBLICATIONS_REFUSED);
    } else {
      send(refusal);
    }
  }

  /** Called when the router refuses a call that this peer may not make. */
  protected void callDenied(Uri realm, Uri procedure) {}

  /** Publishes the operator event {@code action.refused} for this session. */
  public final void reportForbidden(Uri realm, MessageType request, @Nullable Uri uri) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("session", id);
    fields.put("authid", principal.authid());
    fields.put("authrole", principal.authrole());
    fields.put("action", request.name().toLowerCase(Locale.ROOT));
    if (uri != null) {
      fields.put("uri", uri.text());
    }
    String address = address();
    if (address != null) {
      fields.put("address", address);
    }
    loop.observers().operatorEvents().publish(realm, "action.refused", fields);
  }

  /** Returns whether an earlier publication of the same chain was refused. */
  public final boolean followsRefusal(Publish publish) {
    return brokenChains != null && brokenChains.contain(publish);
  }

  /** Queues a message for this peer unless its session is closed; on the home loop. */
  public final void send(Message message) {
    if (open) {
      if (pacedEvent != null) {
        flushPacedEvent();
      }
      loop.outputs().send(this, message);
    }
  }

  /** Queues an event that other peers get too, unless the session is closed; on the home loop. */
  public final void send(Broadcast broadcast) {
    if (open) {
      if (pacedEvent != null) {
        flushPacedEvent();
      }
      broadcast.addReceiver();
      loop.outputs().send(this, broadcast);
    }
  }

  /**
   * Like {@link #send(Broadcast)}, but the event can wait for a turn in {@link PacedEvents}, so its
   * payload must be on the heap. A protocol adapter gets it at once, because the adapter also sends
   * messages of its own, which would overtake the event.
   */
  public final void sendPaced(Broadcast broadcast) {
    if (!open || !isWampClient()) {
      send(broadcast);
      return;
    }
    flushPacedEvent();
    broadcast.addReceiver();
    pacedEvent = broadcast;
    if (!awaitsTurn) {
      awaitsTurn = true;
      loop.pacedEvents().add(this);
    }
  }

  /** Returns whether a WAMP client library is at the other end, instead of an adapter. */
  protected boolean isWampClient() {
    return false;
  }

  final void takeTurn() {
    awaitsTurn = false;
    flushPacedEvent();
  }

  /** Queues the event that waits for its turn, if there is one; on the home loop. */
  public final void flushPacedEvent() {
    Broadcast waiting = pacedEvent;
    if (waiting != null) {
      pacedEvent = null;
      loop.outputs().send(this, waiting);
    }
  }

  /** Ends the session with ABORT because the client broke the protocol; on the home loop. */
  public abstract void violate(String text);

  /**
   * Handles a message that violates the protocol. It gets an error, or the session ends with ABORT
   * if the message has no reply or the realm is strict. On the home loop.
   */
  public abstract void violate(Message message, String text);

  /** Ends the session because its outbound queue passed a limit; on the home loop. */
  public abstract void overflow();

  /** Ends the session with GOODBYE, if it has a client; on the home loop. */
  public void kill(Uri reason, @Nullable String message) {}

  /** Returns one of this session's limits, or 0 if it has none; on the home loop. */
  public long limit(Quota quota) {
    return 0;
  }

  /**
   * Charges one more of a resource to this session's limits, if it has any; on the home loop.
   *
   * @param has the session's current count
   * @param uriLength the length of the URI that is kept for the resource, or 0
   * @return the exceeded limit, or null
   */
  public @Nullable LimitExceeded enter(Resource resource, int has, int uriLength) {
    return null;
  }

  /** Releases one of a resource; on the home loop. */
  public void leave(Resource resource, int uriLength) {}

  /**
   * Charges memory for a call or registration of this session; on the home loop.
   *
   * @return false if there is not enough
   */
  @Override
  public boolean keep(long bytes) {
    return true;
  }

  /** Releases memory that {@link #keep} has charged; on the home loop. */
  @Override
  public void letGo(long bytes) {}

  /** Counts and returns the refusal for memory that {@link #keep} could not take. */
  public final LimitExceeded memoryExceeded() {
    loop.counters().add(Quota.ROUTING_SIZE);
    return new LimitExceeded(Quota.ROUTING_SIZE, loop.memory().size(), 0);
  }

  /** Counts a call of this peer that has failed; on the home loop. */
  public void callFailed() {}

  /** Counts events that this peer has missed; 0 only marks it as slow. On the home loop. */
  public void missed(int events) {}

  /** Ends the session because its link has failed to send a message; on the home loop. */
  protected void sendFailed() {}

  /** Handles a message that could not be sent; on the home loop. */
  protected abstract void undelivered(Message message, SendResult result);
}
