package io.starling.router.port;

import io.starling.wamp.message.Feature;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Set;

/** A subscription or callee that a node announces to the other nodes. */
public sealed interface Route {

  /** Returns how the URI is matched. */
  MatchPolicy match();

  /** Returns the topic, procedure or pattern. */
  Uri uri();

  /**
   * The node has one or more subscribers of a topic or pattern. Identified by match policy and URI.
   *
   * @param created when the first one subscribed, in milliseconds since 1970
   */
  record Interest(MatchPolicy match, Uri uri, long created) implements Route {}

  /**
   * A callee on the node. Identified by match policy, URI and session.
   *
   * @param options the callee's options, without the concurrency limit, which its own node
   *     enforces, and with only the custom attributes that other nodes need
   * @param order the callee's position among the callees of all nodes
   * @param created when the registration's first callee registered, in milliseconds since 1970
   * @param registration the id in the callee's REGISTERED
   * @param session the callee
   * @param features what the callee announced for its role
   */
  record Offering(
      Uri uri,
      RegisterOptions options,
      long order,
      long created,
      long registration,
      long session,
      Set<Feature> features)
      implements Route {

    @Override
    public MatchPolicy match() {
      return options.match();
    }
  }
}
