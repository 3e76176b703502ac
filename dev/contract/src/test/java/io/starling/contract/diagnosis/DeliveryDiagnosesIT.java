package io.starling.contract.diagnosis;

import static io.starling.contract.node.Tenant.COLLEAGUE;
import static io.starling.contract.node.Tenant.READER;
import static io.starling.contract.node.Tenant.REALM;
import static io.starling.contract.node.Tenant.SERVICE;
import static io.starling.contract.node.Tenant.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.contract.Exceptions;
import io.starling.contract.driver.Driver;
import io.starling.contract.driver.Driver.Receiver;
import io.starling.contract.driver.Driver.Trait;
import io.starling.contract.driver.Inbox;
import io.starling.contract.driver.LiveMapDriver;
import io.starling.contract.driver.WithDrivers;
import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Receivers;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The trace and {@code why} report a delivered and an excluded message on every way of delivery.
 */
@Timeout(600)
@FullTier
class DeliveryDiagnosesIT extends WithDrivers {

  private static final String ONLY = System.getProperty("only", ".*");

  private static final Receivers FOR_COLLEAGUE =
      new Receivers(null, null, null, null, Set.of(COLLEAGUE), null);

  /** A driver without receiver lists carries calls, except for this one. */
  private static final String GROUPS = "mqtt_groups";

  Stream<Named<Driver>> ways() {
    return Stream.concat(drivers.all().stream(), Stream.of(new LiveMapDriver()))
        .filter(driver -> !Exceptions.in("drivers outside the trace").contains(driver.name()))
        .filter(driver -> driver.name().matches(ONLY))
        .map(driver -> named(driver.name(), driver));
  }

  @ParameterizedTest(name = "{0}", autoCloseArguments = false)
  @MethodSource("ways")
  void aDeliveredAndAnExcludedMessageAreExplained(Driver driver) throws Exception {
    testbed.run(
        tenant -> {
          Way way = new Way(driver, tenant);
          if (Trait.RECEIVER_LISTS.appliesTo(driver) || driver.name().equals(GROUPS)) {
            way.checkEvents();
          } else {
            way.checkCalls();
          }
        });
  }

  /** One receiver, and a trace of its realm. */
  private static final class Way {

    private final Driver driver;
    private final Tenant tenant;
    private final Inbox inbox = new Inbox("receiver", READER, 1);
    private final Receiver receiver;
    private final boolean isRetained;
    private final List<Map<?, ?>> lines = new CopyOnWriteArrayList<>();
    private final List<Map<?, ?>> linesOfStranger = new CopyOnWriteArrayList<>();
    private int sent;

    Way(Driver driver, Tenant tenant) throws IOException {
      this.driver = driver;
      this.tenant = tenant;
      this.receiver = driver.add(tenant, inbox);
      this.isRetained = driver instanceof LiveMapDriver;
      publish(Receivers.ALL);
      tenant.await().until(() -> inbox.numbers().contains(0));
      startTrace(Map.of("user", "stranger"), linesOfStranger);
      startTrace(Map.of("payload", true), lines);
    }

    private void startTrace(Map<String, ?> keywords, List<Map<?, ?>> seen) {
      CompletableFuture<?> started = new CompletableFuture<>();
      WampClient administrator = tenant.administrator();
      CompletableFuture<?> trace =
          administrator.call(
              CallRequest.to("starling.trace")
                  .withArgs(REALM)
                  .withKwargs(keywords)
                  .withProgress(
                      part -> {
                        part.args().forEach(line -> seen.add((Map<?, ?>) line));
                        started.complete(null);
                      }));
      tenant.beforeDeletion(() -> trace.cancel(true));
      Testbed.get(CompletableFuture.anyOf(started, trace));
    }

    void checkEvents() throws IOException {
      awaitDelivery(publish(Receivers.ALL));
      awaitLine(line -> isEvent(line) && String.valueOf(line.get("from")).contains(SERVICE));
      publish(FOR_COLLEAGUE);
      Map<?, ?> excluded =
          awaitLine(line -> isEvent(line) && "not_listed".equals(line.get("cause")));
      assertThat(excluded.get("from")).asString().contains(SERVICE);
      if (isRetained || driver.name().startsWith("durable")) {
        assertThat(excluded.get("args")).as("a stored event for another user").isNull();
      }
      if (Trait.USER.appliesTo(driver)) {
        assertThat(whyEvent(Map.of())).containsEntry("arrives", true);
        assertThat(whyEvent(Map.of("eligible_authid", List.of(COLLEAGUE))))
            .containsEntry("cause", "not_listed");
      }
      if (Trait.BACKLOG.appliesTo(driver)) {
        receiver.disconnect();
        tenant.node().awaitQuiet();
        String waiting = publish(Receivers.ALL);
        receiver.reconnect();
        awaitDelivery(waiting);
      }
      assertThat(linesOfStranger).as("the trace of another user").noneMatch(Way::isEvent);
    }

    void checkCalls() {
      publish(Receivers.ALL);
      Object procedure =
          awaitLine(
                  line ->
                      "RESULT".equals(line.get("type"))
                          && !String.valueOf(line.get("uri")).matches("(starling|wamp)\\..*"))
              .get("uri");
      assertThat(whyCall(procedure)).containsEntry("arrives", true);

      tenant.call("grant.revoke", REALM, Tenant.grant(READER, "", "call"));
      publish(Receivers.ALL);
      if (!Exceptions.in("drivers that hide forbidden procedures").contains(driver.name())) {
        awaitLine(
            line ->
                procedure.equals(line.get("uri")) && "not_authorized".equals(line.get("cause")));
      }
      assertThat(whyCall(procedure)).containsEntry("cause", "not_authorized");
    }

    private String publish(Receivers lists) {
      String message = Inbox.message(sent++, 0);
      if (isRetained) {
        PublishRequest event = PublishRequest.to(TOPIC).withArgs(message).withReceivers(lists);
        Testbed.get(tenant.service().publish(event.withRetain().withAcknowledge()));
      } else {
        tenant.publish(TOPIC, message, lists);
      }
      return message;
    }

    private static boolean isEvent(Map<?, ?> line) {
      return "EVENT".equals(line.get("type"));
    }

    /** An MQTT queue is only a stop on the way to a client. */
    private void awaitDelivery(String message) {
      String outcomes = driver.feature().equals("mqtt") ? "delivered" : "delivered|queued";
      awaitLine(
          line ->
              isEvent(line)
                  && List.of(message).equals(line.get("args"))
                  && String.valueOf(line.get("outcome")).matches(outcomes));
    }

    private Map<?, ?> awaitLine(Predicate<Map<?, ?>> wanted) {
      tenant.await().untilAsserted(() -> assertThat(lines).anyMatch(wanted));
      return lines.stream().filter(wanted).findFirst().orElseThrow();
    }

    private Map<Object, Object> whyEvent(Map<String, ?> lists) {
      Map<String, Object> options = new HashMap<>(lists);
      options.put("retain", isRetained);
      return verdict(
          CallRequest.to("starling.why.event")
              .withArgs(REALM, TOPIC, SERVICE, driver.subscriber(inbox))
              .withKwargs(Map.of("options", options)));
    }

    private Map<Object, Object> whyCall(Object procedure) {
      return verdict(CallRequest.to("starling.why.call").withArgs(REALM, procedure, READER));
    }

    private Map<Object, Object> verdict(CallRequest question) {
      Object verdict = Testbed.get(tenant.administrator().call(question)).args().getFirst();
      return new HashMap<>((Map<?, ?>) verdict);
    }
  }
}
