package io.starling.router.meta;

import io.starling.router.protocol.NodeRequest;
import io.starling.router.protocol.RecordCodec;
import io.starling.router.protocol.RequestType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The handlers of other nodes' requests, by name.
 *
 * <p>Threads: belongs to one loop.
 *
 * @param <C> what handlers learn about a request's origin
 */
public final class RequestTable<C> {

  /** Handles one type of request. */
  @FunctionalInterface
  public interface Handler<Q, R, C> {
    /** Replies now or later on the same loop, or throws a {@link Refusal}. */
    void handle(Q request, C origin, Consumer<R> reply);
  }

  /** A handler together with its codec. */
  @FunctionalInterface
  public interface Entry<C> {
    void handle(List<?> args, Map<?, ?> kwargs, C origin, Consumer<Payload> reply);
  }

  private final Map<Uri, Entry<C>> entries = new HashMap<>();

  public <R, Q extends NodeRequest<R>> void add(Class<Q> request, Handler<Q, R, C> handler) {
    RequestType type = RequestType.of(request);
    Entry<C> entry =
        (args, kwargs, origin, reply) -> {
          Q decoded = request.cast(RecordCodec.decode(request, args, kwargs));
          handler.handle(decoded, origin, value -> reply.accept(type.encodeReply(value)));
        };
    if (entries.put(type.name(), entry) != null) {
      throw new IllegalArgumentException(type.name() + " already has a handler");
    }
  }

  public @Nullable Entry<C> find(Uri name) {
    return entries.get(name);
  }
}
