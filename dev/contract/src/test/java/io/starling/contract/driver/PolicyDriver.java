package io.starling.contract.driver;

import static io.starling.contract.wire.RawSocket.INVOCATION;
import static io.starling.contract.wire.RawSocket.REGISTER;
import static io.starling.contract.wire.RawSocket.REGISTERED;
import static io.starling.contract.wire.RawSocket.YIELD;

import io.starling.client.WampClient;
import io.starling.contract.node.Tenant;
import io.starling.contract.wire.RawSocket;
import io.starling.contract.wire.Wire;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Callees whose calls wait under a call policy. The inbox's user calls each of them with every
 * message, whether it is online or not.
 */
final class PolicyDriver implements Driver {

  private static final String POLICY =
      """
      name: %1$s
      uri: queued.%1$s
      wait: %2$ds
      idempotent: true
      retries: {attempts: 10, min_per_second: 1000}
      """;

  @Override
  public String name() {
    return "policies";
  }

  @Override
  public String feature() {
    return "policies";
  }

  @Override
  public String valueFormat() {
    return "WAMP";
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) throws IOException {
    Callee callee = new Callee(tenant, inbox);
    callee.edit();
    callee.online();
    tenant.once(POLICY, () -> callees(tenant)).add(callee);
    return callee;
  }

  private static List<Callee> callees(Tenant tenant) {
    List<Callee> callees = new CopyOnWriteArrayList<>();
    tenant.onMessage(value -> callees.forEach(callee -> callee.call(value)));
    return callees;
  }

  /** Registers a procedure that puts its argument into the inbox. */
  static Wire serve(Tenant tenant, Inbox inbox, String procedure) throws IOException {
    RawSocket socket = WampDriver.join(tenant, Tenant.SERVICE, SerializerFormat.MSGPACK);
    CompletableFuture<?> registered = new CompletableFuture<>();
    inbox.readFrom(
        socket.wire(),
        () -> {
          List<?> message = socket.receive();
          if (message.getFirst().equals(INVOCATION)) {
            inbox.accept(0, ((List<?>) message.get(4)).getFirst());
            socket.send(YIELD, message.get(1), Map.of());
          } else if (message.getFirst().equals(REGISTERED)) {
            registered.complete(null);
          }
        });
    // The node may not have noticed the end of the previous session yet.
    socket.send(REGISTER, 1L, Map.of("invoke", "last"), procedure);
    inbox.awaitConfirmation(registered);
    return socket.wire();
  }

  private static final class Callee extends Client {

    private final String procedure;
    private final WampClient caller;
    private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();
    private int waitSeconds = 600;

    Callee(Tenant tenant, Inbox inbox) {
      super(tenant, inbox);
      this.procedure = "queued." + inbox.name();
      this.caller = tenant.sessionOf(inbox.user());
    }

    void call(Object value) {
      CompletableFuture<?> call = caller.call(procedure, new Object[] {value});
      open.add(call);
      CompletableFuture<?> _ =
          call.whenComplete(
              (_, failure) -> {
                inbox.miss(failure == null ? 0 : 1);
                open.remove(call);
              });
    }

    @Override
    Wire connect() throws IOException {
      Wire wire = serve(tenant, inbox, procedure);
      // Otherwise one call could be lost in every round, and use up its attempts.
      inbox.awaitConfirmation(
          CompletableFuture.allOf(open.toArray(CompletableFuture[]::new)).exceptionally(_ -> null));
      return wire;
    }

    @Override
    public long waiting() {
      return tenant.sum("waiting", "policy.status", Tenant.REALM);
    }

    @Override
    public void edit() {
      tenant.call("policy.load", Tenant.REALM, POLICY.formatted(inbox.name(), ++waitSeconds));
    }
  }
}
