package io.starling.mqtt;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The normative statements that a test checks, by their numbers without {@code MQTT-}. */
@Retention(RetentionPolicy.RUNTIME)
@interface Must {

  /** Statements of MQTT 3.1.1, separated by spaces. */
  String v3() default "";

  /** Statements of MQTT 5, separated by spaces. */
  String v5() default "";
}
