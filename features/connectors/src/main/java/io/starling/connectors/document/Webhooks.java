package io.starling.connectors.document;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Conventions shared by a webhook's connector and its consumer. */
public final class Webhooks {

  /** The keyword argument in which the consumer passes an event's details. */
  public static final String DETAILS_ARG = "x_webhook_event";

  /** No client can publish to this topic, so a receiver can tell test events from real ones. */
  public static final String TEST_TYPE = "starling.webhook.test";

  /** The delays between attempts, which add up to about three days. */
  public static final List<String> DELAYS =
      List.of("5s", "30s", "2m", "5m", "10m", "30m", "1h", "2h", "5h", "10h", "14h", "20h", "24h");

  private Webhooks() {}

  /** Returns the header {@code webhook-id} of a publication. */
  public static String deliveryId(@Nullable Object publication) {
    return "msg_" + publication;
  }
}
