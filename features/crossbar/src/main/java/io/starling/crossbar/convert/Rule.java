package io.starling.crossbar.convert;

import io.starling.security.model.Grant;
import io.starling.security.model.Grant.Effect;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Set;

/** A Starling grant or denial, without the roles that have it. */
record Rule(Effect effect, List<String> permissions, String uri, MatchPolicy match) {

  static final String CALL = "wamp.call";
  static final String REGISTER = "wamp.register";
  static final String PUBLISH = "wamp.publish";
  static final String SUBSCRIBE = "wamp.subscribe";
  static final String FORCE_REREGISTER = "starling.force_reregister";
  static final String DISCLOSE_CALLER = "starling.disclose_caller";
  static final String DISCLOSE_PUBLISHER = "starling.disclose_publisher";

  static final List<String> ACTIONS = List.of(CALL, REGISTER, PUBLISH, SUBSCRIBE, FORCE_REREGISTER);

  static final List<String> ALL_PERMISSIONS =
      List.of(
          CALL,
          REGISTER,
          PUBLISH,
          SUBSCRIBE,
          FORCE_REREGISTER,
          DISCLOSE_CALLER,
          DISCLOSE_PUBLISHER);

  static final Rule META_API_DENIAL =
      new Rule(Effect.DENY, List.of(CALL, SUBSCRIBE), "wamp.", MatchPolicy.PREFIX);

  /** A grant on all URIs does not cover the procedures that act on other sessions. */
  static final Rule META_API_GRANT =
      new Rule(Effect.ALLOW, List.of(CALL), "wamp.", MatchPolicy.PREFIX);

  static Rule allowEverywhere(List<String> permissions) {
    return new Rule(Effect.ALLOW, permissions, "", MatchPolicy.PREFIX);
  }

  /** Returns this rule as a grant or denial for everyone. */
  Grant toGrant() {
    return new Grant(Role.ALL, new Resource(Uri.of(uri), match), effect, Set.copyOf(permissions));
  }

  Mapping toMapping(List<String> roles) {
    return Mapping.of("roles", roles)
        .with("uri", uri)
        .with("match", match.wireName())
        .with("effect", effect == Effect.DENY ? "deny" : null)
        .with("permissions", permissions);
  }
}
