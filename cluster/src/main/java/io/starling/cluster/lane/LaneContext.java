package io.starling.cluster.lane;

import io.starling.cluster.port.Core;
import io.starling.cluster.port.Counts;
import io.starling.router.port.RemoteNode;
import io.starling.transport.link.NettyLoop;

/**
 * The dependencies of one data connection.
 *
 * @param loop the loop that the connection runs on
 * @param core handles the messages that arrive
 * @param node the other end
 * @param counts the counters of that node
 * @param isCompressed whether this end compresses its output
 */
public record LaneContext(
    NettyLoop loop,
    int loopNumber,
    Core core,
    RemoteNode node,
    Counts counts,
    LaneLimits limits,
    boolean isCompressed) {}
