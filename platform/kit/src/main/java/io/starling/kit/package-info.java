/**
 * Where a feature plugs in to a node: a gateway, an endpoint or a bridge to another system.
 *
 * <p>Start here: {@link io.starling.kit.FeatureProvider}, {@link io.starling.kit.Feature} and
 * {@link io.starling.kit.FeatureContext}.
 */
@NullMarked
package io.starling.kit;

import org.jspecify.annotations.NullMarked;
