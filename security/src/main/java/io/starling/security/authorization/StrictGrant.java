package io.starling.security.authorization;

import io.starling.router.port.GrantRule;
import io.starling.router.port.OperatorEvents;
import io.starling.security.directory.Realm;
import io.starling.security.model.Permission;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A grant that a request needs, and that no broader grant replaces. */
public record StrictGrant(GrantRule rule, String permission, Uri procedure) {

  /**
   * Returns the strict grant that a request needs, or null if any covering grant allows it. A
   * pattern registration needs none, because it never gets the calls of a deciding procedure.
   *
   * @param callRules the rule for calls of each procedure
   * @param decidesAccess see {@link ProtectedProcedures#decidesAccess}
   */
  public static @Nullable StrictGrant neededFor(
      Question request, Function<Uri, GrantRule> callRules, Predicate<Uri> decidesAccess) {
    Uri uri = request.uri();
    return switch (request.permission()) {
      case Permission.CALL -> {
        GrantRule rule = callRules.apply(uri);
        yield rule.isStrict() ? new StrictGrant(rule, Permission.CALL, uri) : null;
      }
      case Permission.SUBSCRIBE ->
          OperatorEvents.areNamedBy(uri)
              ? new StrictGrant(GrantRule.NAMED, Permission.CALL, OperatorEvents.READ_AUDIT_LOG)
              : null;
      case Permission.REGISTER ->
          request.match() == MatchPolicy.EXACT && decidesAccess.test(uri)
              ? new StrictGrant(GrantRule.EXACT, Permission.REGISTER, uri)
              : null;
      default -> null;
    };
  }

  /** Describes this grant, for an error message. */
  public String describe() {
    return rule.describe(permission, procedure);
  }

  /** Returns the question whether a session has this grant. */
  public Question question() {
    return new Question(permission, procedure, MatchPolicy.EXACT);
  }

  /**
   * Returns the policy that answers {@link #question}: it ignores the grants that are too broad.
   */
  public Policy policy(Realm realm) {
    return rule == GrantRule.EXACT ? ByName.exactly(realm, procedure) : ByName.of(realm);
  }
}
