package io.starling.settings;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.function.Predicate;

/**
 * One key of the configuration or of a document: its meaning, its default and its bounds, at the
 * record component it is bound to.
 *
 * <p>A key with neither {@link #fallback()} nor {@link #unset()} must be written, unless its type
 * is a record: a section that is not written is bound from its own defaults. Texts of values are
 * written as in the file. The configuration checks the bounds; records made in code may go beyond
 * them, and check only what they cannot work with.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.TYPE})
public @interface Key {

  /**
   * Returns what the key means, one or two sentences; they become a row of the reference page. A
   * key without any is neither listed nor suggested by editors.
   */
  String doc() default "";

  /** The key, where the component has another name. */
  String name() default "";

  /** The default, as it would be written in the file; empty when there is none. */
  String fallback() default "";

  /** What it means that the key is not written; the component is then null in the constructor. */
  String unset() default "";

  /**
   * Whether to write the default means more than to leave out the key. It is then shown as a
   * comment, so that what is shown can be loaded and means the same.
   */
  boolean countsWhenWritten() default false;

  /**
   * The least value, or 1 for a string or list that cannot be empty; empty when there is no such
   * bound.
   */
  String min() default "";

  /** The greatest value or length; empty when there is no such bound. */
  String max() default "";

  /** What zero stands for; zero is then allowed besides {@link #min()} to {@link #max()}. */
  String zero() default "";

  /** Whether a whole number is an amount of bytes, written like {@code 64KiB}. */
  boolean bytes() default false;

  /**
   * The values of the key {@code type}, which comes first in the record, with which this key may be
   * written.
   */
  String[] onlyFor() default {};

  /**
   * Whether the keys of the component stand beside those of its record, and not below a key of
   * their own. The component is a record, or a map with one key for each constant of an enum, for
   * each {@link SectionProvider}, or from a {@link #source}.
   */
  boolean inline() default false;

  /** Selects the constants that are keys of a document's inline map. Implement it as an enum. */
  Class<? extends Predicate<Object>>[] among() default {};

  /** The source of an inline map's keys, if they are strings. */
  Class<? extends KeySource> source() default KeySource.class;

  /** Whether a duration can also be a bare number of milliseconds, and is stored as one. */
  boolean millis() default false;

  /** The words that a string can be, in any letter case. */
  String[] choices() default {};

  /** A regular expression that a string must match, in the syntax that Java and editors share. */
  String pattern() default "";

  /** The {@link #pattern} in words. */
  String expected() default "";

  /** Whether a blank value is an error, because the default would allow more or promise less. */
  boolean needsValue() default false;

  /** Whether the value is stored as it is written, because all releases read all its spellings. */
  boolean verbatim() default false;

  /** Whether {@code {realm}} in the value stands for the URI of the document's realm. */
  boolean perRealm() default false;

  /** What a misspelling of this key is, where unknown keys are warnings. */
  Severity misspelt() default Severity.MISTAKE;

  /** The type of values that are bound later, or that can also be expressions. */
  Class<?> as() default Object.class;

  /** How the values below this key, and below other keys of the same name, are redacted. */
  Exposure exposure() default Exposure.ORDINARY;

  /** When a running node uses a new value. Documents ignore it. */
  Applies applies() default Applies.AT_RESTART;

  /** How much of a document's value is shown. */
  enum Exposure {
    /** Clients can read it anyway. Only passwords and keys in URLs are hidden. */
    PUBLIC,
    /** URLs and paths show only their harmless parts. */
    ORDINARY,
    /** It can be a credential, so only harmless values are shown. */
    PRIVATE
  }
}
