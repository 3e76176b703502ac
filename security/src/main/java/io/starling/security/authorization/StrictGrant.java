package io.starling.security.authorization;

import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.GrantRule;
import io.starling.router.port.OperatorEvents;
import io.starling.security.directory.Realm;
import io.starling.security.model.Permission;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A {@code wamp.call} grant that a request needs, and that no broader grant replaces. */
public record StrictGrant(GrantRule rule, Uri procedure) {

  /** Returns the strict grant that a request needs, or null if any covering grant allows it. */
  static @Nullable StrictGrant neededFor(Action action, Uri uri, Function<Uri, GrantRule> rules) {
    if (action == Action.SUBSCRIBE && OperatorEvents.areNamedBy(uri)) {
      return new StrictGrant(GrantRule.NAMED, OperatorEvents.READ_AUDIT_LOG);
    }
    GrantRule rule = action == Action.CALL ? rules.apply(uri) : GrantRule.COVERING;
    return rule.isStrict() ? new StrictGrant(rule, uri) : null;
  }

  /** Like the other method, for a question about any permission. */
  public static @Nullable StrictGrant neededFor(Question question, Function<Uri, GrantRule> rules) {
    return switch (question.permission()) {
      case Permission.CALL -> neededFor(Action.CALL, question.uri(), rules);
      case Permission.SUBSCRIBE -> neededFor(Action.SUBSCRIBE, question.uri(), rules);
      default -> null;
    };
  }

  /** Returns the question whether a session has this grant. */
  public Question question() {
    return new Question(Permission.CALL, procedure, MatchPolicy.EXACT);
  }

  /**
   * Returns the policy that answers {@link #question}: it ignores the grants that are too broad.
   */
  public Policy policy(Realm realm) {
    return rule == GrantRule.EXACT ? ByName.exactly(realm, procedure) : ByName.of(realm);
  }
}
