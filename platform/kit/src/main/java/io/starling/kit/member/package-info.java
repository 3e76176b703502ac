/**
 * Knows which members of a cluster support a capability, so that a feature can wait for the end of
 * a rolling upgrade, or exchange requests with those members.
 *
 * <p>Start here: {@link io.starling.kit.member.StoredCapability}.
 *
 * <p>Threads: safe for all.
 */
@NullMarked
package io.starling.kit.member;

import org.jspecify.annotations.NullMarked;
