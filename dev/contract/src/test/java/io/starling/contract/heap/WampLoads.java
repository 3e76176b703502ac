package io.starling.contract.heap;

import io.starling.contract.node.NodeProcess;
import io.starling.contract.node.Tenant;
import io.starling.contract.wire.RawSocket;
import io.starling.router.port.Descriptions;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PeerRoles;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.Yield;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;

/** Every field of a client's messages, in each situation in which the node can keep the message. */
final class WampLoads {

  /** A user without grants. */
  static final String GUEST = "guest";

  private static final String PROCEDURES = "com.";
  private static final String AUTHENTICATOR = "auth.login";
  private static final String AUTHORIZER = "auth.decide";

  private WampLoads() {}

  static List<Load> all() {
    List<Load> all = new ArrayList<>();
    all.addAll(
        ofFields("challenged", _ -> hello("wampcra", Tenant.READER), WampLoads::ownConnection));
    all.addAll(ofFields("welcomed", _ -> hello("trust", Tenant.READER), WampLoads::ownConnection));
    all.addAll(ofFields("abandoned", i -> hello("ticket", GUEST + i), WampLoads::abandonedLogin));
    for (MessageType type : MessageType.values()) {
      IntFunction<Message> ordinary = i -> ordinary(type, i);
      if (type.isFromClient() && ordinary.apply(1) != null) {
        all.addAll(ofFields("authenticating", ordinary, WampLoads::duringLogin));
        if (type == MessageType.YIELD || type == MessageType.ERROR) {
          all.addAll(ofFields("callee's", ordinary, WampLoads::fromCallee));
          all.addAll(ofFields("authorizer's", ordinary, WampLoads::fromAuthorizer));
        } else if (type.isOfSession()) {
          all.addAll(ofFields("routed", ordinary, WampLoads::routed));
          all.addAll(ofFields("authorizing", ordinary, WampLoads::duringAuthorization));
          all.addAll(ofFields("abandoned", ordinary, WampLoads::abandonedRequest));
          all.addAll(ofFields("authorized", ordinary, WampLoads::authorized));
        }
      }
    }
    for (String key : List.of("authid", "extra", "roles")) {
      all.add(authenticatorResult("wampcra", key, false));
      all.add(authenticatorResult("ticket", key, false));
      all.add(authenticatorResult("ticket", key, true));
    }
    all.add(new Load("built-in call that waits for the authorizer", WampLoads::waitingBuiltIn));
    all.add(builtIn("wamp.session.modify_details", id -> Payload.of(id, emptyObjects())));
    all.add(
        builtIn(
            "wamp.session.add_testament",
            _ -> Payload.of("com.will", List.of(emptyObjects()), Map.of())));
    all.add(
        new Load(
            "described REGISTER",
            (tenant, large) ->
                routed(
                    tenant,
                    i ->
                        new Register(
                            i,
                            RegisterOptions.DEFAULT.withAttributes(
                                Map.of(Descriptions.OPTION, large.structure(i))),
                            Uri.of("com.n" + i)))));
    return all;
  }

  /** Returns a valid message of a type; null if all of its fields have a fixed size. */
  private static Message ordinary(MessageType type, int number) {
    Uri uri = Uri.of("com.n" + number);
    return switch (type) {
      case HELLO -> hello("trust", Tenant.READER);
      case AUTHENTICATE -> new Authenticate("secret", Map.of());
      case ABORT -> new Abort(Map.of(), uri, Payload.EMPTY);
      case GOODBYE -> new Goodbye(Map.of(), uri);
      case PUBLISH ->
          new Publish(
              number,
              PublishOptions.DEFAULT.withRetain(true).withAcknowledge(true),
              uri,
              Payload.of(1));
      case SUBSCRIBE -> new Subscribe(number, SubscribeOptions.DEFAULT, uri);
      case REGISTER -> new Register(number, RegisterOptions.DEFAULT, uri);
      case CALL -> new Call(number, CallOptions.DEFAULT, uri, Payload.of(1));
      case YIELD -> new Yield(number, YieldOptions.DEFAULT, Payload.of(1));
      case ERROR ->
          new Error(MessageType.INVOCATION, number, ErrorDetails.DEFAULT, uri, Payload.of(1));
      case UNSUBSCRIBE, UNREGISTER, CANCEL, RECEIVED -> null;
      default -> throw new AssertionError("there is no example of " + type);
    };
  }

