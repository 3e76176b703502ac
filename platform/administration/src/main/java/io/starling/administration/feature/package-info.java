/**
 * Where a feature plugs in to a node: a gateway, an endpoint or a bridge to another system.
 *
 * <p>Start here: {@link io.starling.administration.feature.Feature}.
 */
@NullMarked
package io.starling.administration.feature;

import org.jspecify.annotations.NullMarked;
