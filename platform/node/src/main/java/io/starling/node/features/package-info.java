/** How a node hosts the installed features, and the features that every node has. */
@NullMarked
package io.starling.node.features;

import org.jspecify.annotations.NullMarked;
