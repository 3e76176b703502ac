package io.starling.router.scenario;

import io.starling.router.port.Outlet;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Another system that wants what is published under {@code com.out.}. */
final class TestOutlet implements Outlet {

  private final List<String> taken = new ArrayList<>();
  private final List<Consumer<@Nullable Failure>> waiting = new ArrayList<>();
  private Taken answer = Taken.AT_ONCE;

  /** Says what becomes of the events that follow. */
  void answers(Taken answer) {
    this.answer = answer;
  }

  /** Confirms the event that has waited longest, or says why it is lost. */
  void confirm(@Nullable Failure failure) {
    waiting.removeFirst().accept(failure);
  }

  /** The topics and arguments of all events so far. */
  List<String> taken() {
    return taken;
  }

  @Override
  public boolean wants(Uri realm, Uri topic) {
    return topic.text().startsWith("com.out.");
  }

  @Override
  public boolean wantsRelayed(Uri realm, Uri topic) {
    return topic.text().startsWith("com.out.relayed.");
  }

  @Override
  public Taken take(Outgoing event, Consumer<@Nullable Failure> then) {
    taken.add(event.topic() + " " + new PayloadReader(100).args(event.payload(), new ValueBound()));
    if (answer == Taken.LATER) {
      waiting.add(then);
    }
    return answer;
  }
}
