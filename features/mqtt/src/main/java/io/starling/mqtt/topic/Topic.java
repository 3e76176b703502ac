package io.starling.mqtt.topic;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBufUtil;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriEscapes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An MQTT topic name and its URI. Each level becomes one component through {@link UriEscapes}, so
 * every topic has exactly one URI, and that URI maps back to it.
 *
 * <p>Threads: immutable.
 */
public final class Topic {

  private static final int BYTES_MAX = 0xFFFF;
  private static final int OVERHEAD_BYTES = 160;

  private final String name;
  private final byte[] utf8;
  private final Uri uri;

  private Topic(String name, Uri uri) {
    this.name = name;
    this.utf8 = name.getBytes(UTF_8);
    this.uri = uri;
  }

  /**
   * Returns the topic with a name.
   *
   * @throws IllegalArgumentException unless the name {@linkplain #isName is legal}
   */
  public static Topic of(String name) {
    if (!isName(name)) {
      throw new IllegalArgumentException("not a topic name: " + name);
    }
    String[] levels = name.split("/", -1);
    Arrays.setAll(levels, i -> UriEscapes.escape(levels[i], i));
    return new Topic(name, Uri.of(String.join(".", levels)));
  }

  /** Returns the topic of a URI, or null if no topic maps to that URI. */
  public static @Nullable Topic of(Uri uri) {
    String[] levels = uri.text().split("\\.", -1);
    for (int i = 0; i < levels.length; i++) {
      String level = UriEscapes.unescape(levels[i], i);
      if (level == null || level.indexOf('/') >= 0) {
        return null;
      }
      levels[i] = level;
    }
    String name = String.join("/", levels);
    return isName(name) ? new Topic(name, uri) : null;
  }

  /** Returns whether a string is a legal topic name: not empty, and without wildcards. */
  public static boolean isName(String name) {
    return !name.isEmpty() && name.indexOf('+') < 0 && name.indexOf('#') < 0 && isMqttString(name);
  }

  /** Returns whether MQTT can encode a string: at most 65,535 bytes of UTF-8 without U+0000. */
  public static boolean isMqttString(String text) {
    return text.indexOf(0) < 0
        && text.codePoints().noneMatch(c -> Character.getType(c) == Character.SURROGATE)
        && ByteBufUtil.utf8Bytes(text) <= BYTES_MAX;
  }

  /** Returns the name, such as {@code plant/7/temp}. */
  public String name() {
    return name;
  }

  /** Returns the encoded name. The caller must not change it. */
  public byte[] utf8() {
    return utf8;
  }

  /** Returns the URI, such as {@code plant.7.temp}. */
  public Uri uri() {
    return uri;
  }

  /** Returns the approximate memory that the topic takes, in bytes. */
  public int memory() {
    return OVERHEAD_BYTES + 2 * (utf8.length + uri.byteLength());
  }

  /** Returns whether the name starts with {@code $}, which servers use for their own purposes. */
  public boolean isSpecial() {
    return utf8[0] == '$';
  }

  @Override
  public String toString() {
    return name;
  }
}
