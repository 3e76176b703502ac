/**
 * Links between nodes: how they find each other, prove themselves, and what they send over which
 * connection.
 *
 * <pre>
 *   {@link io.starling.cluster.link.Mesh}       all links of this node, on one thread
 *     {@link io.starling.cluster.link.AddressBook}  where others may be, and when to try
 *     {@link io.starling.cluster.link.Handshake}    who they are
 *     {@link io.starling.cluster.link.NodeLink}     one of them: control connection and lanes
 *       {@link io.starling.cluster.lane.Lane}       a connection for calls and events, on a loop
 * </pre>
 *
 * <p>Threads: all is confined to the mesh's event loop, but for lanes, which live on the router's
 * loops, and where it says otherwise. What decides has no sockets and no clock.
 */
@NullMarked
package io.starling.cluster.link;

import org.jspecify.annotations.NullMarked;
