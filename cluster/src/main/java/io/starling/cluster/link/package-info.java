/**
 * Links between nodes: discovery, authentication, and the control and data connections.
 *
 * <pre>
 *   {@link io.starling.cluster.link.Mesh}       all links of this node, on one thread
 *     {@link io.starling.cluster.link.AddressBook}  addresses, and when to dial them
 *     {@link io.starling.cluster.link.Handshake}    authenticates a node
 *     {@link io.starling.cluster.link.NodeLink}     one link: control connection and lanes
 *       {@link io.starling.cluster.lane.Lane}       a connection for calls and events, on a loop
 * </pre>
 *
 * <p>Threads: confined to the mesh's event loop unless stated otherwise. Lanes run on the router's
 * loops. The decision logic uses no sockets or clocks.
 */
@NullMarked
package io.starling.cluster.link;

import org.jspecify.annotations.NullMarked;
