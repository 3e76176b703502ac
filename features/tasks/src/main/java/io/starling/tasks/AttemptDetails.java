package io.starling.tasks;

import io.starling.tasks.state.Payloads;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The details that a worker gets with an attempt. The dealer keeps them until the attempt ends, and
 * a parsed checkpoint can take 100 times its charged size. So this map keeps the checkpoint
 * encoded, and parses it whenever it is read.
 *
 * <p>Threads: immutable.
 */
final class AttemptDetails extends AbstractMap<String, Object> {

  private final String id;
  private final long attempt;
  private final byte @Nullable [] checkpoint;

  AttemptDetails(String id, long attempt, byte @Nullable [] checkpoint) {
    this.id = id;
    this.attempt = attempt;
    this.checkpoint = checkpoint;
  }

  @Override
  public int size() {
    return checkpoint == null ? 2 : 3;
  }

  @Override
  public Set<Entry<String, Object>> entrySet() {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("id", id);
    details.put("attempt", attempt);
    if (checkpoint != null) {
      PayloadReader reader = new PayloadReader(Serializers.NESTING_LIMIT);
      details.put(
          "checkpoint", reader.args(Payloads.unpack(checkpoint), new ValueBound()).getFirst());
    }
    return Collections.unmodifiableSet(details.entrySet());
  }
}
