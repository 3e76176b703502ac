package io.starling.router.meta;

import io.starling.router.heap.HeapSize;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.port.Principal.Rights;
import io.starling.router.port.ValueMemory;
import io.starling.router.protocol.RecordCodec;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A call of a built-in procedure, with its validated arguments and the means to answer it.
 *
 * <p>Threads: belongs to the caller's loop.
 */
public final class MetaCall {

  /** Receives a call's response. It has no effect if the call has already ended. */
  public interface Answers {

    /** Answers with RESULT. */
    void result(Payload payload);

    /** Answers with ERROR. */
    void error(Uri error, Payload payload);

    /** Returns whether the caller accepts progressive results. */
    default boolean takesProgress() {
      return false;
    }

    /** Sends a progressive result. Returns false if the caller no longer waits. */
    default boolean progress(Payload payload) {
      return false;
    }

    /** See {@link io.starling.router.port.ServiceCall#whenWritable}. */
    default void whenWritable(Runnable action) {
      action.run();
    }

    /** Runs an action when the call ends, answered or not, or at once if it has ended. */
    default void onEnd(Runnable action) {}

    /** Returns the size of the call's options, which stay in memory as long as this object. */
    default long optionBytes() {
      return 0;
    }

    /** Refuses a call that was not started, so that the caller can repeat it. */
    default void decline(Uri error, String text) {
      error(error, text);
    }

    /** Answers with ERROR and a human-readable message. */
    default void error(Uri error, String text) {
      error(error, Payload.of(text));
    }
  }

  /** Marks a call forwarded to another node whose caller may not end administrators' sessions. */
  private static final String SPARING = "spare_administrators";

  private static final Rights ORDINARY = new Rights("", Set.of());

  /** The callbacks and futures of a call that waits. */
  private static final int WAITING_BYTES = 512;

  private final Peer caller;
  private final Uri procedure;
  private final List<@Nullable Object> args;
  private final Map<String, @Nullable Object> kwargs;
  private final Answers answers;

  MetaCall(
      Peer caller,
      Uri procedure,
      List<@Nullable Object> args,
      Map<String, @Nullable Object> kwargs,
      Answers answers) {
    this.caller = caller;
    this.procedure = procedure;
    this.args = args;
    this.kwargs = kwargs;
    this.answers = answers;
  }

  /** Returns a copy with additional keyword arguments. */
  public MetaCall withKeywords(Map<String, Object> more) {
    Map<String, @Nullable Object> all = new HashMap<>(kwargs);
    all.putAll(more);
    return new MetaCall(caller, procedure, args, all, answers);
  }

  /** Returns whether the call has any keyword argument other than these. */
  public boolean hasKeywordsExcept(String... names) {
    return !List.of(names).containsAll(kwargs.keySet());
  }

  /** Returns a copy whose response goes to another receiver. */
  MetaCall answeredTo(Answers other) {
    return new MetaCall(caller, procedure, args, kwargs, other);
  }

  /** Returns a copy that runs an action after its final response. */
  public MetaCall whenAnswered(Runnable action) {
    return answeredTo(
        new Answers() {
          @Override
          public void result(Payload payload) {
            try {
              answers.result(payload);
            } finally {
              action.run();
            }
          }

          @Override
          public void error(Uri error, Payload payload) {
            try {
              answers.error(error, payload);
            } finally {
              action.run();
            }
          }
        });
  }

  /**
   * Runs an action when the call ends: by its answer, a cancellation, a timeout or a disconnect.
   */
  public void onEnd(Runnable action) {
    answers.onEnd(action);
  }

  /** Returns the bytes to charge to the caller while the call waits in a queue. */
  public long memory() {
    return WAITING_BYTES + HeapSize.of(args) + HeapSize.of(kwargs) + answers.optionBytes();
  }

  /** Decodes a result that the router itself has produced. */
  @SuppressWarnings("NullAway") // Decoded values may be null, which their type does not show.
  List<@Nullable Object> read(Payload payload) {
    return loop().nodeArguments(payload);
  }

  public Peer caller() {
    return caller;
  }

  /** Returns the permissions that decide which sessions the call may end. */
  public Rights ender() {
    return flagKeyword(SPARING) ? ORDINARY : caller.principal().rights();
  }

  /** Returns the arguments to forward if the caller may not end administrators' sessions. */
  Payload sparing() {
    Map<String, @Nullable Object> more = new HashMap<>(kwargs);
    more.put(SPARING, true);
    return Payload.of(args, more);
  }

  /** Returns all keyword arguments, to pass them to another node. */
  public Map<String, ?> keywords() {
    return kwargs;
  }

