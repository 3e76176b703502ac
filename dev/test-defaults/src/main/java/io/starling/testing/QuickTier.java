package io.starling.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Keeps a test in {@code ./mvnw verify}, although it starts a whole node or a process. On a method,
 * it overrides the tier of the class. Other tests are in this tier without an annotation.
 */
@Tag(TierGuard.QUICK)
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface QuickTier {}
