package io.starling.kafka.out;

import io.starling.router.port.Outlet;
import io.starling.wamp.message.Discloser;
import io.starling.wamp.serializer.PayloadReader;
import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The {@code event} object of expressions. Its fields are computed lazily, because a rule needs few
 * of them, and decoding the arguments is expensive.
 *
 * <p>Threads: confined to one thread.
 */
final class EventFacts extends AbstractMap<String, Object> {

  private static final List<String> NAMES =
      List.of(
          "realm", "topic", "publication_id", "ingestion_timestamp", "details", "args", "kwargs");

  private final Outlet.Outgoing event;
  private final long time;
  private final PayloadReader payloads;
  private final LongConsumer memory;
  private @Nullable Object args;
  private @Nullable Object kwargs;

  /**
   * Wraps an event.
   *
   * @param time the publication time, in epoch milliseconds
   * @param payloads decodes the arguments
   * @param memory is charged with them
   */
  EventFacts(Outlet.Outgoing event, long time, PayloadReader payloads, LongConsumer memory) {
    this.memory = memory;
    this.event = event;
    this.time = time;
    this.payloads = payloads;
  }

  @Override
  public @Nullable Object get(Object name) {
    return switch (name.toString()) {
      case "realm" -> event.realm().text();
      case "topic" -> event.topic().text();
      case "publication_id" -> event.id();
      case "ingestion_timestamp" -> time;
      case "details" -> details();
      case "args" -> {
        args = args == null ? payloads.args(event.payload(), memory) : args;
        yield args;
      }
      case "kwargs" -> {
        kwargs = kwargs == null ? payloads.kwargs(event.payload(), memory) : kwargs;
        yield kwargs;
      }
      default -> null;
    };
  }

  @Override
  public boolean containsKey(Object name) {
    return get(name) != null;
  }

  @Override
  public Set<Entry<String, Object>> entrySet() {
    Map<String, Object> all = new LinkedHashMap<>();
    for (String name : NAMES) {
      Object part = get(name);
      if (part != null) {
        all.put(name, part);
      }
    }
    return all.entrySet();
  }

  private Map<String, Object> details() {
    Map<String, Object> details = new LinkedHashMap<>(event.told().attributes());
    details.put("topic", event.topic().text());
    Discloser publisher = event.told().disclosed();
    if (publisher != null) {
      details.put("publisher", publisher.session());
      details.put("publisher_authid", publisher.authid());
      details.put("publisher_authrole", publisher.authrole());
    }
    return details;
  }
}
