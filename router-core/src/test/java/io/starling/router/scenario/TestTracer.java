package io.starling.router.scenario;

import io.starling.router.port.Span;
import io.starling.router.port.Tracer;
import io.starling.wamp.message.TraceContext;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records all work. What follows from it is told what it belongs to itself, so scripts see that.
 */
final class TestTracer implements Tracer {

  private final List<String> ended = new ArrayList<>();
  private int open;
  private @Nullable TraceContext ownTrace;

  /** Gives all further work that has no trace this one. */
  void sample(TraceContext trace) {
    ownTrace = trace;
  }

  /** Work that has begun and not ended. */
  int open() {
    return open;
  }

  /** Takes out the work that has ended: kind, name and error. */
  List<String> takeEnded() {
    List<String> taken = List.copyOf(ended);
    ended.clear();
    return taken;
  }

  @Override
  public Span begin(Span.Kind kind, String name, @Nullable TraceContext parent) {
    open++;
    return new Span() {
      private boolean hasEnded;

      @Override
      public boolean isRecorded() {
        return true;
      }

      @Override
      public @Nullable TraceContext next(@Nullable TraceContext of) {
        return of == null ? ownTrace : of;
      }

      @Override
      public Span with(String attribute, Object value) {
        return this;
      }

      @Override
      public void end(@Nullable String error) {
        if (!hasEnded) {
          hasEnded = true;
          open--;
          ended.add(kind + " " + name + (error == null ? "" : " " + error));
        }
      }
    };
  }
}
