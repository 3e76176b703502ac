package io.starling.router.scenario;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A test that is played only where messages become bytes. */
@PlayedIn({Topology.ONE_LOOP_ENCODED, Topology.THREE_LOOPS_ENCODED, Topology.THREE_NODES_ENCODED})
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@interface PlayedEncoded {}
