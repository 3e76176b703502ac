package io.starling.connectors.call;

import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.kit.http.AnswerReader;
import io.starling.kit.http.Upstreams.Response;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects a long response, and charges each piece before it is kept. A short response bypasses it.
 * Confined to the connection's loop.
 */
final class ResponseBuffer implements AnswerReader {

  private static final CompletableFuture<?> TAKEN = CompletableFuture.completedFuture(null);

  /** Much more than is shown, so that secrets can be hidden before the text is cut. */
  private static final int START_BYTES = 4 << 10;

  private final boolean keepsBody;
  private final int limit;
  private final LongConsumer memory;
  private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);

  private int status;
  private long length;

  /** Kept because a refusal from the client's timer does not end the request. */
  private @Nullable RuntimeException refusal;

  /** Creates a buffer. If {@code keepsBody} is false, it keeps only the start of a body. */
  ResponseBuffer(boolean keepsBody, int limit, LongConsumer memory) {
    this.keepsBody = keepsBody;
    this.limit = limit;
    this.memory = memory;
  }

  @Override
  public boolean takes(int status, HttpHeaders headers) {
    return true;
  }

  @Override
  public void begun(int status, HttpHeaders headers) {
    this.status = status;
  }

  @Override
  public CompletableFuture<?> received(byte[] piece) {
    length += piece.length;
    if (!keepsBody) {
      body.write(piece, 0, Math.min(piece.length, START_BYTES - body.size()));
    } else if (!isOversizedError(status, length)) {
      try {
        requireRoom(length);
        memory.accept(3L * piece.length); // The buffer doubles, and is copied at the end.
      } catch (RuntimeException full) {
        refusal = full;
        throw full;
      }
      body.writeBytes(piece);
    }
    return TAKEN;
  }

  /** Returns a response with as much of its body as is kept. */
  Response complete(Response response) {
    if (!keepsBody && body.size() == 0) {
      var _ = received(response.body());
    }
    if (keepsBody && isOversizedError(response.status(), length + response.body().length)) {
      return new Response(response.status(), response.headers(), new byte[0]);
    }
    requireRoom(keepsBody ? response.body().length : 0);
    return body.size() == 0
        ? response
        : new Response(response.status(), response.headers(), body.toByteArray());
  }

  /** Such a response loses its body, because the caller still needs its status and headers. */
  private boolean isOversizedError(int status, long size) {
    return status / 100 != 2 && size > limit;
  }

  private void requireRoom(long size) {
    if (refusal != null) {
      throw refusal;
    }
    if (size > limit) {
      throw new TooLongFrameException();
    }
  }
}
