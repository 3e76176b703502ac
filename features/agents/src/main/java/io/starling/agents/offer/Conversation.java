package io.starling.agents.offer;

import io.starling.kit.session.ActingSession;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The context of one agent request: its sender, and the channel for messages to it. */
public interface Conversation {

  Uri realm();

  /** Returns the identity that distinguishes the user from a deleted one of the same name. */
  NameHolder holder();

  /** Returns the WAMP session in which the request's calls are made. */
  ActingSession session();

  /** Returns the request's trace context, or null. */
  @Nullable TraceContext trace();

  /** Returns the memory share that call results are charged to. */
  ValueMemory.Share memory();

  Map<String, ?> capabilities();

  /** Returns the progress token, or null if the client wants no progress. */
  @Nullable Object progressToken();

  boolean wantsLog(String level);

  /** Sends a notification before the response. */
  void tell(String method, Map<String, ?> params);

  /** Sets the action that runs if the agent abandons the request. */
  void onGone(Runnable action);

  /** Returns whether structured results may be values other than objects. */
  boolean takesAnyValue();

  /** Returns whether the request declares the tasks extension. */
  default boolean takesTasks() {
    return false;
  }

  /** Returns this MCP version's error code for "resource not found". */
  int noResource();

  /**
   * Asks the agent for input from its user or model, and waits for it.
   *
   * @param requests MCP input requests, by name
   * @return the responses by name; null if they will arrive with a later request
   */
  @Nullable Map<String, ?> ask(Map<String, Map<String, ?>> requests);
}
