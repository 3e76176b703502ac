package io.starling.agents.offer;

import io.starling.kit.session.ActingSession;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One request of an agent: who makes it, and how it hears what goes on meanwhile. */
public interface Conversation {

  /** Returns the realm that it is about. */
  Uri realm();

  /** Returns which holder of the user's name makes it. */
  NameHolder holder();

  /** Makes its calls. */
  ActingSession session();

  /** Returns the place of the request in a trace, or null. */
  @Nullable TraceContext trace();

  /** For what its procedures answer. */
  ValueMemory.Share memory();

  /** Returns what the agent can do, as MCP has it. */
  Map<String, ?> capabilities();

  /** Returns what it knows the progress by, or null when it does not want to know. */
  @Nullable Object progressToken();

  /** Returns whether it wants log messages of a level. */
  boolean wantsLog(String level);

  /** Tells the agent something before the answer. */
  void tell(String method, Map<String, ?> params);

  /** Runs something when the agent has gone without the answer. */
  void onGone(Runnable action);

  /** Returns whether structured results may be other values than objects. */
  boolean takesAnyValue();

  /** Returns whether the request declares the tasks extension. */
  default boolean takesTasks() {
    return false;
  }

  /** Returns the code of the error that there is no such resource. */
  int noResource();

  /**
   * Lets the agent ask its user, or its model, and waits for that.
   *
   * @param requests of MCP, by name
   * @return the answers by name; null when they come with another request
   */
  @Nullable Map<String, ?> ask(Map<String, Map<String, ?>> requests);
}
