package io.starling.gateway.specification;

import java.util.List;
import java.util.Map;

/** The built-in defaults of a specification. */
final class Defaults {

  private static final List<String> MEDIA = List.of("application/json", "application/msgpack");

  /** The names of {@code defaults} with their values; times in milliseconds. */
  static final Map<String, Object> VALUES =
      Map.ofEntries(
          Map.entry("schemes", List.of("http", "https")),
          Map.entry("security", Map.of()),
          Map.entry("headers", Map.of()),
          Map.entry("accepts", MEDIA),
          Map.entry("provides", MEDIA),
          Map.entry("body_max_bytes", 25_000_000L),
          Map.entry("body_read_bytes", 8_000_000L),
          Map.entry("body_read_seconds", 15_000L),
          Map.entry("timeout", 60_000L),
          Map.entry("connect_timeout", 8_000L),
          Map.entry("retries", 0L),
          Map.entry("retry_timeout", 5_000L));

  private Defaults() {}
}
