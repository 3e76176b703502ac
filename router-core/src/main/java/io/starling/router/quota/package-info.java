/**
 * Limits on clients' message rates and resource counts.
 *
 * <p>Start here: {@code LocalQuota} has a realm's limits on one loop, {@code SessionQuota} one
 * session's usage, and {@code Rate} the arithmetic.
 *
 * <p>Threads: a session's state and a realm's per-loop state are confined to their loop. The loops
 * share the usage of users, realms and addresses without locks.
 */
@NullMarked
package io.starling.router.quota;

import org.jspecify.annotations.NullMarked;
