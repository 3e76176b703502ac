package io.starling.contract.partner;

import io.starling.kafka.TestBroker;
import io.starling.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/** A real broker with logins and ACLs, which creates no topics by itself. */
final class KafkaServer implements AutoCloseable {

  private static final String PROPERTIES =
      """
      auto.create.topics.enable=false
      num.network.threads=1
      sasl.enabled.mechanisms=SCRAM-SHA-512
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      allow.everyone.if.no.acl.found=true
      super.users=User:ANONYMOUS
      """;

  private final TestBroker broker;
  private Admin admin;

  KafkaServer(Path directory) {
    broker = new TestBroker(directory, Map.of(), PROPERTIES);
  }

  /** Each cell has its own listener, because clients connect to the address that it advertises. */
  Route route(Cell cell) throws IOException {
    int port = FreePorts.next();
    Route route = new Route(cell, port);
    broker.addScramListener(cell.name().toUpperCase(Locale.ROOT), port, route.address());
    return route;
  }

  /** Starts the broker at the first call, which must follow all calls of {@link #route}. */
  synchronized Admin admin() {
    if (admin == null) {
      admin = Admin.create(Map.of("bootstrap.servers", broker.start().address()));
    }
    return admin;
  }

  TestBroker broker() {
    return broker;
  }

  @Override
  public synchronized void close() {
    if (admin != null) {
      admin.close();
    }
    broker.close();
  }
}