  @FunctionalInterface
  private interface Situation {
    Load.Repetition open(Tenant tenant, IntFunction<Message> messages) throws IOException;
  }

  private static List<Load> ofFields(
      String name, IntFunction<Message> ordinary, Situation situation) {
    Message example = ordinary.apply(1);
    List<Load> loads = new ArrayList<>();
    for (List<RecordComponent> path : LargeFields.paths(example.getClass()).toList()) {
      loads.add(
          new Load(
              name + " " + example.type() + " " + LargeFields.nameOf(path),
              (tenant, large) ->
                  situation.open(tenant, i -> (Message) large.grow(ordinary.apply(i), path, i))));
    }
    return loads;
  }

  private static Load.Repetition ownConnection(Tenant tenant, IntFunction<Message> messages) {
    return i -> accepted(connect(tenant, messages.apply(i)));
  }

  private static Load.Repetition routed(Tenant tenant, IntFunction<Message> messages)
      throws IOException {
    serve(tenant, PROCEDURES, null);
    return requests(tenant, Tenant.READER, messages);
  }

  /** The authorizer allows each request, and the node caches that decision. */
  private static Load.Repetition authorized(Tenant tenant, IntFunction<Message> messages)
      throws IOException {
    serve(tenant, PROCEDURES, null);
    authorizeBy(tenant, i -> result(i, Map.of("allow", true, "cache", true)));
    return requests(tenant, GUEST, messages);
  }

  /** Sends requests to all nodes in turn. Calls stay open. */
  private static Load.Repetition requests(Tenant tenant, String user, IntFunction<Message> messages)
      throws IOException {
    List<RawSocket> sockets = new ArrayList<>();
    for (NodeProcess node : tenant.nodes()) {
      sockets.add(join(tenant, node, user));
    }
    return i -> {
      RawSocket socket = sockets.get((i - 1) % sockets.size());
      Message request = messages.apply(i);
      socket.write(request);
      if (request instanceof Call) {
        Load.requireWaiting(tenant, socket.wire(), i);
      } else {
        accepted(socket);
      }
    };
  }

  private static Load.Repetition fromCallee(Tenant tenant, IntFunction<Message> responses)
      throws IOException {
    RawSocket callee = register(tenant, PROCEDURES);
    return responses(join(tenant, Tenant.READER), MessageType.CALL, callee, responses);
  }

  private static Load.Repetition fromAuthorizer(Tenant tenant, IntFunction<Message> responses)
      throws IOException {
    RawSocket authorizer = register(tenant, AUTHORIZER);
    addAuthorizer(tenant);
    return responses(join(tenant, GUEST), MessageType.SUBSCRIBE, authorizer, responses);
  }

  /** A callee whose response is refused gets ABORT instead of the next invocation. */
  private static Load.Repetition responses(
      RawSocket client, MessageType request, RawSocket callee, IntFunction<Message> responses) {
    return i -> {
      client.write(ordinary(request, i));
      accepted(callee);
      callee.write(responses.apply(i));
      client.receive();
    };
  }

  private static Load.Repetition duringLogin(Tenant tenant, IntFunction<Message> messages)
      throws IOException {
    authenticateBy(tenant, "ticket", null);
    return i -> {
      RawSocket socket = connect(tenant, hello("ticket", "guest" + i));
      socket.receive();
      if (!(messages.apply(i) instanceof Authenticate)) {
        socket.write(ordinary(MessageType.AUTHENTICATE, i));
      }
      socket.write(messages.apply(i));
      Load.requireWaiting(tenant, socket.wire(), i);
    };
  }

  private static Load.Repetition duringAuthorization(Tenant tenant, IntFunction<Message> messages)
      throws IOException {
    authorizeBy(tenant, null);
    return i -> {
      RawSocket socket = join(tenant, GUEST);
      socket.write(ordinary(MessageType.PUBLISH, 1));
      socket.write(messages.apply(2));
      Load.requireWaiting(tenant, socket.wire(), i);
    };
  }

