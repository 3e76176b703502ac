/** A node's process on its host: files, ports, signals, the log and the start banner. */
@NullMarked
package io.starling.node.host;

import org.jspecify.annotations.NullMarked;
