/**
 * Traffic statistics: message rates, the busiest sessions and URIs, and the slowest calls. The
 * loops record them, so nothing here depends on a loop.
 *
 * <p>Threads: as each class says.
 */
@NullMarked
package io.starling.router.diagnostics.traffic;

import org.jspecify.annotations.NullMarked;
