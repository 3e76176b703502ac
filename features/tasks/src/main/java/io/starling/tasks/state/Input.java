package io.starling.tasks.state;

import io.starling.wamp.message.TraceContext;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A task's input.
 *
 * @param payload see {@link Payloads}
 * @param question the dynamic authorizer's arguments in the same form; empty if it was not asked
 * @param digest is equal for equal arguments; empty for a task without a key
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Input(byte[] payload, byte[] question, String digest, @Nullable TraceContext trace) {

  public int size() {
    return payload.length + question.length;
  }

  public List<?> toValues() {
    List<String> headers = new ArrayList<>();
    if (trace != null) {
      trace.forEach((_, value) -> headers.add(value));
    }
    return List.of(payload, question, digest, headers);
  }

  public static Input from(Fields in) {
    return new Input(in.bytes(), in.bytes(), in.text(), traceFrom(in.nested()));
  }

  private static @Nullable TraceContext traceFrom(Fields in) {
    return in.hasNext() ? new TraceContext(in.text(), in.hasNext() ? in.text() : null) : null;
  }
}
