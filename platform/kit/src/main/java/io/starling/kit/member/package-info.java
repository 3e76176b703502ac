/**
 * Stores sets of cluster members, and exchanges requests with a feature's counterparts on other
 * nodes.
 *
 * <p>Start here: {@link io.starling.kit.member.Peers}.
 *
 * <p>Threads: safe for all.
 */
@NullMarked
package io.starling.kit.member;

import org.jspecify.annotations.NullMarked;