  /** Decodes the arguments into a request record. */
  public <Q> Q as(Class<Q> request) {
    return request.cast(RecordCodec.decode(request, args, kwargs));
  }

  public Uri procedure() {
    return procedure;
  }

  /** Returns the caller's loop, on which the call is handled and answered. */
  public Loop loop() {
    return caller.loop();
  }

  // ----------------------------------------------------------------------------- arguments

  private @Nullable Object arg(int index) {
    return index < args.size() ? args.get(index) : null;
  }

  /** Returns whether an optional argument was given. */
  public boolean has(int index) {
    return arg(index) != null;
  }

  /** Returns an argument of the kind {@link Argument#ID}: any number, which need not be an id. */
  public long id(int index) {
    return arg(index) instanceof Number number ? number.longValue() : 0;
  }

  /** Returns an argument of the kind {@link Argument#TEXT}. */
  public String text(int index) {
    return String.valueOf(arg(index));
  }

  /** Returns an argument of the kind {@link Argument#TEXTS}. */
  public List<String> texts(int index) {
    return list(index).stream().map(String::valueOf).toList();
  }

  /** Returns an argument of the kind {@link Argument#LIST}; empty when it was left out. */
  public List<?> list(int index) {
    return arg(index) instanceof List<?> list ? list : List.of();
  }

  /** Returns an argument of the kind {@link Argument#DICT}; empty when it was left out. */
  @SuppressWarnings("unchecked") // Only values read from a payload get here: keys are strings.
  public Map<String, @Nullable Object> dict(int index) {
    return arg(index) instanceof Map<?, ?> dict ? (Map<String, @Nullable Object>) dict : Map.of();
  }

  /** Returns a keyword argument, or null. */
  public @Nullable Object keyword(String name) {
    return kwargs.get(name);
  }

  /**
   * Returns a keyword argument that is a string, or null when it was not given.
   *
   * @throws Refusal when it is anything else
   */
  public @Nullable String textKeyword(String name) {
    Object value = kwargs.get(name);
    if (value == null || value instanceof String) {
      return (String) value;
    }
    throw Refusal.invalidArgument(name + ": expected a string, found " + Argument.kindOf(value));
  }

  /**
   * Returns a keyword argument that is a bool, false when it was not given.
   *
   * @throws Refusal when it is anything else
   */
  public boolean flagKeyword(String name) {
    Object value = kwargs.get(name);
    if (value == null || value instanceof Boolean) {
      return Boolean.TRUE.equals(value);
    }
    throw Refusal.invalidArgument(name + ": expected a bool, found " + Argument.kindOf(value));
  }

  /**
   * Returns a keyword argument that is a positive integer, or a default when it was not given.
   *
   * @throws Refusal when it is anything else
   */
  public long positiveKeyword(String name, long otherwise) {
    Object value = kwargs.get(name);
    if (value == null) {
      return otherwise;
    }
    if (Argument.ID.accepts(value) && ((Number) value).longValue() > 0) {
      return ((Number) value).longValue();
    }
    throw Refusal.invalidArgument(
        name + ": expected a positive integer, found " + Argument.kindOf(value));
  }

  // ------------------------------------------------------------------------------- answers

  /** Answers with positional results, which may be null or absent. */
  public void result(@Nullable Object... results) {
    answers.result(results.length == 0 ? Payload.EMPTY : Payload.of(results));
  }

  public void result(Payload payload) {
    answers.result(payload);
  }

  /** Answers with a result merged from several nodes, and lists those that did not reply. */
  public void result(Object result, List<? extends Reply<?>> replies) {
    List<String> silent =
        replies.stream().filter(Reply::isSilent).<String>map(Reply::node).toList();
    answers.result(
        Payload.of(List.of(result), silent.isEmpty() ? Map.of() : Map.of("unreachable", silent)));
  }

  /** Answers with an ERROR. */
  void refuse(Uri error, Payload payload) {
    answers.error(error, payload);
  }

  /** Answers with an ERROR. */
  public void refuse(Uri error, String text) {
    answers.error(error, text);
  }

  /** Answers with an ERROR. */
  public void refuse(Refusal refusal) {
    refuse(refusal.error(), refusal.payload());
  }

  /** Runs deferred work for the call, and answers with an ERROR if it throws a refusal. */
  public void attempt(Runnable work) {
    try {
      work.run();
    } catch (Refusal refusal) {
      refuse(refusal);
    } catch (ValueMemory.Refusal full) {
      refuse(full.error(), full.text());
    } catch (ProtocolViolation unreadable) {
      refuse(WampUris.INVALID_ARGUMENT, unreadable.text());
    }
  }

  /** Answers with an internal error. */
  public void fail() {
    refuse(WampUris.INTERNAL_ERROR, "the router failed while it handled the call");
  }
}
