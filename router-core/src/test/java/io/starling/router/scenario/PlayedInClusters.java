package io.starling.router.scenario;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A test that is played only on several nodes. */
@PlayedIn({Topology.TWO_NODES, Topology.THREE_NODES_ENCODED})
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@interface PlayedInClusters {}
