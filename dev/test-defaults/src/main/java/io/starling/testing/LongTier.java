package io.starling.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Moves a test to {@code ./mvnw verify -Plong}, which runs on a schedule. On a method, it overrides
 * {@link FullTier} on the class.
 */
@Tag(TierGuard.LONG)
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface LongTier {}
