/**
 * A realm's histories at run time: searching them, reading them in pages, and following them.
 *
 * <p>Start here: {@link io.starling.router.history.Histories}. The broker records events into them
 * and connects followers to its subscriptions.
 *
 * <p>Threads: as each class says.
 */
@NullMarked
package io.starling.router.history;

import org.jspecify.annotations.NullMarked;
