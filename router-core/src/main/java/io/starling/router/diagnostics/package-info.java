/**
 * Message traces and losses, for administrators.
 *
 * <p>Threads: as each class says.
 */
@NullMarked
package io.starling.router.diagnostics;

import org.jspecify.annotations.NullMarked;
