package io.starling.router.port;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Answers other nodes that ask for a report about this node, such as its alarms.
 *
 * <p>Threads: called on any loop, so it must not block.
 */
@FunctionalInterface
public interface Reporter {

  /** Has no reports. */
  Reporter NONE = _ -> null;

  /** Starts to create a report of JSON values. Returns null if there is none of this name. */
  @Nullable CompletionStage<Object> report(String name);
}
