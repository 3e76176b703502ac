package io.starling.simulator;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs each test, with its {@code BeforeEach} and {@code AfterEach} methods, in a new {@link
 * Simulation}. The seed is 1 unless {@code -Dseed} sets another. Use {@link VirtualWait#await} in
 * place of Awaitility.
 *
 * <p>The methods run on a second instance of the test class, from a {@link SimulatingClassLoader}.
 * That instance gets the arguments and the {@code TempDir} fields, but no other state of JUnit's
 * instance.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(VirtualTimeExtension.class)
@ResourceLock("io.starling.simulator.Simulation")
public @interface InVirtualTime {}
