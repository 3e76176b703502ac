package io.starling.bridge.crossing;

import io.starling.router.port.RefusalKind;
import io.starling.wamp.message.PublishOptions;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options with which events are published at the far end. Live events without options of their
 * own share one instance, so the options are built once for each chain instead of once per event.
 *
 * <p>Threads: guarded by the {@link EventSender}.
 */
final class ChainedOptions {

  private final PublishOptions base;
  private long latestChain;
  private @Nullable PublishOptions latest;

  ChainedOptions(PublishOptions base) {
    this.base = base;
  }

  /** Returns the options for an event of a chain. */
  PublishOptions inChain(End to, long chain) {
    if (latest == null || chain != latestChain) {
      latestChain = chain;
      latest = with(to, Map.of(RefusalKind.CHAIN, chain));
    }
    return latest;
  }

  /** Returns the options for an end, with additional custom options. */
  PublishOptions with(End to, Map<String, Object> more) {
    Map<String, Object> attributes = new HashMap<>(base.attributes());
    attributes.putAll(more);
    return base.withReceivers(to.receivers()).withAttributes(attributes);
  }
}
