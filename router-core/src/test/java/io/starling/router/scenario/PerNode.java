package io.starling.router.scenario;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A test that is played only on a single node, because nodes do not share its subject. */
@PlayedIn({
  Topology.ONE_LOOP,
  Topology.TWO_LOOPS,
  Topology.ONE_LOOP_ENCODED,
  Topology.THREE_LOOPS_ENCODED
})
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@interface PerNode {

  /** The subject. */
  String value();
}
