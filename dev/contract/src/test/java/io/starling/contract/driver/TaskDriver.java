package io.starling.contract.driver;

import io.starling.client.WampClient;
import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.Wire;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Workers of durable procedures. Every message starts a task for each of them, in its user's name.
 */
final class TaskDriver implements Driver {

  private static final String POLICY =
      """
      name: task-%1$s
      uri: task.%1$s
      durable: true
      tasks: {attempts: %2$d, concurrency: 1}
      """;

  @Override
  public String name() {
    return "tasks";
  }

  @Override
  public String feature() {
    return "tasks";
  }

  @Override
  public String valueFormat() {
    return "WAMP";
  }

  @Override
  public String configuration() {
    return "tasks: {payload-size: 4MiB, realm-size: 2GiB}\n";
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) throws IOException {
    Worker worker = new Worker(tenant, inbox);
    worker.edit();
    worker.online();
    if (inbox.topic(0).equals(Tenant.TOPIC)) {
      tenant.once(POLICY, () -> workers(tenant)).add(worker);
    } else {
      tenant.onPublish(worker::start); // A backlog must be complete before the node restarts.
    }
    return worker;
  }

  private static List<Worker> workers(Tenant tenant) {
    List<Worker> workers = new CopyOnWriteArrayList<>();
    tenant.onMessage(value -> workers.forEach(worker -> worker.start(Tenant.TOPIC, value)));
    return workers;
  }

  private static final class Worker extends Client {

    private final String procedure;
    private final WampClient caller;
    private int attempts = 100;

    Worker(Tenant tenant, Inbox inbox) {
      super(tenant, inbox);
      this.caller = tenant.join(inbox.user());
      this.procedure = "task." + inbox.name();
    }

    void start(String topic, Object value) {
      if (topic.equals(inbox.topic(0))) {
        inbox.miss(
            Testbed.get(
                caller
                    .call("starling.task.start", procedure, Collections.singletonList(value))
                    .handle((_, refusal) -> refusal == null ? 0 : 1)));
      }
    }

    @Override
    public void delete() {
      tenant.await().until(() -> waiting() > 0);
      caller.close();
    }

    @Override
    Wire connect() throws IOException {
      return PolicyDriver.serve(tenant, inbox, procedure);
    }

    @Override
    public long waiting() {
      return tenant.sum("waiting", "realm.task.status", Tenant.REALM);
    }

    @Override
    public void edit() {
      tenant.call("policy.load", Tenant.REALM, POLICY.formatted(inbox.name(), ++attempts));
    }
  }
}
