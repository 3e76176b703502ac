package io.starling.client.mapping;

import io.netty.util.concurrent.FastThreadLocal;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import java.io.Serializable;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A received payload, as the list of its positional arguments. It keeps the bytes, and creates
 * lists and maps only when they are first read, because typed values do not need them. Thread-safe.
 */
public final class ReceivedArguments extends AbstractList<Object> implements RandomAccess {

  /** Payloads are checked on event loops, each of which reuses one reader. */
  private static final FastThreadLocal<PayloadReader> CHECKERS =
      new FastThreadLocal<>() {
        @Override
        protected PayloadReader initialValue() {
          return new PayloadReader(Serializers.NESTING_LIMIT);
        }
      };

  final Payload payload;
  final Mapper mapper;
  private final PayloadReader.Sizes sizes;
  private @Nullable List<Object> args;
  private @Nullable Map<String, Object> kwargs;

  /**
   * Copies and checks a payload.
   *
   * @throws ProtocolViolation if it has a value that cannot be read
   */
  public ReceivedArguments(Payload received, Mapper mapper) {
    this.payload = received.onHeap();
    this.mapper = mapper;
    this.sizes = CHECKERS.get().checkReadable(payload);
  }

  /** Copies a payload whose arguments are already parsed. */
  public ReceivedArguments(
      Payload received, Mapper mapper, List<Object> args, Map<String, Object> kwargs) {
    this.payload = received.onHeap();
    this.mapper = mapper;
    this.sizes = new PayloadReader.Sizes(args.size(), kwargs.size());
    this.args = args;
    this.kwargs = kwargs;
  }

  private PayloadReader reader() {
    return new PayloadReader(Serializers.nestingOf(payload.size()));
  }

  @Override
  public synchronized Object get(int index) {
    if (args == null) {
      args = reader().args(payload, new ValueBound(Long.MAX_VALUE));
    }
    return args.get(index);
  }

  @Override
  public int size() {
    return sizes.args();
  }

  /** Returns the keyword arguments. */
  public Map<String, Object> keywords() {
    return Collections.unmodifiableMap(
        sizes.kwargs() == 0 ? Collections.emptyMap() : new Keywords());
  }

  private synchronized Map<String, Object> parsedKeywords() {
    if (kwargs == null) {
      kwargs = reader().kwargs(payload, new ValueBound(Long.MAX_VALUE));
    }
    return kwargs;
  }

  private final class Keywords extends AbstractMap<String, Object> implements Serializable {

    private static final long serialVersionUID = 1L;

    private Object writeReplace() {
      return parsedKeywords();
    }

    @Override
    public boolean isEmpty() {
      return false;
    }

    @Override
    public boolean containsKey(Object key) {
      return parsedKeywords().containsKey(key);
    }

    @Override
    public @Nullable Object get(Object key) {
      return parsedKeywords().get(key);
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
      return parsedKeywords().entrySet();
    }
  }
}
