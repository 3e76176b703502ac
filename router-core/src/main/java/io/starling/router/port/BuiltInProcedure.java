package io.starling.router.port;

import static io.starling.router.port.GrantRule.COVERING;
import static io.starling.router.port.GrantRule.NAMED;
import static io.starling.router.port.GrantRule.NAMED_OR_APPROVED;
import static io.starling.router.port.GrantRule.NONE;

import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The procedures that the core and the features offer to clients, each with the grant that it
 * needs. An administration procedure declares that with its scope, unless it needs no grant.
 */
public enum BuiltInProcedure {
  SESSION_COUNT("wamp.session.count", COVERING),
  SESSION_LIST("wamp.session.list", COVERING),
  SESSION_GET("wamp.session.get", COVERING),
  SESSION_ADD_TESTAMENT("wamp.session.add_testament", COVERING),
  SESSION_FLUSH_TESTAMENTS("wamp.session.flush_testaments", COVERING),
  SESSION_KILL("wamp.session.kill", NAMED_OR_APPROVED),
  SESSION_KILL_BY_AUTHID("wamp.session.kill_by_authid", NAMED_OR_APPROVED),
  SESSION_KILL_BY_AUTHROLE("wamp.session.kill_by_authrole", NAMED_OR_APPROVED),
  SESSION_KILL_ALL("wamp.session.kill_all", NAMED_OR_APPROVED),
  SESSION_MODIFY_DETAILS("wamp.session.modify_details", NAMED_OR_APPROVED),
  SESSION_REAUTHORIZE("starling.session.reauthorize", NAMED),
  SESSION_PING("starling.session.ping", NONE),
  SESSION_RENEW("starling.session.renew", NONE),
  SESSION_DRAIN_SELF("starling.session.drain_self", NONE),
  SESSION_DENIED("starling.session.denied", NONE),

  REGISTRATION_LIST("wamp.registration.list", COVERING),
  REGISTRATION_LOOKUP("wamp.registration.lookup", COVERING),
  REGISTRATION_MATCH("wamp.registration.match", COVERING),
  REGISTRATION_GET("wamp.registration.get", COVERING),
  REGISTRATION_LIST_CALLEES("wamp.registration.list_callees", COVERING),
  REGISTRATION_COUNT_CALLEES("wamp.registration.count_callees", COVERING),
  REGISTRATION_REMOVE_CALLEE("wamp.registration.remove_callee", NAMED_OR_APPROVED),

  SUBSCRIPTION_LIST("wamp.subscription.list", COVERING),
  SUBSCRIPTION_LOOKUP("wamp.subscription.lookup", COVERING),
  SUBSCRIPTION_MATCH("wamp.subscription.match", COVERING),
  SUBSCRIPTION_GET("wamp.subscription.get", COVERING),
  SUBSCRIPTION_LIST_SUBSCRIBERS("wamp.subscription.list_subscribers", COVERING),
  SUBSCRIPTION_COUNT_SUBSCRIBERS("wamp.subscription.count_subscribers", COVERING),
  SUBSCRIPTION_GET_EVENTS("wamp.subscription.get_events", COVERING),
  SUBSCRIPTION_REMOVE_SUBSCRIBER("wamp.subscription.remove_subscriber", NAMED_OR_APPROVED),

  RETAINED_LIST("starling.retained.list", COVERING),
  RETAINED_CLEAR("starling.retained.clear", NAMED_OR_APPROVED),
  RETAINED_TOPICS("starling.retained.topics", NONE),
  RETAINED_WITHDRAW("starling.retained.withdraw", NONE),

  PROCEDURE_LIST("starling.procedure.list", NONE),
  PROCEDURE_DESCRIBE("starling.procedure.describe", NONE),
  PROCEDURE_SET_DESCRIPTION("starling.procedure.set_description", NONE),
  TOPIC_LIST("starling.topic.list", NONE),
  TOPIC_GET("starling.topic.get", NONE),
  TOPIC_HISTORY("starling.topic.history", NONE),

  PRESENCE_JOIN(PresenceUris.JOIN, NONE),
  PRESENCE_LEAVE(PresenceUris.LEAVE, NONE),
  PRESENCE_GET(PresenceUris.GET, NONE),

  TASK_START(TaskUris.START, NONE),
  TASK_GET(TaskUris.GET, NONE),
  TASK_FOLLOW(TaskUris.FOLLOW, NONE),
  TASK_CANCEL(TaskUris.CANCEL, NONE),
  TASK_LIST(TaskUris.LIST, NONE);

  private static final Map<Uri, GrantRule> RULES =
      Stream.of(values()).collect(Collectors.toUnmodifiableMap(it -> it.uri, it -> it.rule));

  @SuppressWarnings("ImmutableEnumChecker") // A Uri is immutable.
  private final Uri uri;

  private final GrantRule rule;

  BuiltInProcedure(String uri, GrantRule rule) {
    this(Uri.of(uri), rule);
  }

  BuiltInProcedure(Uri uri, GrantRule rule) {
    this.uri = uri;
    this.rule = rule;
  }

  /** Returns the name that clients call. */
  public Uri uri() {
    return uri;
  }

  /** Returns the rule of a built-in procedure, and {@link GrantRule#COVERING} for any other URI. */
  public static GrantRule ruleOf(Uri procedure) {
    return procedure.isReserved() ? RULES.getOrDefault(procedure, COVERING) : COVERING;
  }

  /** Returns whether every session may call a procedure. */
  public static boolean needsNoGrant(Uri procedure) {
    return ruleOf(procedure) == NONE;
  }
}
