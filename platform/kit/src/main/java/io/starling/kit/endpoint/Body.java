package io.starling.kit.endpoint;

import io.starling.transport.http.HttpExchange;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A buffered request body. Until its sender has logged in, it counts against {@code
 * limits.unfinished-size}, because unauthenticated clients can send many bodies that all wait for a
 * login.
 *
 * <p>Threads: safe for all.
 */
public final class Body {

  /**
   * Longer bodies are parsed and encoded on a worker, because HTTP requests do not yield the loop.
   */
  private static final int LARGE = 16 << 10;

  private final Runnable release;
  private volatile byte @Nullable [] octets;

  private Body(byte[] octets, Runnable release) {
    this.octets = octets;
    this.release = release;
  }

  /**
   * Copies the body of the current exchange. The copy is released if the client disconnects.
   *
   * @throws ApiError if there is no memory for it
   */
  public static Body of(HttpExchange exchange) {
    Runnable release = exchange.hold();
    if (release == null) {
      throw new ApiError(
          503,
          "no_room",
          "there is no memory for the request; retry later, or raise limits.unfinished-size");
    }
    Body body = new Body(exchange.body(), release);
    exchange.onAbandoned(body::forget);
    return body;
  }

  /**
   * Moves the body to another memory account after a successful login.
   *
   * @param memory the account of running requests; it may refuse the body
   */
  public void waitsNoMore(LongConsumer memory) {
    memory.accept(octets().length);
    release.run();
  }

  /** Releases the body, because the request is done or its client has disconnected. */
  public void forget() {
    octets = null;
    release.run();
  }

  /**
   * Decodes bytes as UTF-8.
   *
   * @throws ApiError if they are malformed
   */
  public static String text(byte[] octets) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(octets)).toString();
    } catch (CharacterCodingException malformed) {
      throw ApiError.invalid("the body is not UTF-8");
    }
  }

  /** Returns whether the body is too large to parse and encode on an event loop. */
  public boolean isLarge() {
    return exceeds(LARGE);
  }

  public boolean exceeds(int bytes) {
    byte[] present = octets;
    return present != null && present.length > bytes;
  }

  /** Returns the bytes, or throws a 503 error if they were released. */
  public byte[] octets() {
    byte[] present = octets;
    if (present == null) {
      throw ApiError.busy("the client is no longer waiting for the response");
    }
    return present;
  }
}
