package io.starling.settings;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.function.Predicate;

/**
 * Declares a key of the configuration or of a document, with its meaning, default and bounds.
 *
 * <p>A key with neither {@link #fallback()} nor {@link #unset()} is required, unless its type is a
 * record: an omitted section gets its own defaults. Values are spelled as in the file. Only the
 * binder checks the bounds; records built in code may exceed them, and check only what they cannot
 * work with.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.TYPE})
public @interface Key {

  /**
   * One or two sentences for the key's row in the reference page. An undocumented key is neither
   * listed nor suggested by editors.
   */
  String doc() default "";

  /** The key's name, if it differs from the component's. */
  String name() default "";

  /** The default, as it would be written in the file; empty when there is none. */
  String fallback() default "";

  /** What omitting the key means; the constructor then gets null for the component. */
  String unset() default "";

  /**
   * Whether writing the default differs from omitting the key. An omitted key is then rendered as a
   * comment, so that the output keeps its meaning when it is loaded.
   */
  boolean countsWhenWritten() default false;

  /** The minimum value, or 1 for a string or list that cannot be empty; empty for no bound. */
  String min() default "";

  /** The maximum value or length; empty for no bound. */
  String max() default "";

  /** What zero stands for; zero is then allowed besides {@link #min()} to {@link #max()}. */
  String zero() default "";

  /** Whether a whole number is an amount of bytes, written like {@code 64KiB}. */
  boolean bytes() default false;

  /** The values of {@code type}, the record's first key, that allow this key. */
  String[] onlyFor() default {};

  /**
   * Whether the component's keys are merged into its record's, instead of nested below a key. The
   * component is a record, or a map with one key for each constant of an enum, for each {@link
   * SectionProvider}, or from a {@link #source}.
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

  /** The severity of a misspelling of this key, where unknown keys are warnings. */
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
