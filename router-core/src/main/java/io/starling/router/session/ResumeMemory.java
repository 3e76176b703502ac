package io.starling.router.session;

import io.starling.router.loop.MemoryLease;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.wamp.uri.Uri;

/**
 * The memory for the unacknowledged messages of a realm's resumable sessions on one loop. Connected
 * and detached sessions have separate shares, so clients that never acknowledge cannot take the
 * memory that a detached session needs.
 *
 * @param limits the realm's own limits for detached sessions, shared by all loops
 */
record ResumeMemory(MemoryLease connected, MemoryLease detached, DetachedSessions limits) {

  static ResumeMemory of(MemoryBudget budget, Uri realm, DetachedSessions limits) {
    return new ResumeMemory(
        new MemoryLease(budget.account(realm, MemoryHolder.RESUME_BUFFERS)),
        new MemoryLease(budget.account(realm, MemoryHolder.DETACHED_SESSIONS)),
        limits);
  }
}
