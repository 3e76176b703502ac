package io.starling.contract.heap;

import io.starling.contract.node.Tenant;
import io.starling.contract.wire.RawSocket;
import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A session that sends any options, and waits for the response to each request. */
final class User {

  static final long CALL = 48;
  private static final long CANCEL = 49;
  private static final long RESULT = 50;

  private final RawSocket socket;
  private final Set<String> used;
  private Map<?, ?> welcome;
  private Object id;
  private long lastRequest;

  /** Connects. The names of all procedures and options that it sends are added to {@code used}. */
  User(Tenant tenant, Set<String> used) throws IOException {
    this.socket = RawSocket.connect(tenant.node().address("raw-tcp"), SerializerFormat.CBOR);
    this.used = used;
    tenant.onEnd(this::disconnect);
  }

  /** Logs in by trust, or with a ticket if that is not null. */
  User join(String name, Object ticket, Map<String, ?> options) throws IOException {
    Map<String, ?> role =
        Map.of("features", Map.of("progressive_call_results", true, "call_canceling", true));
    Map<String, Object> details = new HashMap<>(options);
    details.put("authid", name);
    details.put("authmethods", List.of(ticket == null ? "trust" : "ticket"));
    details.put(
        "roles",
        Map.of("caller", role, "callee", role, "publisher", Map.of(), "subscriber", Map.of()));
    used.addAll(options.keySet());
    socket.send(RawSocket.HELLO, Tenant.REALM, details);
    if (ticket != null) {
      socket.receive();
      socket.write(new Authenticate((String) ticket, Map.of()));
    }
    List<?> response = socket.receive();
    Load.require(response.getFirst().equals(RawSocket.WELCOME), response);
    id = response.get(1);
    welcome = (Map<?, ?>) response.get(2);
    return this;
  }

  Object id() {
    return id;
  }

  Map<?, ?> welcome() {
    return welcome;
  }

  RawSocket socket() {
    return socket;
  }

  /** Sends a request, and does not wait. */
  void send(long type, Map<String, ?> options, String uri, Object... payload) throws IOException {
    used.add(uri);
    used.addAll(options.keySet());
    socket.send(
        Stream.concat(Stream.of(type, ++lastRequest, options, uri), Stream.of(payload)).toArray());
  }

  /** Returns the id or first result. Throws if this or an earlier request has failed. */
  Object request(long type, Map<String, ?> options, String uri, Object... payload)
      throws IOException {
    send(type, options, uri, payload);
    while (true) {
      List<?> message = socket.receive();
      Object kind = message.getFirst();
      Load.require(
          !List.<Object>of(RawSocket.ERROR, RawSocket.ABORT, RawSocket.GOODBYE).contains(kind),
          List.of(uri, message));
      if (kind.equals(type == CALL ? RESULT : type + 1) && message.get(1).equals(lastRequest)) {
        return message.size() > 3 && message.get(3) instanceof List<?> args && !args.isEmpty()
            ? args.getFirst()
            : message.getLast();
      }
    }
  }

  /** Waits until the node has read all requests. */
  void ping() throws IOException {
    request(CALL, Map.of(), "starling.session.ping");
  }

  /** Cancels the last call, which must still be open. */
  void cancel() throws IOException {
    socket.send(CANCEL, lastRequest, Map.of());
    List<?> response = socket.receive();
    Load.require(response.contains("wamp.error.canceled"), response);
  }

  void disconnect() {
    socket.wire().close();
  }
}
