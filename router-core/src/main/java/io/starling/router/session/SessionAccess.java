package io.starling.router.session;

import io.starling.router.port.Counter;
import io.starling.router.realm.AccessRequest;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Revocation;
import io.starling.wamp.message.Unsubscribed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A session's dynamic authorization state. It is created at the first use.
 *
 * <p>Threads: belongs to the session's home loop.
 */
final class SessionAccess {

  /** The questions that the authorizer has yet to answer. */
  final List<AuthorizerCalls.Question> questions = new ArrayList<>(0);

  /** The authorized subscriptions that a protocol adapter keeps outside the broker, by name. */
  final Map<String, AccessRequest> external = new HashMap<>(0);

  long reauthorizations;

  /**
   * The rounds that wait until an outdated question has been repeated. Otherwise a stream of rounds
   * would outdate every repetition.
   */
  private final Map<AccessRequest, List<AccessRound>> outdatedBy = new HashMap<>(0);

  private final Session session;
  private @Nullable Inquiries inquiries;

  SessionAccess(Session session) {
    this.session = session;
  }

  Inquiries inquiries(AuthorizerCalls authorizer) {
    if (inquiries == null) {
      inquiries = new Inquiries(session, authorizer);
    }
    return inquiries;
  }

  /** Makes sure that no answer from before a round gives new access. */
  void outdate(AccessRound round) {
    reauthorizations++;
    for (AuthorizerCalls.Question question : questions) {
      if (!question.isReview && round.includes(question.request)) {
        question.isOutdated = true;
        round.end.expect();
        outdatedBy.computeIfAbsent(question.request, _ -> new ArrayList<>()).add(round);
      }
    }
  }

  /** Outdates all questions. A client can renew at will, so no round waits for the repetitions. */
  void renewed() {
    reauthorizations++;
    questions.forEach(question -> question.isOutdated = true);
    releaseRounds();
  }

  void answered(AuthorizerCalls.Question question) {
    questions.remove(question);
    AccessRequest request = question.request;
    if (!question.isReview && outdatedBy.containsKey(request)) {
      session
          .loop()
          .defer(
              () -> {
                boolean isRepeated =
                    question.isOutdated
                        && questions.stream()
                            .anyMatch(it -> !it.isReview && it.request.equals(request));
                if (!isRepeated) {
                  releaseRounds(request);
                }
              });
    }
  }

  private void releaseRounds() {
    List.copyOf(outdatedBy.keySet()).forEach(this::releaseRounds);
  }

  private void releaseRounds(AccessRequest request) {
    List<AccessRound> rounds = outdatedBy.remove(request);
    if (rounds != null) {
      rounds.forEach(round -> round.end.arrived(true));
    }
  }

  /** Ends the adapter's subscriptions that are no longer allowed. */
  void revokeExternal(Predicate<AccessRequest> isRevoked) {
    if (external.values().removeIf(isRevoked)) {
      session.loop().count(Counter.SUBSCRIPTIONS_REVOKED);
      session.send(new Unsubscribed(0, new Revocation(Ids.MAX, "no longer authorized")));
    }
  }

  void end() {
    questions.forEach(question -> question.cancel.run());
    questions.clear();
    releaseRounds();
    if (inquiries != null) {
      inquiries.end();
    }
  }
}
