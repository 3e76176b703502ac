package io.starling.router.session;

import io.starling.router.loop.Mail;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Decision;
import io.starling.router.realm.Inquiry;
import io.starling.wamp.message.WampUris;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides a session's {@link Inquiry inquiries} in order, with a bounded number of authorizer calls
 * in flight. The session's other messages do not wait, so an authorizer can make inquiries itself.
 *
 * <p>Threads: belongs to the session's home loop.
 */
final class Inquiries {

  private static final int WAITING_MAX = 256;
  private static final int QUESTIONS_AT_ONCE = 16;
  private static final long BYTES_PER_REQUEST = 64;

  private record Charged(Inquiry inquiry, long bytes) {}

  private final Session session;
  private final AuthorizerCalls authorizer;
  private final Deque<Charged> waiting = new ArrayDeque<>(1);

  /**
   * The decisions on the first inquiry's requests, starting at {@link #next}. Null means pending.
   */
  private final List<@Nullable Decision> batch = new ArrayList<>();

  private int next;

  Inquiries(Session session, AuthorizerCalls authorizer) {
    this.session = session;
    this.authorizer = authorizer;
  }

  void add(Inquiry inquiry) {
    if (!session.isOpen()) {
      return;
    }
    long bytes = BYTES_PER_REQUEST * inquiry.size() + inquiry.memory();
    if (waiting.size() >= WAITING_MAX || !session.keep(bytes)) {
      if (inquiry.size() > 0) {
        inquiry.decided(0, Decision.of(WampUris.LIMIT_EXCEEDED));
      }
      inquiry.ended();
      return;
    }
    waiting.add(new Charged(inquiry, bytes));
    if (waiting.size() == 1) {
      proceed();
    }
  }

  /** Drops all inquiries, because the session has ended. */
  void end() {
    waiting.forEach(charged -> session.letGo(charged.bytes));
    waiting.clear();
  }

  private void proceed() {
    while (!waiting.isEmpty() && !batch.contains(null)) {
      Charged head = waiting.element();
      Inquiry first = head.inquiry;
      boolean wantsMore = true;
      for (Decision decision : batch) {
        wantsMore = wantsMore && first.decided(next++, Objects.requireNonNull(decision));
      }
      batch.clear();
      if (wantsMore && next < first.size()) {
        for (int i = 0; i < Math.min(QUESTIONS_AT_ONCE, first.size() - next); i++) {
          batch.add(knownOrAsk(i, first.request(next + i)));
        }
      } else {
        first.ended();
        next = 0;
        if (waiting.remove(head)) {
          session.letGo(head.bytes);
        }
      }
    }
  }

  private @Nullable Decision knownOrAsk(int slot, AccessRequest request) {
    Decision known = authorizer.known(session, request);
    if (known == null) {
      authorizer.ask(
          session,
          request,
          (question, outcome) ->
              new Mail() {
                @Override
                public void deliver() {
                  if (session.isOpen()) {
                    Decision decision = question.answered(outcome);
                    batch.set(slot, decision == null ? knownOrAsk(slot, request) : decision);
                    proceed();
                  }
                }

                @Override
                public void failed() {
                  session.connection().fail();
                }
              });
    }
    return known;
  }
}
