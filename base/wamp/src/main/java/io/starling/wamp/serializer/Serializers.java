package io.starling.wamp.serializer;

import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.UriCache;

/**
 * The serializers of one thread, one per format, sharing a cache of URIs.
 *
 * <p>Belongs to one thread, like its serializers. They keep megabytes of buffers, so only a thread
 * may own them, and never a realm, a session or a rule.
 */
public final class Serializers {

  /** The default limit on the nesting of lists and dicts. */
  public static final int NESTING_MAX = 512;

  /** The highest configurable nesting limit, which therefore bounds all accepted payloads. */
  public static final int NESTING_LIMIT = 1024;

  private static final int URI_CACHE_CAPACITY = 4096;

  private final Serializer json;
  private final Serializer msgpack;
  private final Serializer cbor;

  /** Creates serializers with the default nesting limit. */
  public Serializers() {
    this(NESTING_MAX);
  }

  /**
   * Creates serializers.
   *
   * @param nestingMax the deepest nesting of lists and dicts accepted, including the message
   *     itself; 2 to 1024
   */
  public Serializers(int nestingMax) {
    this(nestingMax, () -> {});
  }

  /**
   * Like {@link #Serializers(int)}, with a callback for lost precision.
   *
   * @param onRounded called for each integer that becomes a float because it is too large for the
   *     receiver's format
   */
  public Serializers(int nestingMax, Runnable onRounded) {
    if (nestingMax < 2 || nestingMax > NESTING_LIMIT) {
      throw new IllegalArgumentException(
          "nestingMax " + nestingMax + " is not in 2.." + NESTING_LIMIT);
    }
    UriCache uris = new UriCache(URI_CACHE_CAPACITY);
    PayloadReader payloads = PayloadReader.keepingLargeCopies(NESTING_LIMIT);
    json = new EnvelopeSerializer(SerializerFormat.JSON, nestingMax, uris, payloads, onRounded);
    msgpack =
        new EnvelopeSerializer(SerializerFormat.MSGPACK, nestingMax, uris, payloads, onRounded);
    cbor = new EnvelopeSerializer(SerializerFormat.CBOR, nestingMax, uris, payloads, onRounded);
  }

  /**
   * Returns a nesting limit for a short-lived reader of accepted bytes. A reader's memory grows
   * with its limit, and each level needs at least one byte.
   */
  public static int nestingOf(int bytes) {
    return Math.min(bytes, NESTING_LIMIT);
  }

  /** Returns the serializer of a format. */
  public Serializer of(SerializerFormat format) {
    return switch (format) {
      case JSON -> json;
      case MSGPACK -> msgpack;
      case CBOR -> cbor;
    };
  }
}
