package io.starling.contract.driver;

import static io.starling.contract.wire.RawSocket.ERROR;
import static io.starling.contract.wire.RawSocket.INVOCATION;
import static io.starling.contract.wire.RawSocket.REGISTER;
import static io.starling.contract.wire.RawSocket.REGISTERED;
import static io.starling.contract.wire.RawSocket.YIELD;

import io.starling.contract.node.Tenant;
import io.starling.contract.wire.RawSocket;
import io.starling.contract.wire.Wire;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Workers of durable consumers. Each subscription is a consumer with its own procedure. */
final class ConsumerDriver implements Driver {

  @Override
  public String name() {
    return "consumers";
  }

  @Override
  public String feature() {
    return "consumers";
  }

  @Override
  public String valueFormat() {
    return "WAMP";
  }

  @Override
  public String subscriber(Inbox inbox) {
    return inbox.name() + "_0";
  }

  /** Returns a consumer that retries quickly, and gives up only if the inbox rejects messages. */
  static Map<String, Object> consumer(
      Inbox inbox, int subscription, String name, String procedure) {
    return new HashMap<>(
        Map.ofEntries(
            Map.entry("name", name),
            Map.entry("topic", inbox.topic(subscription)),
            Map.entry("procedure", procedure),
            Map.entry("run_as", inbox.user()),
            Map.entry("timeout", "10m"),
            Map.entry("backoff", List.of("200ms")),
            Map.entry("attempts", inbox.isRejecting() ? 1 : 1_000_000),
            Map.entry("dead_letter", Tenant.DEAD_LETTERS)));
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) throws IOException {
    tenant.keepHistory();
    List<String> names =
        IntStream.range(0, inbox.subscriptions()).mapToObj(i -> inbox.name() + "_" + i).toList();
    Worker worker = new Worker(tenant, inbox, names);
    worker.online();
    tenant.call(
        "consumer.load",
        Tenant.REALM,
        IntStream.range(0, names.size())
            .mapToObj(i -> consumer(inbox, i, names.get(i), "worker." + names.get(i)))
            .toList());
    return worker;
  }

  private static final class Worker extends Client {
    private final List<String> consumers;
    private int minutes = 10;

    Worker(Tenant tenant, Inbox inbox, List<String> consumers) {
      super(tenant, inbox);
      this.consumers = consumers;
    }

    @Override
    Wire connect() throws IOException {
      RawSocket socket = WampDriver.join(tenant, Tenant.SERVICE, SerializerFormat.MSGPACK);
      Map<Object, Integer> registrations = new HashMap<>();
      inbox.readFrom(
          socket.wire(),
          () -> {
            List<?> message = socket.receive();
            if (message.getFirst().equals(REGISTERED)) {
              registrations.put(message.get(2), ((Long) message.get(1)).intValue() - 1);
            } else if (message.getFirst().equals(INVOCATION)) {
              inbox.accept(registrations.get(message.get(2)), ((List<?>) message.get(4)).get(0));
              if (inbox.isRejecting()) {
                socket.send(ERROR, INVOCATION, message.get(1), Map.of(), "com.error.rejected");
              } else {
                socket.send(YIELD, message.get(1), Map.of());
              }
            }
          });
      for (int i = 0; i < consumers.size(); i++) {
        // The node may not have noticed yet that the previous connection is closed.
        socket.send(REGISTER, i + 1L, Map.of("invoke", "last"), "worker." + consumers.get(i));
      }
      return socket.wire();
    }

    @Override
    public long waiting() {
      return tenant.sum("pending", "consumer.get", Tenant.REALM, consumers.getFirst());
    }

    @Override
    public void edit() {
      Map<String, ?> change = Map.of("name", consumers.getFirst(), "timeout", ++minutes + "m");
      tenant.call("consumer.create", Tenant.REALM, change);
    }

    @Override
    public void delete() {
      consumers.forEach(name -> tenant.force("consumer.delete", Tenant.REALM, name));
    }
  }
}
