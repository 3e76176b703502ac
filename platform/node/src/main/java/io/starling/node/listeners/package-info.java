/** A node's router, event loops and listeners. */
@NullMarked
package io.starling.node.listeners;

import org.jspecify.annotations.NullMarked;
