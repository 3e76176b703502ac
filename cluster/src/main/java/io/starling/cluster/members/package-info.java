/**
 * Cluster membership: which nodes are members, and which are up.
 *
 * <p>Each node writes one record, its {@link io.starling.cluster.members.Member}, and sends it to
 * all. The records form the {@link io.starling.cluster.members.MemberTable}, an immutable value
 * that nodes merge. No node stores a verdict on another: whether a member is up follows from the
 * links that the records list as missing.
 *
 * <p>Start here: {@link io.starling.cluster.members.MemberTable}.
 */
@NullMarked
package io.starling.cluster.members;

import org.jspecify.annotations.NullMarked;
