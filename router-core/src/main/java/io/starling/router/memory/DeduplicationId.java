package io.starling.router.memory;

import io.starling.router.port.RoutingSettings;
import io.starling.wamp.message.TraceContext;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the deduplication id among the options of a publication. The option is {@code x_id}, but
 * client libraries restrict which options they send: wampy needs an underscore and at least three
 * more characters, and Autobahn|Python sends only {@code transaction_hash}.
 */
final class DeduplicationId {

  private static final List<String> OPTIONS = List.of("x_id", "_x_id", "_id");

  private DeduplicationId() {}

  /** Returns the id, or null if there is none that is a string or an integer. */
  static @Nullable String in(Map<String, Object> options, RoutingSettings realm) {
    for (String option : OPTIONS) {
      Object id = options.get(option);
      if (id != null) {
        return id instanceof Long || id instanceof String ? id.toString() : null;
      }
    }
    return realm.deduplicateByTransactionHash() ? transactionHash(options) : null;
  }

  /** A trace context is not an id, because different publications can share one. */
  private static @Nullable String transactionHash(Map<String, Object> options) {
    return options.get(TraceContext.TRANSACTION_HASH) instanceof String hash
            && TraceContext.of(Map.of(TraceContext.TRANSACTION_HASH, hash)) == null
        ? hash
        : null;
  }
}
