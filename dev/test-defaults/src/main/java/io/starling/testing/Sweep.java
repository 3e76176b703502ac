package io.starling.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test whose size depends on the {@link Tier}, usually through {@link Seeds#sweep}. It runs
 * in its own tier, and again in each later tier.
 */
@Tag(TierGuard.SWEEP)
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Sweep {}
