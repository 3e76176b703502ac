package io.starling.distribution.attempts;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A feature that delivers numbered jobs, each with a timeout of ten seconds. */
enum Engine {
  CONSUMER,
  WEBHOOK,
  TASK;

  static final String REALM = "shop";
  static final String PROCEDURE = "app.work";
  static final int ATTEMPTS = 3;

  private static final String TOPIC = "app.jobs";
  private static final String NAME = "jobs";

  void create(WampClient admin, int attempts, List<String> backoff) {
    Map<String, Object> keys =
        new HashMap<>(Map.of("attempts", attempts, "backoff", backoff, "timeout", "10s"));
    switch (this) {
      case CONSUMER -> {
        admin
            .call(
                "starling.history.set",
                REALM,
                Map.of("uri", "app.", "match", "prefix", "durable", true))
            .join();
        keys.putAll(Map.of("topic", TOPIC, "procedure", PROCEDURE, "dead_letter", "app.dead"));
        createConsumer(admin, keys);
      }
      case WEBHOOK -> {
        admin
            .call(
                "starling.webhook.add",
                REALM,
                Map.of("name", NAME, "topic", TOPIC, "url", HttpWorker.URL))
            .join();
        createConsumer(admin, keys);
      }
      case TASK -> {
        keys.put("retry_errors", true);
        admin
            .call(
                "starling.policy.load",
                REALM,
                Map.of("name", NAME, "uri", PROCEDURE, "durable", true, "tasks", keys))
            .join();
      }
    }
  }

  private void createConsumer(WampClient admin, Map<String, Object> keys) {
    keys.putAll(Map.of("name", consumerName(), "window", 100));
    admin.call("starling.consumer.create", REALM, keys).join();
  }

  private String consumerName() {
    return this == WEBHOOK ? "webhook-" + NAME : NAME;
  }

  void submit(WampClient client, long job) {
    if (this == TASK) {
      client.call("starling.task.start", PROCEDURE, List.of(job)).join();
    } else {
      client.publish(PublishRequest.to(TOPIC).withArgs(job).withAcknowledge()).join();
    }
  }

  /** Returns the number of dead letters or failed tasks. */
  long givenUp(WampClient admin) {
    return (Long) status(admin).get(this == TASK ? "failed" : "dead_letters");
  }

  boolean isIdle(WampClient admin) {
    Map<?, ?> status = status(admin);
    return this == TASK
        ? status.get("waiting").equals(0L) && status.get("running").equals(0L)
        : status.get("pending").equals(0L);
  }

  private Map<?, ?> status(WampClient admin) {
    return (Map<?, ?>)
        (this == TASK
            ? ((List<?>) admin.call("starling.realm.task.status", REALM).join().value()).getFirst()
            : admin.call("starling.consumer.get", REALM, consumerName()).join().value());
  }
}
