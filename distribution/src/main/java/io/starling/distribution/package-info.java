/** The {@code starling} command: the node with all features, and its packaging. */
@NullMarked
package io.starling.distribution;

import org.jspecify.annotations.NullMarked;
