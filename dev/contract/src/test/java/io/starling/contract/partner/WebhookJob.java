package io.starling.contract.partner;

import io.starling.client.WampClient;
import io.starling.contract.Member;
import java.io.IOException;
import java.util.Map;

/** An outgoing webhook. */
final class WebhookJob extends HttpJob {

  WebhookJob(Cell cell) throws IOException {
    super(cell);
  }

  @Override
  public void load(Member node) {
    Map<String, String> webhook =
        Map.of("name", cell.name(), "topic", cell.topic(), "url", route.url("http"));
    node.call("webhook.add", Cell.REALM, webhook).orFail();
  }

  /** A failed event is retried first, because its next attempt can be minutes away. */
  @Override
  public void send(Member node, WampClient client) {
    node.call("consumer.retry", Cell.REALM, "webhook-" + cell.name()).orFail();
    client.publish(cell.topic(), 1).join();
  }
}