  /** The client disconnects while the authenticator has its login. */
  private static Load.Repetition abandonedLogin(Tenant tenant, IntFunction<Message> hellos)
      throws IOException {
    authenticateBy(tenant, "ticket", null);
    RawSocket authenticator = register(tenant, AUTHENTICATOR);
    return i -> {
      RawSocket socket = connect(tenant, hellos.apply(i));
      accepted(socket);
      socket.write(ordinary(MessageType.AUTHENTICATE, i));
      leaveOnceAsked(tenant, socket, authenticator);
    };
  }

  /** The client disconnects while the authorizer has its request. */
  private static Load.Repetition abandonedRequest(Tenant tenant, IntFunction<Message> messages)
      throws IOException {
    RawSocket authorizer = register(tenant, AUTHORIZER);
    addAuthorizer(tenant);
    return _ -> {
      RawSocket socket = join(tenant, GUEST);
      socket.write(messages.apply(1));
      leaveOnceAsked(tenant, socket, authorizer);
    };
  }

  private static void leaveOnceAsked(Tenant tenant, RawSocket client, RawSocket callee)
      throws IOException {
    CompletableFuture<Object> refusal = new CompletableFuture<>();
    client
        .wire()
        .repeat(
            () -> refusal.complete(client.receive()),
            () -> refusal.complete("a closed connection"));
    tenant.await().until(() -> refusal.isDone() || callee.wire().in().available() > 0);
    Load.require(!refusal.isDone(), refusal.getNow(null));
    accepted(callee);
    client.wire().close();
  }

  /** The procedure is granted, and asks the authorizer about the topic in its arguments. */
  private static Load.Repetition waitingBuiltIn(Tenant tenant, LargeFields large)
      throws IOException {
    authorizeBy(tenant, null);
    Uri procedure = Uri.of("wamp.session.add_testament");
    tenant.call("grant.create", Tenant.REALM, Tenant.grant(GUEST, procedure.text(), "call"));
    return requests(
        tenant,
        GUEST,
        i ->
            new Call(
                i,
                CallOptions.DEFAULT,
                procedure,
                Payload.of("com.will", List.of(large.structure(i)), Map.of())));
  }

  /** A ticket's login completes, and a WAMP-CRA login stays at its challenge. */
  private static Load authenticatorResult(String method, String key, boolean leaves) {
    boolean completes = method.equals("ticket");
    return new Load(
        "authenticator " + method + " " + key + (leaves ? " after leaving" : ""),
        (tenant, large) -> {
          authenticateBy(
              tenant,
              method,
              i -> {
                Object value =
                    switch (key) {
                      case "extra" -> large.structure(i);
                      case "roles" -> List.of(Tenant.STAFF, i + large.text());
                      default -> i + large.text();
                    };
                Map<String, Object> result =
                    new LinkedHashMap<>(Map.of("role", Tenant.STAFF, key, value));
                result.put("secret", completes ? null : "secret");
                return result;
              });
          return i -> {
            RawSocket socket = connect(tenant, hello(method, "guest" + i));
            accepted(socket);
            if (completes) {
              socket.write(ordinary(MessageType.AUTHENTICATE, i));
              accepted(socket);
              socket.write(ordinary(MessageType.SUBSCRIBE, 1));
              socket.receive();
              if (leaves) {
                socket.wire().close();
              }
            }
          };
        });
  }

  /** Returns a value within the limits of testaments and session details. */
  private static Map<String, ?> emptyObjects() {
    return Map.of("a", Collections.nCopies(2_000, Map.of()));
  }

  private static Load builtIn(String procedure, Function<Object, Payload> ofSession) {
    return new Load(
        "built-in " + procedure,
        (tenant, _) -> {
          tenant.call("grant.create", Tenant.REALM, Tenant.grant(Tenant.READER, procedure, "call"));
          return i -> {
            RawSocket socket = connect(tenant, hello("trust", Tenant.READER));
            Payload arguments = ofSession.apply(socket.receive().get(1));
            socket.write(new Call(1, CallOptions.DEFAULT, Uri.of(procedure), arguments));
            accepted(socket);
          };
        });
  }

