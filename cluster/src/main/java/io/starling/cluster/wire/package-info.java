/**
 * The wire format of the cluster protocol. The messages, with their types and fields, are listed in
 * {@code docs/internals/cluster-protocol.md}.
 *
 * <pre>
 *   control connection   length u32, type u8, numbered fields      {@link io.starling.cluster.wire.FieldWriter}
 *   data connection      length u32, type u8, flags u8, fields, payload
 * </pre>
 *
 * <p>The length excludes its own four bytes, and is at most {@link
 * io.starling.cluster.wire.ControlCodec#LENGTH_MAX} and {@link
 * io.starling.cluster.wire.LaneReader#LENGTH_MAX}. Integers are big-endian. A node ignores unknown
 * types from 0x80 up. Other new types and flags need a new protocol version. An empty frame ends a
 * connection that is being replaced or paused.
 *
 * <p>The fields of data frames have no numbers. Each is mandatory, or marked by a flag:
 *
 * <pre>
 *   number      varint: seven bits an octet, the lowest first, the highest bit set in all but the last
 *   id          u64
 *   name        u16, then perhaps the length as number, and UTF-8
 *                 0x0000 + slot   the name that has the slot
 *                 0x1000 + slot   the name follows, and has the slot from now on
 *                 0x2000          the name follows, and gets no slot
 *   passthru    u8, the name of the scheme; 1 name of the serializer, 2 of the cipher, 4 of the key
 *   told        u8; 1 id of the caller or publisher, 2 name authid, 4 name authrole,
 *                 8 number trustlevel, 16 passthru, 32 length and dict of attributes in CBOR
 *   receivers   u8; 1 ids, 2 authids, 4 authroles to leave out, 8 ids, 16 authids, 32 authroles that
 *                 may receive; each the number of items, and these
 *   payload     u8; 0 for none, 1 JSON, 2 MessagePack, 3 CBOR, then the lengths of positional and
 *                 keyword arguments as numbers, and both as they were received
 * </pre>
 *
 * <p>A data connection has 4,096 slots in each direction, for names of at most 768 bytes. The
 * sender assigns them, and may reassign one at any time. A name in use is thus sent once, and the
 * receiver gets the same {@link io.starling.wamp.uri.Uri} each time.
 *
 * <p>Start here: {@link io.starling.cluster.wire.LaneWriter}, {@link
 * io.starling.cluster.wire.LaneReader}, {@link io.starling.cluster.wire.ControlMessage}.
 */
@NullMarked
package io.starling.cluster.wire;

import org.jspecify.annotations.NullMarked;
