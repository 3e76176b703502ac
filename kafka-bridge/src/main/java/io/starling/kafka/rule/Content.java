package io.starling.kafka.rule;

import io.starling.documents.expression.Expression;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a Kafka record is converted to a WAMP payload.
 *
 * @param format the encoding of record values
 * @param args computes the arguments; if both expressions are null, the value is the only argument
 * @param kwargs computes the keyword arguments; null for none
 */
public record Content(Format format, @Nullable Expression args, @Nullable Expression kwargs) {

  /** The encoding of record values. */
  public enum Format {
    JSON,
    MSGPACK,
    CBOR,
    TEXT,
    BINARY
  }

  /** Returns whether the expressions may read a path of the context. */
  public boolean needs(List<String> path) {
    return (args != null && args.needs(path)) || (kwargs != null && kwargs.needs(path));
  }
}
