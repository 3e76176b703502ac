package io.starling.administration;

import io.starling.router.port.ArgumentLimit;
import org.jspecify.annotations.Nullable;

/**
 * A positional or keyword argument of a procedure.
 *
 * @param name also used in HTTP queries and bodies
 * @param isOptional whether it may be missing; keyword arguments always may
 * @param isSecret whether the audit log must omit it
 */
public record Argument(
    String name, Kind kind, boolean isOptional, ArgumentLimit limit, boolean isSecret) {

  /** The type of an argument. */
  public enum Kind {
    /** A string. */
    TEXT,
    /** An integer. */
    NUMBER,
    /** A string such as {@code 5s}, or an integer number of seconds. */
    DURATION,
    /** An ISO 8601 string with a date, a time and an offset. */
    INSTANT,
    /** An {@link #INSTANT}, or an integer number of milliseconds since 1970. */
    UNIX_MILLIS,
    /** True or false. */
    FLAG,
    /** A list. */
    ARRAY,
    /** An object. Over HTTP, it is the body. */
    OBJECT,
    /**
     * An object, or its source text so that errors have line numbers. Over HTTP, it is the body.
     */
    DOCUMENT
  }

  private Argument(String name, Kind kind) {
    // Any object or document can contain a secret.
    this(
        name,
        kind,
        false,
        kind == Kind.DOCUMENT ? ArgumentLimit.NONE : ArgumentLimit.DEFAULT,
        kind == Kind.DOCUMENT || kind == Kind.OBJECT);
  }

  public static Argument text(String name) {
    return new Argument(name, Kind.TEXT);
  }

  public static Argument number(String name) {
    return new Argument(name, Kind.NUMBER);
  }

  /** Returns an argument for {@link AdminCall#secondsKeyword}. */
  public static Argument duration(String name) {
    return new Argument(name, Kind.DURATION);
  }

  /** Returns an argument for {@link AdminCall#instantKeyword}. */
  public static Argument instant(String name) {
    return new Argument(name, Kind.INSTANT);
  }

  /** Returns an argument for {@link AdminCall#unixMillisKeyword}. */
  public static Argument unixMillis(String name) {
    return new Argument(name, Kind.UNIX_MILLIS);
  }

  public static Argument flag(String name) {
    return new Argument(name, Kind.FLAG);
  }

  public static Argument array(String name) {
    return new Argument(name, Kind.ARRAY);
  }

  public static Argument object(String name) {
    return new Argument(name, Kind.OBJECT);
  }

  public static Argument document(String name) {
    return new Argument(name, Kind.DOCUMENT);
  }

  /** Returns an optional copy of this argument. */
  public Argument optional() {
    return new Argument(name, kind, true, limit, isSecret);
  }

  /** Returns this argument with another maximum size. */
  public Argument limitedTo(ArgumentLimit other) {
    return new Argument(name, kind, isOptional, other, isSecret);
  }

  /** Returns this argument as one that holds a credential or a payload. */
  public Argument secret() {
    return new Argument(name, kind, isOptional, limit, true);
  }

  /** Refuses a value that is too large. */
  void checkSize(@Nullable Object value) {
    String excess = limit.excess(value);
    if (excess != null) {
      throw AdminException.invalid(name + ": " + excess);
    }
  }
}
