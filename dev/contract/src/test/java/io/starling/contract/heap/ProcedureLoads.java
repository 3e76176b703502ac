package io.starling.contract.heap;

import io.starling.contract.node.Tenant;
import io.starling.contract.wire.RawSocket;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The built-in procedures, except those of administrators and the {@link TaskLoads}. */
final class ProcedureLoads {

  private ProcedureLoads() {}

  static List<Load> all() {
    return List.of(
        Scene.load(
            "procedures that read sessions",
            """
            wamp.session.count wamp.session.list wamp.session.get starling.session.self
            starling.session.denied starling.session.ping starling.session.reauthorize
            """,
            ProcedureLoads::readSessions),
        Scene.load(
            "procedures that end sessions",
            """
            wamp.session.kill wamp.session.kill_by_authid wamp.session.kill_by_authrole
            wamp.session.kill_all starling.session.drain_self
            """,
            ProcedureLoads::endSessions),
        Scene.load(
            "procedures that change a session",
            "wamp.session.modify_details wamp.session.add_testament wamp.session.flush_testaments",
            ProcedureLoads::changeSession),
        Scene.load(
            "procedures of subscriptions",
            """
            wamp.subscription.list wamp.subscription.lookup wamp.subscription.match
            wamp.subscription.get wamp.subscription.list_subscribers starling.topic.list
            wamp.subscription.count_subscribers wamp.subscription.remove_subscriber starling.topic.get
            """,
            ProcedureLoads::subscriptions),
        Scene.load(
            "procedures of registrations",
            """
            wamp.registration.list wamp.registration.lookup wamp.registration.match
            wamp.registration.get wamp.registration.list_callees wamp.registration.count_callees
            wamp.registration.remove_callee
            """,
            (scene, i) -> route(scene, i, RawSocket.REGISTER, "wamp.registration.", "callee")),
        Scene.load(
            "procedures of descriptions",
            "starling.procedure.set_description starling.procedure.describe"
                + " starling.procedure.list",
            ProcedureLoads::descriptions),
        Scene.load(
            "procedures of retained events",
            """
            starling.retained.list starling.retained.topics starling.retained.withdraw
            starling.retained.clear
            """,
            ProcedureLoads::retained),
        Scene.load(
            "procedures of histories",
            "starling.topic.history wamp.subscription.get_events",
            ProcedureLoads::history),
        Scene.load(
            "procedures of presence",
            "starling.presence.join starling.presence.get starling.presence.leave",
            ProcedureLoads::presence),
        Scene.load(
            "procedures of tickets",
            """
            starling.ticket.issue starling.ticket.verify starling.ticket.list starling.ticket.revoke
            starling.ticket.revoke_all starling.key.jwks starling.session.renew
            """,
            ProcedureLoads::tickets));
  }

  private static String longUri(int number) {
    return "app." + number + LargeFields.URI.text();
  }

  private static void readSessions(Scene scene, int number) throws IOException {
    scene.call("wamp.session.count", scene.large.names());
    scene.call("wamp.session.list", scene.large.names());
    scene.call("wamp.session.get", scene.user().id());
    scene.call("starling.session.self");
    scene.call("starling.session.denied");
    scene.call("starling.session.ping");
    scene.call(
        scene.user(), "starling.session.reauthorize", List.of(), Map.of("uri", longUri(number)));
  }

  private static void endSessions(Scene scene, int number) throws IOException {
    Map<String, ?> why = Map.of("reason", longUri(number), "message", scene.large.text());
    User drained = scene.join(Tenant.COLLEAGUE);
    scene.call(drained, "starling.session.drain_self", List.of(), Map.of());
    scene.call(scene.user(), "wamp.session.kill", List.of(drained.id()), why);
    scene.join(Tenant.COLLEAGUE);
    scene.call(scene.user(), "wamp.session.kill_by_authid", List.of(Tenant.COLLEAGUE), why);
    scene.call(scene.user(), "wamp.session.kill_by_authrole", List.of(scene.large.text()), why);
    scene.call(scene.user(), "wamp.session.kill_all", List.of(), why);
  }

  private static void changeSession(Scene scene, int number) throws IOException {
    User own = scene.join(Tenant.READER);
    Map<String, ?> value = scene.large.structure(number);
    scene.call(own, "wamp.session.flush_testaments", List.of(), Map.of());
    scene.call(own, "wamp.session.modify_details", List.of(own.id(), value), Map.of());
    scene.call(
        own,
        "wamp.session.add_testament",
        List.of("app.will", List.of(), value),
        Map.of("publish_options", value));
  }

