package io.starling.router.session;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.port.Authenticator.Step;
import io.starling.wamp.message.Message;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The callback for an authenticator's next step; only the first step counts. A synchronous step is
 * applied when the authenticator returns, and an asynchronous one is posted to the loop.
 *
 * <p>Threads: safe for all; {@link #carryOutIfMade} belongs to the connection's home loop.
 */
final class NextStep implements Consumer<Step> {

  private final Loop loop;
  private final Connection connection;
  private final Joining attempt;
  private @Nullable Step made;
  private boolean late;

  NextStep(Loop loop, Connection connection, Joining attempt) {
    this.loop = loop;
    this.connection = connection;
    this.attempt = attempt;
  }

  @Override
  public void accept(Step step) {
    synchronized (this) {
      if (made != null) {
        return;
      }
      made = step;
      if (!late) {
        return;
      }
    }
    Loop.postFromOutside(loop, new Late(connection, attempt, step), 0);
  }

  /** Called after the authenticator has returned. Applies the step if it has arrived. */
  void carryOutIfMade() {
    Step step;
    synchronized (this) {
      step = made;
      late = step == null;
    }
    if (step != null) {
      attempt.take(step);
    }
  }

  /** A step that arrived after the authenticator had returned. */
  private static final class Late implements Mail {

    private final Connection connection;
    private final Joining attempt;
    private final Step step;
    private List<Message> replayed = List.of();

    Late(Connection connection, Joining attempt, Step step) {
      this.connection = connection;
      this.attempt = attempt;
      this.step = step;
    }

    @Override
    public void deliver() {
      List<Message> parked = attempt.wakeUp();
      if (parked != null) {
        replayed = parked;
        attempt.take(step);
        replayed.forEach(connection::receive);
      }
    }

    @Override
    public void failed() {
      connection.fail();
    }

    @Override
    public void discard() {
      ParkedMessages.release(replayed);
    }
  }
}
