package io.starling.events.consumer;

import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.documents.expression.MemoryLimit;
import io.starling.router.memory.KeptEvent;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells which events have to keep their order: those with the same value of an expression. Those
 * for which it has none keep it as well.
 *
 * <p>Threads: one at a time.
 */
final class EventKey {

  private static final String TOPIC = "topic";
  private static final String ARGS = "args";
  private static final String KWARGS = "kwargs";
  private static final List<String> NAMES = List.of(TOPIC, ARGS, KWARGS);

  /** The memory for the values that an expression builds. */
  private static final long RESULT_MAX = 1 << 20;

  /** A key is held as long as its event, so longer strings and collections are hashed. */
  private static final int KEPT_LENGTH_MAX = 100;

  private final PayloadReader payloads = new PayloadReader(Serializers.NESTING_LIMIT);
  private final Expression expression;
  private final boolean needsArgs;
  private final boolean needsKwargs;

  /**
   * Compiles an expression.
   *
   * @throws IllegalArgumentException when it is none
   */
  EventKey(String text) {
    expression =
        new Compiler(
                Map.of(),
                EventKey::fault,
                (_, fault) -> {
                  throw new IllegalArgumentException("key: " + fault);
                },
                MemoryLimit.ofDocument(text))
            .compile(text, "");
    needsArgs = expression.needs(List.of("event", ARGS));
    needsKwargs = expression.needs(List.of("event", KWARGS));
  }

  private static @Nullable String fault(List<String> names) {
    boolean isKnown =
        names.getFirst().equals("event") && (names.size() == 1 || NAMES.contains(names.get(1)));
    return isKnown
        ? null
        : String.join(".", names) + " is unknown; use event.topic, event.args or event.kwargs";
  }

  /** Returns whether every event has the same key. */
  boolean isConstant() {
    return !expression.needs(List.of("event"));
  }

  /** Returns the memory that computing an event's key takes. */
  long parsedSize(KeptEvent event) {
    if (!(event.payload() instanceof EncodedPayload all)) {
      return 0;
    }
    try {
      return payloads.parsedSize(
          new EncodedPayload(
              all.format(),
              all.buffer(),
              all.argsIndex(),
              needsArgs ? all.argsLength() : 0,
              all.kwargsIndex(),
              needsKwargs ? all.kwargsLength() : 0));
    } catch (ProtocolViolation unreadable) {
      return 0; // Parsing then fails at once, and the event has no key.
    }
  }

  /**
   * Returns an event's key.
   *
   * @param parsedSize from {@link #parsedSize}; the caller has reserved it
   */
  Object of(KeptEvent event, long parsedSize) {
    ValueBound memory = new ValueBound(parsedSize);
    try {
      Map<String, Object> facts =
          Map.of(
              TOPIC,
              event.topic().text(),
              ARGS,
              needsArgs ? payloads.args(event.payload(), memory) : List.of(),
              KWARGS,
              needsKwargs ? payloads.kwargs(event.payload(), memory) : Map.of());
      Context context = new Context(Map.of("event", facts), new MemoryLimit(RESULT_MAX));
      return switch (expression.valueIn(context)) {
        case null -> "";
        case Number number -> number;
        case String text when text.length() <= KEPT_LENGTH_MAX -> text;
        case Object large -> hash(large);
      };
    } catch (ExpressionException | ProtocolViolation none) {
      return "";
    }
  }

  /** A collision is harmless: it only makes two keys share one order. */
  private static int hash(@Nullable Object value) {
    return switch (value) {
      case null -> 0;
      case byte[] bytes -> Arrays.hashCode(bytes);
      case List<?> list ->
          list.stream().mapToInt(EventKey::hash).reduce(1, (sum, next) -> 31 * sum + next);
      case Map<?, ?> dict ->
          dict.entrySet().stream()
              .mapToInt(entry -> hash(entry.getKey()) ^ hash(entry.getValue()))
              .sum();
      default -> value.hashCode();
    };
  }
}
