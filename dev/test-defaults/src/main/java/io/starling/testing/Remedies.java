package io.starling.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test that causes an alarm, does exactly what the alarm or its row in the manual says, and
 * sees the alarm end. {@code AlarmsPageTest} requires such a test for every alarm.
 */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.METHOD)
public @interface Remedies {
  /** Returns the alarms' names, which must be string literals. */
  String[] value();
}
