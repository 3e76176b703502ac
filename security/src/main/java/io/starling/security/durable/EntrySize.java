package io.starling.security.durable;

import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the memory of a store entry: its encoded bytes, and the objects that the directory or a
 * feature parses from them. Parsed values can take 100 times their encoded size. Encoded bytes
 * count twice, because a parsed string can take two bytes per character.
 */
final class EntrySize {

  private static final int ENTRY_BYTES = 200;
  private static final int FIELD_BYTES = 120;

  /** A name can take two bytes per character. */
  private static final int CHARACTER_BYTES = 2;

  /** Passwords all cost this much, so that changing one never needs more of the quota. */
  private static final int PASSWORD_BYTES = 768;

  private EntrySize() {}

  /** Returns the size of an entry; 0 for null. */
  static long of(@Nullable Entry entry) {
    if (entry == null) {
      return 0;
    }
    long size = ofKey(entry.key());
    for (Cell cell : entry.cells()) {
      byte[] value = cell.value();
      size +=
          value == null ? ofField(entry.key(), cell.field()) : of(entry.key(), cell.field(), value);
    }
    return size;
  }

  /** Returns the size of an entry with these fields; 0 if it has none. */
  static long of(Key key, Map<String, byte[]> fields) {
    long size = fields.isEmpty() ? 0 : ofKey(key);
    for (Map.Entry<String, byte[]> field : fields.entrySet()) {
      size += of(key, field.getKey(), field.getValue());
    }
    return size;
  }

  /** Returns the size of the tombstone that a deleted entry leaves in a cluster. */
  static long ofTombstone(Key key) {
    return ofKey(key) + FIELD_BYTES;
  }

  private static long ofKey(Key key) {
    return ENTRY_BYTES + (long) CHARACTER_BYTES * key.id().length();
  }

  private static long ofField(Key key, String field) {
    return isFree(key, field) ? 0 : FIELD_BYTES + (long) CHARACTER_BYTES * field.length();
  }

  /** A user can be disabled in a realm that has no room left. */
  private static boolean isFree(Key key, String field) {
    return key.type().equals(EntryForms.USER) && field.equals(UserFields.DISABLED);
  }

  private static long of(Key key, String field, byte[] value) {
    return isFree(key, field) ? 0 : ofField(key, field) + ofValue(key, field, value);
  }

  private static long ofValue(Key key, String field, byte[] value) {
    if (key.type().equals(EntryForms.USER) && !field.equals(Cell.WHOLE)) {
      long floor = field.equals(UserFields.PASSWORD) ? PASSWORD_BYTES : 0;
      return Math.max(floor, 2L * value.length);
    }
    if (EntryForms.isObject(key)) {
      return 2L * value.length + parsed(SerializerFormat.CBOR, value);
    }
    boolean isJson = value.length > 0 && value[0] == '{';
    return 2L * value.length + (isJson ? parsed(SerializerFormat.JSON, value) : 0);
  }

  private static long parsed(SerializerFormat format, byte[] value) {
    try {
      return Dicts.parsedSize(format, value);
    } catch (ProtocolViolation notADict) {
      return value.length;
    }
  }
}
