package io.starling.contract.driver;

import io.starling.client.CallRequest;
import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** WAMP subscribers that resume from their position in a durable history. */
final class DurableEventsDriver extends WampDriver {

  DurableEventsDriver() {
    super(SerializerFormat.MSGPACK);
  }

  @Override
  public String name() {
    return "durable_events";
  }

  @Override
  public String feature() {
    return "events";
  }

  /** Returns the number of stored events after a position. */
  static long eventsAfter(Tenant tenant, Object position) {
    CallRequest read =
        CallRequest.to("starling.history.read")
            .withArgs(Tenant.REALM, Tenant.TOPIC)
            .withKwargs(Map.of("after", position));
    Map<?, ?> page = (Map<?, ?>) Testbed.get(tenant.administrator().call(read)).args().getFirst();
    return ((List<?>) page.get("events")).size();
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) throws IOException {
    tenant.keepHistory();
    Object start = Instant.now().toString();
    Map<Integer, Object> positions = new ConcurrentHashMap<>();
    return new Subscriber(tenant, inbox) {
      @Override
      Map<String, ?> options(int subscription) {
        Object match = super.options(subscription).get("match");
        return Map.of("match", match, "x_after", positions.getOrDefault(subscription, start));
      }

      @Override
      void received(int subscription, Map<?, ?> details) {
        positions.put(subscription, details.get("x_place"));
        inbox.miss(details.get("x_missed") instanceof Long missed ? missed : 0);
      }

      @Override
      public long waiting() {
        return eventsAfter(tenant, positions.getOrDefault(0, start));
      }
    }.online();
  }
}
