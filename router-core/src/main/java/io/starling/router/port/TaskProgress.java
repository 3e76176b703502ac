package io.starling.router.port;

import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.serializer.ValueCodec;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A progressive result of a task, split at the keyword {@link TaskUris#CHECKPOINT}.
 *
 * @param output null if the result has only a checkpoint
 */
public record TaskProgress(
    @Nullable Payload output, boolean hasCheckpoint, @Nullable Object checkpoint) {

  /**
   * Splits a result. Its payload is parsed only if it has a checkpoint.
   *
   * @throws io.starling.wamp.message.ProtocolViolation if the keyword arguments cannot be parsed
   */
  public static TaskProgress of(Payload result, PayloadReader reader) {
    if (!reader.hasKeyword(result, TaskUris.CHECKPOINT)) {
      return new TaskProgress(result, false, null);
    }
    ValueBound bound = new ValueBound();
    Map<String, Object> kwargs = reader.kwargs(result, bound);
    Object checkpoint = kwargs.remove(TaskUris.CHECKPOINT);
    Payload output =
        new ValueCodec(SerializerFormat.CBOR).payload(reader.args(result, bound), kwargs);
    return new TaskProgress(output.isEmpty() ? null : output, true, checkpoint);
  }
}
