/**
 * What administrators see of messages: those that pass, and those that were lost.
 *
 * <p>Threads: as each class says.
 */
@NullMarked
package io.starling.router.diagnostics;

import org.jspecify.annotations.NullMarked;
