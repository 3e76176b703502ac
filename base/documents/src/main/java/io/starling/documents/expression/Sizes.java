package io.starling.documents.expression;

import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap size of document values, in bytes. A small object takes ten times the size of
 * its JSON, and an empty one fifty times.
 */
public final class Sizes {

  /** A boxed number, other than a small integer. */
  public static final long NUMBER = 16;

  /** A member of an object, without its value; its name is one that many objects share. */
  public static final long MEMBER = 40;

  /** An element of a list, without its value. */
  public static final long ELEMENT = 8;

  private static final long OBJECT = 88;
  private static final long LIST = 64;
  private static final long TEXT = 48;

  /** The number of members whose names are assumed to be shared with other objects. */
  private static final int OFTEN_ALIKE = 16;

  private Sizes() {}

  /** Returns a parsed member without its value. The position is the number of members before it. */
  public static long member(int position, int nameLength) {
    return MEMBER + (position < OFTEN_ALIKE ? 0 : 2 * text(nameLength));
  }

  /** Returns an object without the values of its members. */
  public static long object(int members) {
    return OBJECT + MEMBER * members;
  }

  /** Returns a list without the values of its elements. */
  public static long list(int elements) {
    return LIST + ELEMENT * elements;
  }

  /** Returns the size of a string or binary value. */
  public static long text(long length) {
    return TEXT + length;
  }

  /** Returns the size of a string in JSON, which is the largest of its encodings in a message. */
  static long encoded(String text) {
    long size = text.length();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\' || c == '\n' || c == '\r' || c == '\t') {
        size += 1;
      } else if (c < ' ') {
        size += 5;
      } else if (c > 0x7F) {
        size += 2;
      }
    }
    return size;
  }

  /** Returns the size of bytes in Base64. */
  static long encoded(byte[] bytes) {
    return (bytes.length + 2L) / 3 * 4;
  }

  /** Returns the deep size of a value. */
  public static long of(@Nullable Object value) {
    return switch (value) {
      case Map<?, ?> object -> {
        long sum = object(object.size());
        for (Object member : object.values()) {
          sum += of(member);
        }
        yield sum;
      }
      case Collection<?> list -> {
        long sum = list(list.size());
        for (Object element : list) {
          sum += of(element);
        }
        yield sum;
      }
      case String text -> text(text.length());
      case byte[] octets -> text(octets.length);
      case null, default -> NUMBER;
    };
  }
}
