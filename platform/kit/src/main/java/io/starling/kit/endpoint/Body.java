package io.starling.kit.endpoint;

import io.starling.transport.http.HttpExchange;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request. Until its sender has logged in it counts among messages that are not
 * whole: strangers can send many, and have each of them wait for a login.
 *
 * <p>Threads: safe for all.
 */
public final class Body {

  /** Longer bodies are parsed and encoded on a worker, because HTTP takes no turns on a loop. */
  private static final int LARGE = 16 << 10;

  private final Runnable release;
  private volatile byte @Nullable [] octets;

  private Body(byte[] octets, Runnable release) {
    this.octets = octets;
    this.release = release;
  }

  /**
   * Copies the body of an exchange that is being handled; it is forgotten when the client goes.
   *
   * @throws ApiError when there is no room for it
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
   * The login has succeeded: the request is handled now.
   *
   * @param memory for what is in requests that are handled, which may refuse the body
   */
  public void waitsNoMore(LongConsumer memory) {
    memory.accept(octets().length);
    release.run();
  }

  /** The request is done, or its client is gone: it holds no memory any more. */
  public void forget() {
    octets = null;
    release.run();
  }

  /**
   * Reads octets that have to be text.
   *
   * @throws ApiError when they are not UTF-8
   */
  public static String text(byte[] octets) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(octets)).toString();
    } catch (CharacterCodingException malformed) {
      throw ApiError.invalid("the body is not UTF-8");
    }
  }

  /** Returns whether it takes a while to read it, or to encode what is made of it. */
  public boolean isLarge() {
    return exceeds(LARGE);
  }

  /** Returns whether it holds more than a number of bytes. */
  public boolean exceeds(int bytes) {
    byte[] present = octets;
    return present != null && present.length > bytes;
  }

  /** Returns what was sent. */
  public byte[] octets() {
    byte[] present = octets;
    if (present == null) {
      throw ApiError.busy("the client is no longer waiting for the response");
    }
    return present;
  }
}
