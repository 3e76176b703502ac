package io.starling.router.session;

import io.starling.router.meta.Argument;
import io.starling.router.meta.CallerAccess;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.Signature;
import io.starling.router.port.Access;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.port.Counter;
import io.starling.router.port.EventLimits;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Rules;
import io.starling.router.realm.TestamentConsent;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.ReceiverLists;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The procedures about testaments (WAMP, "Testament Meta Procedures").
 *
 * <p>Threads: belongs to one loop.
 */
final class TestamentMeta {

  private final Rules rules;

  TestamentMeta(Rules rules) {
    this.rules = rules;
  }

  void addTo(MetaProcedures procedures) {
    procedures.add(
        BuiltInProcedure.SESSION_ADD_TESTAMENT,
        Signature.of(Argument.TEXT)
            .optionally(Argument.LIST, Argument.DICT)
            .onlyKeywords("scope", "publish_options"),
        this::add);
    procedures.add(
        BuiltInProcedure.SESSION_FLUSH_TESTAMENTS,
        Signature.NONE.onlyKeywords("scope"),
        this::flush);
  }

  private void add(MetaCall call) {

    Testaments.Scope scope = scope(call);
    Uri topic = Uri.of(call.text(0));
    PublishOptions options = options(call.keyword("publish_options"));
    if (!rules.isOpenToClients(topic, MatchPolicy.EXACT)) {
      throw new Refusal(WampUris.INVALID_URI, "not a valid topic for publishing: " + topic);
    }
    Publish testament =
        new Publish(Ids.MAX, options, topic, Payload.of(call.list(1), call.dict(2)));
    CallerAccess.require(
        rules,
        call,
        AccessRequest.of(topic, options),
        decision -> {
          boolean isGranted = rules.decide(call.caller(), Action.PUBLISH, topic) == Access.ALLOW;
          add(call, scope, isGranted ? testament : TestamentConsent.with(testament, decision));
        });
  }

  private void add(MetaCall call, Testaments.Scope scope, Publish testament) {
    if (testament.options().discloseMe() && rules.forbidsDisclosure()) {
      throw new Refusal(
          WampUris.OPTION_DISALLOWED_DISCLOSE_ME, "this realm does not allow publisher disclosure");
    }
    Session session = session(call);
    Testaments testaments = session.testaments();
    EventLimits limits = rules.limits().events();
    if (!testaments.hasRoom(testament, limits)) {
      call.loop().count(Counter.TESTAMENTS_REFUSED_LIMIT);
      throw new Refusal(
          WampUris.LIMIT_EXCEEDED,
          "a session is limited to "
              + limits.testaments()
              + " testaments and "
              + limits.testamentBytes()
              + " bytes in total");
    }
    if (!testaments.add(scope, testament)) {
      call.loop().count(Counter.TESTAMENTS_REFUSED_LIMIT);
      throw new Refusal(
          WampUris.LIMIT_EXCEEDED,
          "the node has no memory left for this session's testaments; raise limits.routing-size");
    }
    session.testamentsChanged();
    call.result();
  }

  /** Removes testaments. The empty access check first waits for those still being authorized. */
  private void flush(MetaCall call) {
    Session session = session(call);
    Testaments.Scope scope = scope(call);
    CallerAccess.<AccessRequest>filter(
        rules,
        call,
        List.of(),
        Function.identity(),
        _ -> {
          int flushed = session.testaments().flush(scope);
          session.testamentsChanged();
          call.result(flushed);
        });
  }

  private static Session session(MetaCall call) {
    if (call.caller() instanceof Session session) {
      return session;
    }
    throw new IllegalStateException("session " + call.caller() + " does not belong to a client");
  }

  private static Testaments.Scope scope(MetaCall call) {
    String name = call.textKeyword("scope");
    Testaments.Scope scope = Testaments.Scope.of(name);
    if (scope == null) {
      throw Refusal.invalidArgument("scope: expected destroyed or detached, found " + name);
    }
    return scope;
  }

  // ------------------------------------------------------------------------------- options

  /**
   * Ignores {@code exclude_me} and {@code acknowledge}: the publisher never gets a message back.
   */
  private static PublishOptions options(@Nullable Object value) {
    if (value == null) {
      return PublishOptions.DEFAULT;
    }
    if (!(value instanceof Map<?, ?> options)) {
      throw Refusal.invalidArgument("publish_options: expected a dict");
    }
    if (options.get("ppt_scheme") != null) {
      throw Refusal.invalidArgument("publish_options: a testament cannot have a passthru payload");
    }
    return PublishOptions.DEFAULT
        .withDiscloseMe(flag(options, "disclose_me"))
        .withRetain(flag(options, "retain"))
        .withReceivers(receivers(options))
        .withAttributes(attributes(options));
  }

  private static boolean flag(Map<?, ?> options, String name) {
    return switch (options.get(name)) {
      case null -> false;
      case Boolean flag -> flag;
      default -> throw Refusal.invalidArgument("publish_options." + name + ": expected a bool");
    };
  }

  private static Receivers receivers(Map<?, ?> options) {
    try {
      return ReceiverLists.ofClient(options);
    } catch (IllegalArgumentException invalid) {
      throw Refusal.invalidArgument("publish_options." + invalid.getMessage());
    }
  }

  private static Map<String, Object> attributes(Map<?, ?> options) {
    Map<String, Object> attributes = new HashMap<>();
    options.forEach(
        (key, value) -> {
          if (key instanceof String name
              && value != null
              && (name.startsWith("_") || name.startsWith("x_"))) {
            attributes.put(name, value);
          }
        });
    return attributes;
  }
}
