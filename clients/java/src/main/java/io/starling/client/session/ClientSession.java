package io.starling.client.session;

import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Cancel;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Challenge;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.Interrupt;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PeerRoles;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Published;
import io.starling.wamp.message.Received;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.Registered;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.message.Unregister;
import io.starling.wamp.message.Unregistered;
import io.starling.wamp.message.Unsubscribe;
import io.starling.wamp.message.Unsubscribed;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.message.Yield;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The client's side of one WAMP session, as a state machine.
 *
 * <pre>
 *          open            WELCOME                 leave
 *   NEW ----------> JOINING -------> ESTABLISHED ---------> LEAVING
 *                    |  ^ |               |                    |
 *                    |  +-+ CHALLENGE,    | GOODBYE,           | GOODBYE,
 *                    |      authenticate  | ABORT, lost        | ABORT, lost
 *                    +-----------> ENDED <+--------------------+
 *                      ABORT, lost
 * </pre>
 *
 * <p>The driver passes in each received message, calls {@link #tick} when {@link
 * #nextDeadlineNanos()} has passed, flushes the {@link MessageSink} after each burst, and closes
 * the transport after {@link SessionObserver#ended}. Nothing is sent after that.
 *
 * <p>Late messages are ignored: results of canceled calls, events of an ended subscription, and
 * interrupts of an answered invocation (WAMP, "Protocol Violations"). A reply to an unknown
 * request, or a message that only clients send, is a violation and ends the session with ABORT.
 *
 * <p>Confined to one thread at a time. It starts no threads and reads no clock.
 */
public final class ClientSession {

  private enum State {
    NEW,
    JOINING,
    ESTABLISHED,
    LEAVING,
    ENDED
  }

  private final MessageSink sink;
  private final SessionObserver observer;
  private final Requests requests;
  private final Calls calls;
  private final Invocations invocations;
  private State state = State.NEW;

  /** Waits for the answers to publications, which a router drops when it gets GOODBYE. */
  private @Nullable Goodbye heldGoodbye;

  /** Creates a session on an open transport. Call {@link #open} next. */
  public ClientSession(MessageSink sink, SessionObserver observer) {
    this.sink = sink;
    this.observer = observer;
    this.requests = new Requests(sink);
    this.calls = new Calls(requests, sink);
    this.invocations = new Invocations(sink, observer);
  }

  /** Sends HELLO. */
  public void open(Hello hello) {
    if (state != State.NEW) {
      throw new IllegalStateException(
          "a session can be opened only once, and this one is " + state);
    }
    state = State.JOINING;
    sink.send(hello);
  }

  /** Answers a challenge. Has no effect once joining is over. */
  public void authenticate(String signature, Map<String, Object> extra) {
    if (state == State.JOINING) {
      sink.send(new Authenticate(signature, extra));
    }
  }

  /** Aborts the login, for example because a challenge cannot be answered. */
  public void refuse(Uri reason, String text) {
    if (state == State.JOINING) {
      abort(reason, text);
      end(new SessionEnd.Aborted(reason, text));
    }
  }

  /** Returns whether requests may be made. */
  public boolean isEstablished() {
    return state == State.ESTABLISHED;
  }

  /** Returns the number of requests that wait for an answer. */
  public int pendingRequests() {
    return requests.size();
  }

  /** Returns whether every request other than a call has been answered. */
  public boolean awaitsOnlyCalls() {
    return requests.areAllCalls();
  }

  /** Returns the number of invocations without a final response. */
  public int openInvocations() {
    return invocations.size();
  }

  /** Sends GOODBYE. The session ends when the router replies. */
  public void leave(Uri reason) {
    leaveAfterPublications(reason);
    releaseGoodbye();
  }

  /** Like {@link #leave}, but holds GOODBYE until the router has answered all publications. */
  public void leaveAfterPublications(Uri reason) {
    switch (state) {
      case ESTABLISHED -> {
        state = State.LEAVING;
        heldGoodbye = new Goodbye(Map.of(), reason);
        releaseGoodbyeIfAnswered();
      }
      case NEW, JOINING -> end(new SessionEnd.Left());
      case LEAVING, ENDED -> {}
    }
  }

  private void releaseGoodbyeIfAnswered() {
    if (heldGoodbye != null && !requests.hasPublication()) {
      releaseGoodbye();
    }
  }

  private void releaseGoodbye() {
    Goodbye due = heldGoodbye;
    heldGoodbye = null;
    if (due != null && state == State.LEAVING) {
      sink.send(due);
    }
  }

  /** Called when the transport is gone. */
  public void transportClosed(@Nullable Throwable cause) {
    end(state == State.LEAVING ? new SessionEnd.Left() : new SessionEnd.TransportLost(cause));
  }

  /** Aborts the session, because the router has violated the protocol. */
  public void violated(String text) {
    if (state != State.ENDED) {
      abort(WampUris.PROTOCOL_VIOLATION, text);
      end(new SessionEnd.Violated(text));
    }
  }

  // Requests. Each throws the exceptions of MessageSink.send, or IllegalStateException if the
  // session is not established. In both cases, nothing is sent and the listener is not called.

  /** Publishes. Without {@code acknowledge}, the listener is never called. */
  public void publish(
      PublishOptions options, Uri topic, Payload payload, RequestListener<Published> listener) {
    requireEstablished();
    calls.checkPassthru(Role.BROKER, options.passthru(), payload);
    Publish publish = new Publish(requests.nextId(), options, topic, payload);
    requests.send(
        publish,
        options.acknowledge()
            ? new Pending.Request<>(MessageType.PUBLISH, Published.class, listener)
            : null);
  }

  /** Subscribes. */
  public void subscribe(SubscribeOptions options, Uri topic, RequestListener<Subscribed> listener) {
    requireEstablished();
    requests.send(
        new Subscribe(requests.nextId(), options, topic),
        new Pending.Request<>(MessageType.SUBSCRIBE, Subscribed.class, listener));
  }

  /** Ends a subscription. */
  public void unsubscribe(long subscription, RequestListener<Unsubscribed> listener) {
    requireEstablished();
    requests.send(
        new Unsubscribe(requests.nextId(), subscription),
        new Pending.Request<>(MessageType.UNSUBSCRIBE, Unsubscribed.class, listener));
  }

  /** Registers a procedure. */
  public void register(
      RegisterOptions options, Uri procedure, RequestListener<Registered> listener) {
    requireEstablished();
    requests.send(
        new Register(requests.nextId(), options, procedure),
        new Pending.Request<>(MessageType.REGISTER, Registered.class, listener));
  }

  /** Ends a registration; running invocations may still be answered. */
  public void unregister(long registration, RequestListener<Unregistered> listener) {
    requireEstablished();
    requests.send(
        new Unregister(requests.nextId(), registration),
        new Pending.Request<>(MessageType.UNREGISTER, Unregistered.class, listener));
  }

  /**
   * Calls a procedure. With {@code progress}, pass the remaining chunks to {@link #send}.
   *
   * @throws UnsupportedOperationException if the router does not support progressive calls
   */
  public OpenCall call(
      CallOptions options, Uri procedure, Payload payload, CallListener listener, long nowNanos) {
    requireEstablished();
    return calls.call(options, procedure, payload, listener, nowNanos);
  }

  /** Sends another chunk, or returns false if the call accepts no more. */
  public boolean send(OpenCall call, Payload payload, boolean isLast, long nowNanos) {
    return isEstablished() && calls.send(call, payload, isLast, nowNanos);
  }

  /** Cancels a call, unless it has ended. Its listener gets the outcome. */
  public void cancel(OpenCall call, CancelMode mode) {
    if (isEstablished()) {
      calls.cancel(call, mode);
    }
  }

  /**
   * Sends a progressive result. Returns false if the caller accepts none, the router does not
   * support passthru, or the invocation has ended.
   */
  public boolean progress(OpenInvocation invocation, @Nullable Passthru passthru, Payload payload) {
    return isEstablished() && invocations.progress(invocation, passthru, payload);
  }

  /** Sends the final result of an invocation; a second answer is ignored. */
  public void answer(OpenInvocation invocation, @Nullable Passthru passthru, Payload payload) {
    if (isEstablished()) {
      invocations.answer(invocation, passthru, payload);
    }
  }

  /** Answers an invocation with an error; a second answer is ignored. */
  public void fail(
      OpenInvocation invocation, Uri error, @Nullable Passthru passthru, Payload payload) {
    if (isEstablished()) {
      invocations.fail(invocation, error, passthru, payload);
    }
  }

  /** Returns when {@link #tick} is next due, on the clock of the {@code nowNanos} arguments. */
  public OptionalLong nextDeadlineNanos() {
    return isEstablished() ? calls.nextDeadlineNanos() : OptionalLong.empty();
  }

  /** Ends the calls that have timed out. */
  public void tick(long nowNanos) {
    if (isEstablished()) {
      calls.tick(nowNanos);
    }
  }

  /** Handles a message from the router. */
  public void received(Message message, long nowNanos) {
    try {
      switch (state) {
        case NEW, JOINING -> whileJoining(message);
        case ESTABLISHED -> whileEstablished(message, nowNanos);
        case LEAVING -> whileLeaving(message);
        case ENDED -> {}
      }
    } catch (ProtocolViolation violation) {
      violated(violation.text());
    }
  }

  private void whileJoining(Message message) {
    switch (message) {
      case Welcome welcome -> {
        PeerRoles router = RouterRoles.of(welcome.details().get("roles"));
        calls.joined(router);
        invocations.joined(router);
        state = State.ESTABLISHED;
        observer.joined(welcome);
      }
      case Challenge challenge -> observer.challenged(challenge);
      case Abort abort -> aborted(abort);
      default -> throw new ProtocolViolation(message.type() + " before WELCOME");
    }
  }

  private void whileLeaving(Message message) {
    switch (message) {
      case Goodbye ignored -> {
        releaseGoodbye();
        end(new SessionEnd.Left());
      }
      case Abort ignored -> end(new SessionEnd.Left());
      case Published m -> requests.answered(MessageType.PUBLISH, m.request(), m);
      case Error error when error.requestType() == MessageType.PUBLISH -> requests.refused(error);
      case Invocation invocation when heldGoodbye != null -> invocations.decline(invocation);
      default -> {} // Nothing else concerns a client that is leaving.
    }
    releaseGoodbyeIfAnswered();
  }

  private void whileEstablished(Message message, long nowNanos) {
    switch (message) {
      case Event event -> observer.received(event);
      case Result result -> calls.received(result, nowNanos);
      case Invocation invocation -> invocations.received(invocation);
      case Interrupt interrupt -> invocations.received(interrupt);
      case Error error -> requests.refused(error);
      case Published m -> requests.answered(MessageType.PUBLISH, m.request(), m);
      case Subscribed m -> requests.answered(MessageType.SUBSCRIBE, m.request(), m);
      case Registered m -> requests.answered(MessageType.REGISTER, m.request(), m);
      case Unsubscribed m when m.revocation() != null ->
          observer.subscriptionRevoked(m.revocation());
      case Unsubscribed m -> requests.answered(MessageType.UNSUBSCRIBE, m.request(), m);
      case Unregistered m when m.revocation() != null ->
          observer.registrationRevoked(m.revocation());
      case Unregistered m -> requests.answered(MessageType.UNREGISTER, m.request(), m);
      case Goodbye goodbye -> {
        sink.send(new Goodbye(Map.of(), WampUris.GOODBYE_AND_OUT));
        end(new SessionEnd.ClosedByRouter(goodbye.reason(), text(goodbye.details())));
      }
      case Abort abort -> aborted(abort);
      case Welcome m -> throw unexpected(m);
      case Challenge m -> throw unexpected(m);
      case Hello m -> throw unexpected(m);
      case Authenticate m -> throw unexpected(m);
      case Publish m -> throw unexpected(m);
      case Subscribe m -> throw unexpected(m);
      case Unsubscribe m -> throw unexpected(m);
      case Call m -> throw unexpected(m);
      case Cancel m -> throw unexpected(m);
      case Register m -> throw unexpected(m);
      case Unregister m -> throw unexpected(m);
      case Yield m -> throw unexpected(m);
      case Received m -> throw unexpected(m);
      case EncodedMessage m -> throw unexpected(m);
    }
  }

  private static ProtocolViolation unexpected(Message message) {
    return new ProtocolViolation(
        "the router must not send " + message.type() + " in an open session");
  }

  private void aborted(Abort abort) {
    end(new SessionEnd.Aborted(abort.reason(), text(abort.details())));
  }

  private void abort(Uri reason, String text) {
    sink.send(new Abort(Map.of("message", text), reason, Payload.EMPTY));
  }

  private void end(SessionEnd end) {
    if (state == State.ENDED) {
      return;
    }
    state = State.ENDED;
    requests.lost(end);
    invocations.lost(end);
    observer.ended(end);
  }

  private void requireEstablished() {
    if (state != State.ESTABLISHED) {
      throw new IllegalStateException("the session is not established");
    }
  }

  private static String text(Map<String, Object> details) {
    return details.get("message") instanceof String text ? text : "";
  }
}
