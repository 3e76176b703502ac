package io.starling.kafka.link;

import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Tracer;
import java.util.Map;

/** Connections outside a node: without tracing, and with unlimited memory. */
public final class TestConnections {

  private TestConnections() {}

  public static AutoCloseable consumer(Connection connection) {
    return connection.consumer(null, 1 << 20, new PollLimit(1 << 20, _ -> {}));
  }

  public static Connection of(String name, String node, Map<String, String> properties) {
    MemoryBudget unlimited = MemoryAccount.unlimited(MemoryHolder.BRIDGES).budget();
    return new Connection(
        name,
        node,
        properties,
        Tracer.NONE,
        BrokerAccess.in(Map.of()),
        unlimited,
        new ConsumerMemory(unlimited.size(), 4 << 20));
  }
}
