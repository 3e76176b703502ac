package io.starling.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.documents.json.Json;
import io.starling.router.memory.NamedPublications;
import io.starling.router.port.RefusalKind;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.ReceiverLists;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.RetainedState;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.serializer.Serializer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A row of an outbox table. Its {@code args} and {@code kwargs} are JSON in UTF-8. */
public record Row(
    long id,
    String key,
    String action,
    String topic,
    @Nullable ByteBuffer args,
    @Nullable ByteBuffer kwargs,
    @Nullable String receivers,
    long revision,
    @Nullable String traceparent) {

  private static final List<String> LISTS =
      List.of("exclude_authid", "exclude_authrole", "eligible_authid", "eligible_authrole");

  boolean isTask() {
    return action.equals("task");
  }

  /**
   * Returns the arguments of the publication, or of the call that starts the task. They are
   * validated as a client's are, and are not parsed into values.
   */
  Payload payload(Serializer json) {
    String before = isTask() ? ",[" + Json.write(topic) : "";
    String after = isTask() ? "]," + Json.write(Map.of("key", key)) : "";
    List<ByteBuffer> parts = new ArrayList<>();
    parts.add(UTF_8.encode("[50,1,{}" + before));
    if (args != null || kwargs != null) {
      Collections.addAll(parts, UTF_8.encode(","), args == null ? UTF_8.encode("[]") : args);
    }
    if (kwargs != null) {
      Collections.addAll(parts, UTF_8.encode(","), kwargs);
    }
    parts.add(UTF_8.encode(after + "]"));
    ByteBuf result = Unpooled.copiedBuffer(parts.toArray(ByteBuffer[]::new));
    return json.read(result).payload();
  }

  CallOptions taskOptions() {
    if (receivers != null) {
      throw new IllegalArgumentException("receivers: has no effect on a task");
    }
    return CallOptions.DEFAULT.withAttributes(trace());
  }

  /**
   * Returns the options of the row's publication.
   *
   * @param chain keeps the row from overtaking a refused row of the same chain
   * @throws IllegalArgumentException if the row is invalid
   */
  PublishOptions options(String outbox, long chain) {
    Map<String, Object> attributes = new HashMap<>(trace());
    attributes.putAll(
        Map.of("x_id", key, NamedPublications.WINDOW_OPTION, outbox, RefusalKind.CHAIN, chain));
    switch (action) {
      case "publish" -> {}
      case "set", "remove" -> {
        attributes.put(RetainedState.STORED, true);
        attributes.put(RetainedState.REVISION, revision);
        if (action.equals("remove")) {
          attributes.put(RetainedState.REMOVE, true);
        }
      }
      default -> throw new IllegalArgumentException("action: '" + action + "' is unknown");
    }
    return PublishOptions.DEFAULT
        .withRetain(!action.equals("publish"))
        .withReceivers(receiverLists())
        .withAttributes(attributes);
  }

  private Map<String, Object> trace() {
    TraceContext trace =
        TraceContext.of(name -> name.equals(TraceContext.PARENT) ? traceparent : null);
    return trace == null ? Map.of() : trace.addedTo(Map.of());
  }

  private Receivers receiverLists() {
    if (receivers == null) {
      return Receivers.ALL;
    }
    if (!(Json.read(receivers) instanceof Map<?, ?> lists && LISTS.containsAll(lists.keySet()))) {
      throw new IllegalArgumentException(
          "receivers: the only keys are " + String.join(", ", LISTS));
    }
    try {
      return ReceiverLists.computed(lists);
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException("receivers: " + invalid.getMessage(), invalid);
    }
  }
}
