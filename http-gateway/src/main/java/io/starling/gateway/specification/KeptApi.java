package io.starling.gateway.specification;

import io.starling.documents.Packed;
import io.starling.wamp.message.Untyped;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An API's stored form.
 *
 * @param since when an API with this id was first loaded
 * @param document as it was loaded
 * @param isFree whether it has no host, and the master realm or the configuration has loaded it
 */
public record KeptApi(Instant since, Map<String, @Nullable Object> document, boolean isFree) {

  private static final String SINCE = "since";
  private static final String DOCUMENT = "document";
  private static final String FREE = "free";

  public String text() {
    long millis = since.toEpochMilli();
    return Packed.write(
        isFree
            ? Map.of(SINCE, millis, DOCUMENT, document, FREE, true)
            : Map.of(SINCE, millis, DOCUMENT, document));
  }

  public static KeptApi of(String text) {
    if (Packed.read(text) instanceof Map<?, ?> both
        && both.get(SINCE) instanceof Number since
        && both.get(DOCUMENT) instanceof Map<?, ?> said) {
      return new KeptApi(
          Instant.ofEpochMilli(since.longValue()), Untyped.dict(said), both.containsKey(FREE));
    }
    throw new IllegalArgumentException("a stored API is damaged");
  }
}
