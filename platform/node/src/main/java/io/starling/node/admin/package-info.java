/** What operators use: a node's procedures, probes, metrics and reloads. */
@NullMarked
package io.starling.node.admin;

import org.jspecify.annotations.NullMarked;
