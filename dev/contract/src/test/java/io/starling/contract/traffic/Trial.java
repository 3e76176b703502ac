package io.starling.contract.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contract.driver.Driver;
import io.starling.contract.driver.Driver.Receiver;
import io.starling.contract.driver.Inbox;
import io.starling.contract.node.Tenant;
import io.starling.wamp.message.Receivers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** One run of a rule with one driver: its receivers, and the account of its messages. */
final class Trial {

  final Driver driver;
  final Tenant tenant;
  private final Map<Inbox, Receiver> receivers = new LinkedHashMap<>();
  private final Set<String> topics = new LinkedHashSet<>();
  private int sent;

  Trial(Driver driver, Tenant tenant) {
    this.driver = driver;
    this.tenant = tenant;
  }

  Inbox add(String user) throws IOException {
    return add(new Inbox("receiver" + receivers.size(), user, 1));
  }

  Inbox add(Inbox inbox) throws IOException {
    tenant.onEnd(inbox::startReading);
    receivers.put(inbox, driver.add(tenant, inbox));
    IntStream.range(0, inbox.subscriptions()).mapToObj(inbox::topic).forEach(topics::add);
    return inbox;
  }

  List<Inbox> add(int clients, int subscriptions) throws IOException {
    List<Inbox> inboxes = new ArrayList<>();
    for (int i = 0; i < clients; i++) {
      inboxes.add(add(new Inbox("receiver" + receivers.size(), Tenant.READER, subscriptions)));
    }
    return inboxes;
  }

  Receiver receiver(Inbox inbox) {
    return receivers.get(inbox);
  }

  boolean has(Driver.Trait trait) {
    return trait.appliesTo(driver);
  }

  /** Returns the next numbered message. */
  String message(int size) {
    return Inbox.message(sent++, size);
  }

  /** Publishes the next message on every topic that has a receiver, and returns its number. */
  int publish(int size) {
    String message = message(size);
    topics.forEach(topic -> tenant.publish(topic, message, Receivers.ALL));
    return sent - 1;
  }

  int publishTo(Receivers lists) {
    tenant.publish(Tenant.TOPIC, message(0), lists);
    return sent - 1;
  }

  /** Publishes a message for everybody, and returns its number when it has arrived. */
  int publishAndAwait(Inbox... inboxes) {
    int number = publish(0);
    for (Inbox inbox : inboxes) {
      awaitMessage(inbox, number);
    }
    return number;
  }

  void awaitMessage(Inbox inbox, int number) {
    tenant
        .await()
        .untilAsserted(() -> assertThat(inbox.numbers()).as(inbox.name()).contains(number));
  }

  /** Waits until every subscription has every message. */
  void awaitAll() {
    tenant
        .await()
        .untilAsserted(
            () -> assertThat(sum(Inbox::delivered)).as(this::account).isEqualTo(expected()));
  }

  /**
   * Waits until each message is delivered or reported as lost. The node reports a loss to the
   * operator, to the client, or to both. If it has closed a connection, it cannot know what that
   * client would have got, so it only has to report the closing.
   */
  void awaitAccountedFor() {
    tenant
        .await()
        .untilAsserted(
            () -> {
              long missing = expected() - sum(Inbox::delivered);
              long counted = counted();
              long told = sum(Inbox::missed);
              if (sum(inbox -> inbox.isCutOff() ? 1 : 0) == 0) {
                assertThat(missing).as(this::account).isEqualTo(Math.max(counted, told));
                return;
              }
              assertThat(counted).as(this::account).isPositive();
              assertThat(sum(inbox -> inbox.isCutOff() ? 0 : missing(inbox)))
                  .as(this::account)
                  .isLessThanOrEqualTo(Math.max(counted, told));
            });
  }

  private long missing(Inbox inbox) {
    return (long) sent * inbox.subscriptions() - inbox.delivered();
  }

  /** Returns the node's losses. A refused call is none, because its caller gets the error. */
  private List<Map<?, ?>> losses() {
    return ((List<?>) tenant.call("why.dropped", Tenant.REALM))
        .stream()
            .<Map<?, ?>>map(row -> (Map<?, ?>) row)
            .filter(row -> !List.of("CALL", "ERROR").contains(row.get("type")))
            .toList();
  }

  private long counted() {
    return losses().stream().mapToLong(row -> (Long) row.get("number")).sum();
  }

  private long expected() {
    return sent * sum(Inbox::subscriptions);
  }

  private long sum(ToLongFunction<Inbox> amount) {
    return receivers.keySet().stream().mapToLong(amount).sum();
  }

  private String account() {
    Map<Object, Long> byCause = new HashMap<>();
    losses().forEach(row -> byCause.merge(row.get("cause"), (Long) row.get("number"), Long::sum));
    return "%d due, %d delivered, %d reported to clients, %d clients cut off, counted: %s"
        .formatted(
            expected(),
            sum(Inbox::delivered),
            sum(Inbox::missed),
            sum(inbox -> inbox.isCutOff() ? 1 : 0),
            byCause);
  }
}
