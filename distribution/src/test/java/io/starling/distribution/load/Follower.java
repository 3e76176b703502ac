package io.starling.distribution.load;

import io.starling.client.Event;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.distribution.load.Ledger.Account;
import io.starling.simulator.Simulation;
import java.util.Map;

/** Follows a durable topic, and resumes after the position of the last event that it has seen. */
final class Follower extends Application {

  private final String topic;
  private final Account account;
  private String position = "earliest";
  private long missed;

  Follower(Cluster cluster, String topic, Account account) {
    super(cluster);
    this.topic = topic;
    this.account = account;
  }

  @Override
  void joined(WampClient client) {
    Simulation.current().log("the follower subscribes after " + position);
    client.subscribe(SubscribeRequest.to(topic).withAfter(position), this::received).join();
  }

  private void received(Event event) {
    Map<String, Object> details = event.details().attributes();
    if (!account.isOpen()) {
      account.open(); // Without a position, a follower cannot be told what it has missed.
    }
    account.received(((Number) event.value()).intValue());
    position = (String) details.get("x_place");
    missed += details.get("x_missed") instanceof Long count ? count : 0;
  }

  /** Returns how many events the router has reported as missed. */
  long missed() {
    return missed;
  }
}
