package io.starling.simulator;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a static method that simulated code calls instead of a member of the JDK or of a library.
 * It has the member's name and parameters; the receiver of an instance method comes first.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Replaces {

  /** The name of constructors. */
  String CONSTRUCTOR = "<init>";

  /** The type that has the member. Calls through its subtypes are replaced too. */
  Class<?> value();

  /** The name of the member, if it is not the name of the marked method. */
  String member() default "";
}