  /** Gives the realm a dynamic authenticator, which never answers if the results are null. */
  static void authenticateBy(Tenant tenant, String method, IntFunction<Object> results)
      throws IOException {
    serve(tenant, AUTHENTICATOR, results == null ? null : i -> result(i, results.apply(i)));
    tenant.grantRegistering(AUTHENTICATOR);
    tenant.call(
        "realm.update",
        Tenant.REALM,
        Map.of(
            "authmethods", List.of("trust", "wampcra", "ticket", "password"),
            "sources",
                List.of(Map.of("usernames", "all", "authmethod", method, "cidr", "127.0.0.0/8")),
            "dynamic_authenticator",
                Map.of(
                    "procedure",
                    AUTHENTICATOR,
                    "authmethods",
                    List.of(method),
                    "timeout",
                    60_000)));
  }

  /** Gives the realm a dynamic authorizer, which never answers if the responses are null. */
  static void authorizeBy(Tenant tenant, IntFunction<Message> responses) throws IOException {
    serve(tenant, AUTHORIZER, responses);
    addAuthorizer(tenant);
  }

  private static void addAuthorizer(Tenant tenant) {
    tenant.grantRegistering(AUTHORIZER);
    tenant.call(
        "realm.update",
        Tenant.REALM,
        Map.of("dynamic_authorizer", Map.of("procedure", AUTHORIZER, "timeout", 60_000)));
    tenant.call("user.add", Tenant.REALM, Map.of("username", GUEST));
  }

  private static Message result(int request, Object value) {
    return new Yield(request, YieldOptions.DEFAULT, Payload.of(value));
  }

  private static void serve(Tenant tenant, String uri, IntFunction<Message> responses)
      throws IOException {
    RawSocket callee = register(tenant, uri);
    callee
        .wire()
        .repeat(
            () -> {
              if (callee.receive().get(1) instanceof Long request && responses != null) {
                callee.write(responses.apply(request.intValue()));
              }
            },
            () -> {});
  }

  private static RawSocket register(Tenant tenant, String uri) throws IOException {
    RawSocket callee = join(tenant, Tenant.SERVICE);
    callee.send(
        RawSocket.REGISTER,
        1L,
        Map.of("match", uri.endsWith(".") ? "prefix" : "exact", "invoke", "last"),
        uri);
    accepted(callee);
    return callee;
  }

  private static void accepted(RawSocket socket) throws IOException {
    List<?> response = socket.receive();
    Load.require(
        !Set.<Object>of(RawSocket.ERROR, RawSocket.ABORT, RawSocket.GOODBYE)
            .contains(response.getFirst()),
        response);
  }

  private static RawSocket join(Tenant tenant, String user) {
    return join(tenant, tenant.node(), user);
  }

  /** Retries, because a node may not know the user yet, or may be briefly short of memory. */
  private static RawSocket join(Tenant tenant, NodeProcess node, String user) {
    return tenant
        .await()
        .ignoreExceptions()
        .until(
            () -> {
              RawSocket socket = connect(tenant, node, hello("trust", user));
              accepted(socket);
              return socket;
            },
            _ -> true);
  }

  private static RawSocket connect(Tenant tenant, Message first) throws IOException {
    return connect(tenant, tenant.node(), first);
  }

  private static RawSocket connect(Tenant tenant, NodeProcess node, Message first)
      throws IOException {
    RawSocket socket = RawSocket.connect(node.address("raw-tcp"), SerializerFormat.CBOR);
    tenant.onEnd(socket.wire()::close);
    socket.write(first);
    return socket;
  }

  private static Hello hello(String method, String user) {
    PeerRoles.Builder roles = new PeerRoles.Builder();
    for (Role role : List.of(Role.CALLER, Role.CALLEE, Role.PUBLISHER, Role.SUBSCRIBER)) {
      roles.add(role, Feature.PAYLOAD_PASSTHRU_MODE);
    }
    return new Hello(
        Uri.of(Tenant.REALM),
        HelloDetails.anonymous(roles.build()).withAuthMethods(List.of(method)).withAuthid(user));
  }
}
