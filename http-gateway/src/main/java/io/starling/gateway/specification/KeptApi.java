package io.starling.gateway.specification;

import io.starling.documents.Packed;
import io.starling.wamp.message.Untyped;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An API as the store has it.
 *
 * @param since when the first one of its id was loaded
 * @param document as it was loaded
 */
public record KeptApi(Instant since, Map<String, @Nullable Object> document) {

  private static final String SINCE = "since";
  private static final String DOCUMENT = "document";

  public String text() {
    return Packed.write(Map.of(SINCE, since.toEpochMilli(), DOCUMENT, document));
  }

  public static KeptApi of(String text) {
    if (Packed.read(text) instanceof Map<?, ?> both
        && both.get(SINCE) instanceof Number since
        && both.get(DOCUMENT) instanceof Map<?, ?> said) {
      return new KeptApi(Instant.ofEpochMilli(since.longValue()), Untyped.dict(said));
    }
    throw new IllegalArgumentException("a stored API is damaged");
  }
}
