package io.starling.router.dealer;

import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Callees of this node that another callee has replaced in the table. They stay announced until
 * their loop ends them. For a draining session, that is the end of the session.
 *
 * <p>Threads: belongs to the realm's write section.
 */
final class DisplacedCallees {

  private record Identity(MatchPolicy match, boolean isLastResort, Uri uri, long session) {

    Identity(RegisterOptions options, Uri uri, long session) {
      this(options.match(), options.isLastResort(), uri, session);
    }
  }

  private final Map<Identity, LocalCallee> callees = new HashMap<>();

  void add(LocalCallee callee) {
    callees.put(new Identity(callee.options, callee.uri, callee.session()), callee);
  }

  void remove(LocalCallee callee) {
    callees.remove(new Identity(callee.options, callee.uri, callee.session()), callee);
  }

  @Nullable LocalCallee find(RegisterOptions options, Uri uri, long session) {
    return callees.get(new Identity(options, uri, session));
  }

  Collection<LocalCallee> all() {
    return callees.values();
  }
}
