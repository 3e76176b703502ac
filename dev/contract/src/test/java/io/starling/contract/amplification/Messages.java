package io.starling.contract.amplification;

import static io.starling.contract.amplification.Shape.Dimension.COUNT;
import static io.starling.contract.amplification.Shape.Dimension.REPETITION;

import io.starling.contract.amplification.EntryPoint.Attempt;
import io.starling.contract.driver.Driver;
import io.starling.contract.driver.Driver.Sender;
import io.starling.contract.driver.Driver.Trait;
import io.starling.contract.driver.Inbox;
import io.starling.contract.node.Tenant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The entry points that every driver has. */
final class Messages {

  private final Driver driver;
  private final Tenant tenant;
  private final Sender sender;
  private final List<Inbox> inboxes = new ArrayList<>();
  private int subscriptions;
  private int sent;

  private Messages(Driver driver, Tenant tenant) throws IOException {
    this.driver = driver;
    this.tenant = tenant;
    this.sender = driver.senderToOwnReceivers(tenant);
  }

  static List<EntryPoint> of(Driver driver) {
    String name = driver.name();
    List<EntryPoint> all = new ArrayList<>();
    all.add(new EntryPoint(name + " value", it -> new Messages(driver, it)::value));
    all.add(
        new EntryPoint(name + " fan-out", Set.of(COUNT), it -> new Messages(driver, it)::fanOut));
    if (Trait.MULTIPLEXING.appliesTo(driver)) {
      all.add(
          new EntryPoint(
              name + " overlap", Set.of(REPETITION), it -> new Messages(driver, it)::overlap));
    }
    return all;
  }

  private Attempt value(Shape shape) throws IOException {
    if (inboxes.isEmpty()) {
      add(1);
    }
    return () -> {
      boolean isAccepted = sender.send(shape.value());
      return sendAndAwait() && isAccepted;
    };
  }

  private Attempt fanOut(Shape shape) throws IOException {
    while (subscriptions < shape.of(COUNT, 3)) {
      add(1);
    }
    sendAndAwait(); // New receivers open their connections.
    return this::sendAndAwait;
  }

  private Attempt overlap(Shape shape) throws IOException {
    if (subscriptions < shape.of(REPETITION, 8)) {
      add(shape.of(REPETITION, 8) - subscriptions);
    }
    sendAndAwait();
    return this::sendAndAwait;
  }

  private void add(int count) throws IOException {
    Inbox inbox = new Inbox("receiver" + inboxes.size(), Tenant.READER, count);
    driver.add(tenant, inbox);
    inboxes.add(inbox);
    subscriptions += count;
  }

  private boolean sendAndAwait() throws IOException {
    int number = sent++;
    boolean isAccepted = sender.send(Inbox.message(number, 1000));
    tenant.await().until(() -> inboxes.stream().allMatch(it -> it.numbers().contains(number)));
    return isAccepted;
  }
}
