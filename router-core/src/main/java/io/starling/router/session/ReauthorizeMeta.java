package io.starling.router.session;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.NodeRequests;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.Signature;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.protocol.NodeRequest.Reauthorize;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The procedure {@code starling.session.reauthorize}, with which an application reports that its
 * authorizer would now decide differently.
 *
 * <p>Threads: belongs to one loop.
 */
final class ReauthorizeMeta {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /**
   * Finds an empty component or a wildcard. The match policy is unknown, so all URIs are checked.
   */
  private static final Pattern PATTERN = Pattern.compile("(^|\\.)[*+#]?(\\.|$)");

  private final Realm realm;
  private final Rules rules;
  private final MetaProcedures meta;

  ReauthorizeMeta(Realm realm, Rules rules, MetaProcedures meta) {
    this.realm = realm;
    this.rules = rules;
    this.meta = meta;
  }

  void addProcedures() {
    meta.add(
        BuiltInProcedure.SESSION_REAUTHORIZE,
        Signature.NONE.onlyKeywords("authid", "uri"),
        this::onAllNodes);
    meta.serve(Reauthorize.class, (_, call, reply) -> onThisNode(call.loop(), scope(call), reply));
  }

  private AccessScope scope(MetaCall call) {
    String authid = call.textKeyword("authid");
    if ("".equals(authid)) {
      throw Refusal.invalidArgument("authid: expected a user's name; omit it for all users");
    }
    String uri = call.textKeyword("uri");
    if (uri == null || PATTERN.matcher(uri).find()) {
      return new AccessScope(authid, null);
    }
    if (!rules.isValid(Uri.of(uri), MatchPolicy.EXACT)) {
      throw new Refusal(
          WampUris.INVALID_URI, "uri: expected a topic, procedure, room or pattern, found " + uri);
    }
    return new AccessScope(authid, Uri.of(uri));
  }

  private void onAllNodes(MetaCall call) {
    AccessScope scope = scope(call);
    RemoteRoutes cluster = call.loop().nodes();
    Set<String> unconfirmed = new TreeSet<>(cluster.otherMembers());
    Confirmations nodes =
        new Confirmations(_ -> call.result(Map.of("unconfirmed", List.copyOf(unconfirmed))));
    BiConsumer<String, Boolean> replied =
        (node, isConfirmed) -> {
          if (isConfirmed) {
            unconfirmed.remove(node);
          } else {
            unconfirmed.add(node);
          }
          nodes.arrived(isConfirmed);
        };

    for (RemoteNode node : cluster.nodes()) {
      nodes.expect();
      meta.requests()
          .askWithin(
              NodeRequests.REPLY_TIME.plus(TIMEOUT),
              List.of(node),
              new Reauthorize(call.keywords()),
              replies -> replied.accept(node.name(), Reply.results(replies).contains(true)));
    }
    onThisNode(call.loop(), scope, isConfirmed -> replied.accept(cluster.ownName(), isConfirmed));
  }

  /** The checks continue after the timeout. */
  private void onThisNode(Loop home, AccessScope scope, Consumer<Boolean> then) {
    Timer timeout =
        new Timer() {
          @Override
          public void expired(long nowNanos) {
            then.accept(false);
          }
        };
    home.timers().schedule(timeout, home.now() + TIMEOUT.toNanos());
    Confirmations loops =
        new Confirmations(
            isConfirmed -> {
              realm.reauthorized();
              if (timeout.isScheduled()) {
                home.timers().cancel(timeout);
                then.accept(isConfirmed);
              }
            });
    for (LocalRealm local : realm.locals()) {
      loops.expect();
      Consumer<Boolean> reply =
          isConfirmed -> local.loop().post(home, () -> loops.arrived(isConfirmed), 0);
      home.post(local.loop(), () -> local.reauthorizations().add(scope, reply), 0);
    }
    loops.arrived(true);
  }
}
