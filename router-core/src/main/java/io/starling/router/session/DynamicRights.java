package io.starling.router.session;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.PresenceUris;
import io.starling.router.port.TaskUris;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Decision;
import io.starling.router.realm.DynamicPermissions;
import io.starling.router.realm.Inquiry;
import io.starling.router.realm.Rules;
import io.starling.router.realm.TestamentConsent;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * Holds back each message that needs a dynamic authorizer, until the authorizer has decided. The
 * session's later messages wait too ({@link Waiting}).
 *
 * <p>Threads: belongs to one loop.
 */
final class DynamicRights implements DynamicPermissions {

  /** The message that is being handled, if an authorizer has decided on it. */
  private record Current(Peer sender, AccessRequest request, Decision decision) {}

  private final Loop loop;
  private final Rules rules;
  private final AuthorizerCalls authorizer;
  private final AccessReviews reviews;
  private @Nullable Current current;

  DynamicRights(Loop loop, Rules rules, AuthorizerCalls authorizer, AccessReviews reviews) {
    this.loop = loop;
    this.rules = rules;
    this.authorizer = authorizer;
    this.reviews = reviews;
  }

  /** Handles a message now or after its decision. Returns what {@link Session#handle} returns. */
  boolean handle(Session session, Message message) {
    AccessRequest request = question(session, message);
    if (request == null) {
      return session.handleNow(message);
    }
    Decision known = authorizer.known(session, request);
    if (known != null) {
      handle(session, message, request, known);
    } else {
      Waiting waiting = new Waiting(session, message);
      session.waitFor(waiting);
      authorizer.ask(
          session, request, (question, outcome) -> new Decided(waiting, question, outcome));
    }
    return true;
  }

  private void handle(Session session, Message message, AccessRequest request, Decision decision) {
    if (decision.refusal() != null) {
      session.verdict = null; // Reporting a contract violation would reveal the schema.
    }
    with(new Current(session, request, decision), () -> session.handleNow(message));
  }

  /** Publishes a testament with the decision that it carries, unless the grants decide. */
  void execute(Peer testator, Publish testament, Runnable publish) {
    if (asks(testator, Action.PUBLISH, testament.topic(), MatchPolicy.EXACT)) {
      AccessRequest request = AccessRequest.of(Action.PUBLISH, testament.topic());
      with(new Current(testator, request, TestamentConsent.of(testament)), publish);
    } else {
      publish.run();
    }
  }

  private void with(Current next, Runnable work) {
    Current outer = current;
    current = next;
    try {
      work.run();
    } finally {
      current = outer;
    }
  }

  /** Returns the request that the authorizer must decide for a message, or null. */
  private @Nullable AccessRequest question(Session session, Message message) {
    return switch (message) {
      case Call m when m.procedure().equals(TaskUris.START) -> taskQuestion(session, m);
      case Call m when BuiltInProcedure.needsNoGrant(m.procedure()) -> presenceQuestion(session, m);
      case Call m when asks(session, Action.CALL, m.procedure(), MatchPolicy.EXACT) ->
          AccessRequest.of(m.procedure(), m.options());
      case Publish m when asks(session, Action.PUBLISH, m.topic(), MatchPolicy.EXACT) ->
          AccessRequest.of(m.topic(), m.options());
      case Subscribe m when asks(session, Action.SUBSCRIBE, m.topic(), m.options().match()) ->
          AccessRequest.of(m.topic(), m.options());
      case Register m when asks(session, Action.REGISTER, m.procedure(), m.options().match()) ->
          AccessRequest.of(m.procedure(), m.options());
      default -> null;
    };
  }

  private boolean asks(Peer peer, Action action, Uri uri, MatchPolicy match) {
    return rules.isValid(uri, match)
        && switch (rules.decide(peer, action, uri, match)) {
          case ASK -> true;
          case ALLOW, DENY -> false;
        };
  }

  /** Returns the access request for the room in a presence call's first argument, or null. */
  private @Nullable AccessRequest presenceQuestion(Session session, Call call) {
    Action action = PresenceUris.actionOf(call.procedure());
    String room = action == null ? null : firstString(call.payload());
    if (action == null || room == null) {
      return null;
    }
    Uri topic = PresenceUris.eventTopic(Uri.of(room));
    return asks(session, action, topic, MatchPolicy.EXACT) ? AccessRequest.of(action, topic) : null;
  }

  /** Returns the access request for the procedure that a new task would call, or null. */
  private @Nullable AccessRequest taskQuestion(Session session, Call start) {
    String procedure = firstString(start.payload());
    return procedure != null && asks(session, Action.CALL, Uri.of(procedure), MatchPolicy.EXACT)
        ? AccessRequest.of(Uri.of(procedure), start.options())
        : null;
  }

  private @Nullable String firstString(Payload payload) {
    try {
      return loop.payloads().firstString(payload);
    } catch (ProtocolViolation _) {
      return null; // The procedure refuses such arguments.
    }
  }

  private final class Decided extends EndOfWait {

    private final AuthorizerCalls.Question question;
    private final CallOutcome outcome;

    Decided(Waiting waiting, AuthorizerCalls.Question question, CallOutcome outcome) {
      super(waiting);
      this.question = question;
      this.outcome = outcome;
    }

    @Override
    void decided(Session session, @Nullable Message message) {
      Decision decision = question.answered(outcome);
      if (message == null) {
        return;
      }
      if (decision == null) {
        session.handleValidated(message);
      } else {
        handle(session, message, question.request, decision);
      }
    }
  }

  @Override
  public boolean covers(Peer peer) {
    return authorizer.covers(peer);
  }

  @Override
  public @Nullable Decision current(Peer peer, Action action, Uri uri, MatchPolicy match) {
    return current != null
            && current.sender.equals(peer)
            && current.request.action() == action
            && current.request.match() == match
            && current.request.uri().equals(uri)
        ? current.decision
        : null;
  }

  @Override
  public boolean authorize(Peer peer, Inquiry inquiry) {
    if (peer instanceof Session session && covers(peer)) {
      session.access().inquiries(authorizer).add(inquiry);
      return true;
    }
    return false;
  }

  @Override
  public void review(Peer peer, AccessRequest held) {
    reviews.add((Session) peer, held);
  }

  @Override
  public long reauthorizations(Peer peer) {
    return peer instanceof Session session ? session.access().reauthorizations : 0;
  }
}
