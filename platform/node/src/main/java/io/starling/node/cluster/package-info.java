/** How a node joins its cluster, and follows the members and their data. */
@NullMarked
package io.starling.node.cluster;

import org.jspecify.annotations.NullMarked;
