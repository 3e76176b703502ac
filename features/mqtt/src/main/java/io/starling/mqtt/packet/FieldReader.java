package io.starling.mqtt.packet;

import static io.starling.mqtt.packet.PacketException.malformed;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.mqtt.topic.Topic;
import io.starling.wamp.uri.Uri;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of one packet, and never beyond its end.
 *
 * <p>Threads: belongs to one thread, and is reused for each packet.
 */
final class FieldReader {

  private static final int TOPICS_CACHED = 4096;
  private static final int CACHED_BYTES_MAX = 256;

  private final byte[] scratch = new byte[CACHED_BYTES_MAX];

  /** A newer topic replaces an older one with the same hash, so clients cannot make it grow. */
  private final @Nullable Topic[] topics = new Topic[TOPICS_CACHED];

  private ByteBuf in = Unpooled.EMPTY_BUFFER;
  private int index;
  private int end;
  private boolean isTruncated;

  void begin(ByteBuf packet, int start, int size) {
    in = packet;
    index = start;
    end = start + size;
    isTruncated = false;
  }

  /** Returns whether a field has reached beyond the end of the packet. */
  boolean isTruncated() {
    return isTruncated;
  }

  int remaining() {
    return end - index;
  }

  void expectEnd() {
    if (index != end) {
      throw malformed("the packet has " + remaining() + " bytes after its last field");
    }
  }

  private int take(int length) {
    if (length > end - index) {
      isTruncated = true;
      throw malformed("a field reaches beyond the end of the packet");
    }
    index += length;
    return index - length;
  }

  int readByte() {
    return in.getByte(take(1)) & 0xFF;
  }

  int readShort() {
    return in.getShort(take(Short.BYTES)) & 0xFFFF;
  }

  long readInt() {
    return in.getUnsignedInt(take(Integer.BYTES));
  }

  /** Reads a variable byte integer, which must have its shortest form. */
  int readVarint() {
    int start = index;
    int value = readPaddedVarint();
    if (index - start > 1 && in.getByte(index - 1) == 0) {
      throw malformed("a variable byte integer is longer than necessary");
    }
    return value;
  }

  /** Reads a variable byte integer in any form. */
  int readPaddedVarint() {
    int value = 0;
    for (int shift = 0; shift < 28; shift += 7) {
      int octet = readByte();
      value |= (octet & 0x7F) << shift;
      if (octet < 0x80) {
        return value;
      }
    }
    throw malformed("a variable byte integer has more than four bytes");
  }

  /** Skips a variable byte integer that is known to end within four bytes. */
  void skipVarint() {
    int octet;
    do {
      octet = readByte();
    } while (octet >= 0x80);
  }

  void skip(int length) {
    take(length);
  }

  byte[] readBytes(int length) {
    int start = take(length);
    byte[] bytes = new byte[length];
    in.getBytes(start, bytes);
    return bytes;
  }

  byte[] readBinary() {
    return readBytes(readShort());
  }

  String readString() {
    byte[] bytes = readBinary();
    return string(bytes, bytes.length);
  }

  /** Reads a topic name. Returns null if it is empty. */
  @Nullable Topic readTopic() {
    int length = readShort();
    if (length == 0) {
      return null;
    }
    if (length > CACHED_BYTES_MAX) {
      return topic(string(readBytes(length), length));
    }
    in.getBytes(take(length), scratch, 0, length);
    int slot = Uri.hash(scratch, 0, length) & (TOPICS_CACHED - 1);
    Topic cached = topics[slot];
    if (cached == null
        || !Arrays.equals(cached.utf8(), 0, cached.utf8().length, scratch, 0, length)) {
      cached = topic(string(scratch, length));
      topics[slot] = cached;
    }
    return cached;
  }

  private static Topic topic(String name) {
    if (!Topic.isName(name)) {
      throw new PacketException(ReasonCode.TOPIC_NAME_INVALID, "a topic name contains + or #");
    }
    return Topic.of(name);
  }

  private static String string(byte[] bytes, int length) {
    String text;
    try {
      text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, 0, length)).toString();
    } catch (CharacterCodingException _) {
      throw malformed("a string is not valid UTF-8");
    }
    if (text.indexOf(0) >= 0) {
      throw malformed("a string contains U+0000");
    }
    return text;
  }
}
