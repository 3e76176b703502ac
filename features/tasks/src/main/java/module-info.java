/**
 * Tasks: calls that outlive their caller, their worker and their node.
 *
 * <p>Start here: {@link io.starling.tasks.TaskProvider}.
 */
module io.starling.tasks {
  requires static transitive org.jspecify;
  requires com.github.benmanes.caffeine;
  requires io.netty.buffer;
  requires io.starling.administration;
  requires io.starling.documents;
  requires io.starling.kit;
  requires io.starling.router;
  requires io.starling.security;
  requires io.starling.settings;
  requires io.starling.store;
  requires io.starling.wamp;
  requires org.slf4j;

  provides io.starling.kit.FeatureProvider with
      io.starling.tasks.TaskProvider;
}
