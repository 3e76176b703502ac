package io.starling.contract.driver;

import static io.starling.contract.wire.RawSocket.ABORT;
import static io.starling.contract.wire.RawSocket.EVENT;
import static io.starling.contract.wire.RawSocket.GOODBYE;
import static io.starling.contract.wire.RawSocket.PUBLISH;
import static io.starling.contract.wire.RawSocket.PUBLISHED;
import static io.starling.contract.wire.RawSocket.SUBSCRIBE;
import static io.starling.contract.wire.RawSocket.SUBSCRIBED;
import static io.starling.contract.wire.RawSocket.WELCOME;

import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.Partner;
import io.starling.contract.wire.RawSocket;
import io.starling.contract.wire.Wire;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Bridges that forward durable events to other routers. */
final class BridgeDriver implements Driver {

  private static final long CHALLENGE = 4;

  private static final String OUT =
      """
      name: %s
      urls: [rs://%s]
      message_size: %d
      realms: [{uri: shop, run_as: %s, topics: [{uri: %s, durable: true}]}]
      """;

  private static final String IN =
      """
      name: source
      urls: [rs://%s]
      realms: [{uri: shop, topics: [{uri: %s, direction: in}]}]
      """;

  private static final String WITH_SECRETS =
      """
      name: %s
      urls: [rs://%s]
      realms: [{uri: shop, authid: site, ticket: %s, topics: [{uri: com.news}]}]
      """;

  @Override
  public String name() {
    return "bridge";
  }

  @Override
  public String feature() {
    return "bridges";
  }

  @Override
  public String valueFormat() {
    return "WAMP";
  }

  private static Partner router(Tenant tenant, Partner.Conversation conversation) {
    Partner router = new Partner(conversation);
    tenant.onEnd(router::close);
    return router;
  }

  private static RawSocket welcome(Wire wire) throws IOException {
    RawSocket socket = RawSocket.accept(wire);
    socket.receive();
    socket.send(WELCOME, 1L, Map.of("roles", Map.of("broker", Map.of(), "dealer", Map.of())));
    return socket;
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) {
    tenant.keepHistory();
    String address = router(tenant, wire -> receive(welcome(wire), inbox)).address();
    return new Job(
        tenant,
        "bridge",
        inbox.name(),
        version ->
            OUT.formatted(
                inbox.name(), address, 8_000_000 + version, inbox.user(), inbox.topic(0)));
  }

  private static void receive(RawSocket socket, Inbox inbox) throws IOException {
    while (true) {
      socket.wire().awaitData();
      inbox.awaitReading();
      List<?> message = socket.receive();
      if (message.getFirst().equals(PUBLISH)) {
        inbox.accept(0, ((List<?>) message.get(4)).getFirst());
        socket.send(PUBLISHED, message.get(1), message.get(1));
      } else if (message.getFirst().equals(GOODBYE)) {
        return;
      }
    }
  }

  @Override
  public Sender sender(Tenant tenant) {
    CompletableFuture<RawSocket> subscribed = new CompletableFuture<>();
    Partner.Conversation conversation =
        wire -> {
          RawSocket socket = welcome(wire);
          for (List<?> message; (message = socket.receive()).getFirst().equals(SUBSCRIBE); ) {
            socket.send(SUBSCRIBED, message.get(1), 1L);
            subscribed.complete(socket);
          }
        };
    String document = IN.formatted(router(tenant, conversation).address(), Tenant.TOPIC);
    new Job(tenant, "bridge", "source", _ -> document);
    RawSocket socket = Testbed.get(subscribed);
    AtomicLong publications = new AtomicLong();
    return value -> {
      socket.send(EVENT, 1L, publications.incrementAndGet(), Map.of(), Arrays.asList(value));
      return true;
    };
  }

  @Override
  public List<Object> leakSecrets(Tenant tenant) {
    Partner.Conversation echo =
        wire -> {
          RawSocket socket = RawSocket.accept(wire);
          socket.receive();
          socket.send(CHALLENGE, "ticket", Map.of());
          String quoted = Echo.quote("wrong ticket " + socket.receive().get(1));
          socket.send(ABORT, Map.of("message", quoted), "com.error.echoed");
        };
    String address = router(tenant, echo).address();
    Map.of("written", Testbed.SECRET_CORE, "named", "{secret: planted}")
        .forEach(
            (name, ticket) -> {
              Job job =
                  new Job(
                      tenant, "bridge", name, _ -> WITH_SECRETS.formatted(name, address, ticket));
              tenant.await().until(() -> job.status().toString().contains("com.error.echoed"));
            });
    return List.of();
  }
}
