package io.starling.graphql.socket;

import io.starling.graphql.engine.Binding;
import io.starling.graphql.engine.Failure;
import io.starling.graphql.engine.Operation;
import io.starling.graphql.execution.Endpoint;
import io.starling.graphql.execution.Execution;
import io.starling.graphql.execution.Failures;
import io.starling.graphql.execution.Memory;
import io.starling.graphql.execution.Request;
import io.starling.kit.history.DurableHistories;
import io.starling.security.directory.Realm;
import io.starling.wamp.message.RetainedState;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The events that a subscription asks for.
 *
 * @param after where to start in a durable history; null for live events
 * @param map null unless the field watches retained values
 */
record Source(Uri topic, MatchPolicy match, @Nullable String after, @Nullable WatchedMap map) {

  /**
   * Evaluates the arguments of a subscription's field, by executing it without an event.
   *
   * @throws Failure if the variables are invalid
   */
  @SuppressWarnings("unchecked") // The form of a GraphQL response.
  static Source of(Endpoint endpoint, Operation operation, Request request, Memory memory) {
    Finder finder = new Finder(endpoint, memory);
    Object errors = operation.execute(request.variables(), finder).join().get("errors");
    if (finder.found != null) {
      return finder.found;
    }
    throw errors == null
        ? Failure.of(WampUris.INVALID_ARGUMENT, "the subscription selects no field")
        : Failure.invalid((List<Map<String, Object>>) errors);
  }

  static boolean isDurable(Endpoint endpoint, Uri topic, MatchPolicy match) {
    Realm realm = endpoint.gateway().realms().directory().realm(endpoint.realm());
    return DurableHistories.isDurable(realm, match, topic.text());
  }

  SubscribeOptions options() {
    SubscribeOptions options = SubscribeOptions.DEFAULT.withMatch(match);
    if (map != null) {
      return options.withAttributes(Map.of(RetainedState.WATCH, true));
    }
    return options.withAttributes(after == null ? Map.of() : Map.of("x_after", after));
  }

  private static final class Finder implements Operation.Resolver {

    private final Endpoint endpoint;
    private final Memory memory;
    private @Nullable Source found;

    Finder(Endpoint endpoint, Memory memory) {
      this.endpoint = endpoint;
      this.memory = memory;
    }

    @Override
    public @Nullable Object resolve(
        Binding binding, @Nullable Object parent, Map<String, ?> arguments) {
      try {
        if (binding instanceof Binding.Events(var topic, var match, var scope, var isWatch)) {
          Uri uri = Execution.topic(topic, scope.context(null, arguments, memory));
          found =
              isWatch
                  ? new Source(uri, match, null, new WatchedMap(uri, memory))
                  : new Source(uri, match, start(uri, match, arguments.get(Binding.AFTER)), null);
        }
        return null;
      } catch (RuntimeException thrown) {
        throw Failures.of(thrown);
      }
    }

    /** Only events that are read from a history have positions. */
    private @Nullable String start(Uri topic, MatchPolicy match, @Nullable Object after) {
      if (after != null) {
        return after.toString();
      }
      return isDurable(endpoint, topic, match) ? "now" : null;
    }

    @Override
    public void beforeValue(int errorsSoFar) {}
  }
}
