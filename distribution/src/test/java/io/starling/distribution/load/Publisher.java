package io.starling.distribution.load;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Publishes numbered events at random intervals. Returns are also retained. */
final class Publisher extends Application {

  private static final int PAUSE_MILLIS_MAX = 800;

  private final Ledger ledger;
  private final RandomGenerator random;

  Publisher(Cluster cluster, Ledger ledger, RandomGenerator random) {
    super(cluster);
    this.ledger = ledger;
    this.random = random;
  }

  @Override
  void joined(WampClient client) throws InterruptedException {
    while (isConnected()) {
      boolean isReturn = random.nextInt(4) == 0;
      String topic = isReturn ? Deployment.RETURNS : Deployment.ORDERS;
      int event = ledger.send(topic);
      PublishRequest request =
          PublishRequest.to(topic)
              .withArgs(event)
              .withAcknowledge()
              .withAttributes(Map.of("x_id", "event-" + event));
      client
          .publish(isReturn ? request.withRetain() : request)
          .thenAccept(publication -> ledger.acknowledge(event, publication.orElseThrow()));
      Thread.sleep(random.nextInt(PAUSE_MILLIS_MAX));
    }
  }
}