  private static void subscriptions(Scene scene, int number) throws IOException {
    route(scene, number, RawSocket.SUBSCRIBE, "wamp.subscription.", "subscriber");
    scene.tenant.once(
        "contract",
        () ->
            scene.tenant.call(
                "contract.load",
                Tenant.REALM,
                "{name: news, topics: {app.news: {description: News.}}}"));
    scene.call("starling.topic.list");
    scene.call("starling.topic.get", "app.news");
  }

  private static void route(Scene scene, int number, long type, String prefix, String member)
      throws IOException {
    String uri = longUri(number);
    User owner = scene.join(Tenant.COLLEAGUE);
    Object id = owner.request(type, Map.of(), uri);
    scene.call(prefix + "list");
    scene.call(prefix + "lookup", uri, scene.large.structure(number));
    scene.call(prefix + "match", uri);
    scene.call(prefix + "get", id);
    scene.call(prefix + "list_" + member + "s", id);
    scene.call(prefix + "count_" + member + "s", id);
    scene.call(prefix + "remove_" + member, id, owner.id());
  }

  private static void descriptions(Scene scene, int number) throws IOException {
    String uri = "app.n" + number;
    scene.user().request(RawSocket.REGISTER, Map.of(), uri);
    scene.call("starling.procedure.set_description", uri, scene.large.structure(number));
    scene.call("starling.procedure.describe", uri);
    scene.call(scene.user(), "starling.procedure.list", List.of(), Map.of("limit", 2));
  }

  private static void retained(Scene scene, int number) throws IOException {
    String uri = longUri(number);
    scene
        .user()
        .request(RawSocket.PUBLISH, Map.of("acknowledge", true, "retain", true), uri, List.of(1));
    scene.call("starling.retained.list", uri);
    scene.call("starling.retained.topics", uri, scene.large.structure(number));
    scene.call("starling.retained.withdraw", List.of(uri), 1);
    scene.call("starling.retained.clear", uri);
    scene.call("starling.retained.clear", uri + ".", Map.of("match", "prefix"));
  }

  private static void history(Scene scene, int number) throws IOException {
    String uri = "com." + longUri(number);
    scene
        .user()
        .request(
            RawSocket.PUBLISH,
            Map.of("acknowledge", true),
            uri,
            List.of(scene.large.structure(number)));
    scene.call("starling.topic.history", uri);
    scene.call(
        "wamp.subscription.get_events",
        scene.user().request(RawSocket.SUBSCRIBE, Map.of("match", "prefix"), "com."),
        1);
  }

  /** A state is small, so each repetition joins many rooms. */
  private static void presence(Scene scene, int number) throws IOException {
    if (number == 1) {
      scene.grant("room.", "starling.presence.join", "starling.presence.watch");
    }
    User member = scene.join(Tenant.READER);
    String room = "room." + number + "x".repeat(400);
    for (int i = 0; i < 20; i++) {
      member.send(
          User.CALL,
          Map.of(),
          "starling.presence.join",
          List.of(room + i, new LargeFields(10_000).structure(number)));
    }
    scene.call(member, "starling.presence.get", List.of(room + 0), Map.of());
    scene.call(member, "starling.presence.leave", List.of(room + 0), Map.of());
  }

  private static void tickets(Scene scene, int number) throws IOException {
    if (number == 1) {
      scene.grant("starling.ticket.", "starling.issue");
      List<String> methods = List.of("trust", "wampcra", "ticket");
      scene.tenant.call(
          "realm.update",
          Tenant.REALM,
          Map.of(
              "authmethods",
              methods,
              "sources",
              List.of(Map.of("usernames", "all", "authmethod", "ticket", "cidr", "127.0.0.0/8"))));
    }
    Object ticket =
        ((Map<?, ?>)
                scene.call(
                    scene.user(),
                    "starling.ticket.issue",
                    List.of(),
                    Map.of("device_id", number + "x".repeat(240))))
            .get("ticket");
    User holder = scene.connect().join(Tenant.READER, ticket, Map.of());
    scene.call(holder, "starling.session.renew", List.of(ticket), Map.of());
    scene.call("starling.ticket.verify", ticket);
    scene.call("starling.ticket.list");
    scene.call("starling.key.jwks");
    scene.call("starling.ticket.revoke", ticket);
    scene.call("starling.ticket.revoke_all");
  }
}
