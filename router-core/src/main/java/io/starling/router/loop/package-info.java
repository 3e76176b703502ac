/**
 * One event loop's part of the core, and the mailboxes, which are the only way between loops.
 *
 * <p>Start here: {@link io.starling.router.loop.Loop}, {@link io.starling.router.loop.Outputs},
 * {@link io.starling.router.loop.Mailbox}.
 *
 * <p>Threads: everything belongs to the loop's thread, except posting to a mailbox.
 */
@NullMarked
package io.starling.router.loop;

import org.jspecify.annotations.NullMarked;
