/**
 * The features of a node. Start here: {@link io.starling.distribution.feature.FeatureSettings} has
 * them all, and a new one plugs in there.
 *
 * <p>Each feature's module declares its settings. The exception is trace export, whose module is
 * loaded only when it is configured.
 */
@NullMarked
package io.starling.distribution.feature;

import org.jspecify.annotations.NullMarked;
