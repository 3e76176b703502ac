package io.starling.contract.driver;

import io.starling.contract.node.Tenant;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** GraphQL subscriptions that resume from their position in a durable history. */
final class DurableGraphQlDriver extends GraphQlDriver {

  @Override
  public String name() {
    return "durable_graphql";
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) throws IOException {
    tenant.keepHistory();
    Object start = Instant.now().toString();
    Map<Integer, Object> positions = new ConcurrentHashMap<>();
    return new Subscriber(tenant, inbox) {
      @Override
      String arguments(int subscription) {
        Object position = positions.getOrDefault(subscription, start);
        return super.arguments(subscription) + ", after: \"%s\"".formatted(position);
      }

      @Override
      void awaitChange(int subscriptions) { // The position covers the gap.
        tenant.once(OPEN, AtomicLong::new).addAndGet(subscriptions);
      }

      @Override
      void received(int subscription, Map<?, ?> extensions) {
        positions.put(subscription, extensions.get("position"));
        inbox.miss(extensions.get("missed") instanceof Long missed ? missed : 0);
      }

      @Override
      public long waiting() {
        return DurableEventsDriver.eventsAfter(tenant, positions.getOrDefault(0, start));
      }
    }.online();
  }
}
