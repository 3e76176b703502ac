package io.starling.settings;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record, and the records nested in it, as the declaration of a document. Their keys are in
 * snake_case. Nested records inherit {@link #unknown} and {@link #digits}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface DocumentKeys {

  /**
   * How unknown keys are treated. New kinds use the default; the rest keep released files loading.
   */
  enum Unknown {
    /** An error. */
    ERROR,
    /** An error, unless it is a comment or is stored already. */
    MISTAKE,
    /** A warning, unless it looks like a misspelling. */
    WARNING,
    /** Accepted as the author's own key. A misspelling causes a warning. */
    ALLOWED
  }

  /** How unknown keys are treated. */
  Unknown unknown() default Unknown.ERROR;

  /** Keys that are accepted and have no meaning. */
  String[] ignored() default {};

  /** Keys that users are likely to try, each in the form {@code KEY: ERROR}. */
  String[] refused() default {};

  /** Whether a whole number can stand for a string in JSON and in calls too. */
  boolean digits() default false;

  /** Whether any value of the whole document can be an expression that names a variable. */
  boolean variables() default false;

  /** Matches the paths, such as {@code headers/accept}, of expressions that are sent as text. */
  String sentAsText() default "";
}
