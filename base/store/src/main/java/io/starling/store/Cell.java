package io.starling.store;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One write of one field of an entry. Immutable.
 *
 * <p>Removing the field {@link #WHOLE} removes the entry with all its fields.
 */
public final class Cell {

  /** The field name of a single-field entry. */
  public static final String WHOLE = "";

  private final String field;
  private final Dot dot;
  private final long hlc;
  private final Context context;
  private final byte @Nullable [] value;
  private final long expires;

  /**
   * @param value null when the write removes the field; not copied
   * @param expires in milliseconds since 1970, 0 for never
   */
  Cell(String field, Dot dot, long hlc, Context context, byte @Nullable [] value, long expires) {
    this.field = field;
    this.dot = dot;
    this.hlc = hlc;
    this.context = context;
    this.value = value;
    this.expires = expires;
  }

  public String field() {
    return field;
  }

  /** Returns the identity of the write. */
  public Dot dot() {
    return dot;
  }

  /** Returns when it was written, in hybrid logical time: see {@link Hlc}. */
  public long hlc() {
    return hlc;
  }

  /** Returns the writes that this one overwrote. */
  public Context context() {
    return context;
  }

  /**
   * Returns when the value expires or, for a removal, when it can be discarded. In epoch
   * milliseconds; 0 for never.
   */
  public long expires() {
    return expires;
  }

  /** Returns whether the write removed the field. */
  public boolean isRemoval() {
    return value == null;
  }

  /** Returns whether the write removed the entry. */
  public boolean isTombstone() {
    return value == null && field.equals(WHOLE);
  }

  /** Returns a copy of the value; null for a removal. */
  public byte @Nullable [] value() {
    return value == null ? null : value.clone();
  }

  /** Returns the value itself, which must not be changed. */
  byte @Nullable [] bytes() {
    return value;
  }

  /** Returns this write with another value, which is not copied. */
  Cell withValue(byte @Nullable [] other) {
    return new Cell(field, dot, hlc, context, other, expires);
  }

  /** Returns the value's length in bytes; 0 for a removal. */
  public int length() {
    return value == null ? 0 : value.length;
  }

  /** Returns whether a copy of this write has the same time and value, as it should. */
  boolean saysTheSame(Cell copy) {
    return hlc == copy.hlc && Arrays.equals(value, copy.value);
  }

  /** Compares only the dot and the field, which determine the content. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Cell cell && cell.dot.equals(dot) && cell.field.equals(field);
  }

  @Override
  public int hashCode() {
    return Objects.hash(field, dot);
  }

  @Override
  public String toString() {
    return field + (value == null ? " removed by " : " = " + value.length + " bytes by ") + dot;
  }
}
