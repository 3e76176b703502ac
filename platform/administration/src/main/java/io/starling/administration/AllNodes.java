package io.starling.administration;

import io.starling.router.port.CallOutcome;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A meta API for cluster-wide queries. The router lists nodes that did not answer as {@code
 * unreachable}. This adds the unlinked ones, so that a partial result does not look complete.
 *
 * @param absent the names of the members to which there is no link
 */
record AllNodes(MetaApi meta, Supplier<List<String>> absent) implements MetaApi {

  private static final String UNREACHABLE = "unreachable";

  @Override
  public CallOutcome call(Uri realm, Uri procedure, List<?> args, Map<String, ?> kwargs) {
    CallOutcome outcome = meta.call(realm, procedure, args, kwargs);
    Set<String> names = new TreeSet<>(absent.get());
    if (names.isEmpty() || outcome instanceof CallOutcome.Failure) {
      return outcome;
    }
    if (outcome.kwargs().get(UNREACHABLE) instanceof List<?> silent) {
      silent.forEach(name -> names.add(String.valueOf(name)));
    }
    Map<String, @Nullable Object> named = new HashMap<>(outcome.kwargs());
    named.put(UNREACHABLE, List.copyOf(names));
    return new CallOutcome.Result(outcome.args(), named);
  }
}
