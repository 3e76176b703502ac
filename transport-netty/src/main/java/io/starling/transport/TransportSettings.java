package io.starling.transport;

import io.starling.transport.limits.ConnectionLimits;
import io.starling.transport.limits.MessageLimits;
import io.starling.transport.limits.ReceiveLimits;
import io.starling.transport.limits.SendLimits;
import io.starling.transport.limits.SilenceLimits;
import io.starling.transport.link.LinkSettings;
import java.time.Duration;

/**
 * Settings for all listeners and connections of a transport.
 *
 * @param sockets the I/O settings; the number of loops comes from the router
 * @param messages limits incoming messages, to between 512 and 2^26 bytes; a raw socket can only
 *     announce a power of two, and rounds down
 * @param receiving limits partly received messages
 * @param sending limits the output queued for slow clients; above it, the slowest are disconnected
 * @param silence the timeouts for silent clients
 * @param connections limits the number of connections
 * @param loopbackFree whether loopback addresses are exempt from per-address limits
 * @param closeTimeout how long a client has to complete the closing handshake
 */
public record TransportSettings(
    SocketSettings sockets,
    MessageLimits messages,
    ReceiveLimits receiving,
    SendLimits sending,
    SilenceLimits silence,
    ConnectionLimits connections,
    boolean loopbackFree,
    Duration closeTimeout) {

  public static final TransportSettings DEFAULT =
      new TransportSettings(
          SocketSettings.DEFAULT,
          MessageLimits.DEFAULT,
          ReceiveLimits.DEFAULT,
          SendLimits.DEFAULT,
          SilenceLimits.DEFAULT,
          ConnectionLimits.DEFAULT,
          false,
          LinkSettings.CLOSE_TIMEOUT);

  public TransportSettings with(SocketSettings other) {
    return new TransportSettings(
        other, messages, receiving, sending, silence, connections, loopbackFree, closeTimeout);
  }

  public TransportSettings with(MessageLimits other) {
    return new TransportSettings(
        sockets, other, receiving, sending, silence, connections, loopbackFree, closeTimeout);
  }

  public TransportSettings with(ReceiveLimits other) {
    return new TransportSettings(
        sockets, messages, other, sending, silence, connections, loopbackFree, closeTimeout);
  }

  public TransportSettings with(SendLimits other) {
    return new TransportSettings(
        sockets, messages, receiving, other, silence, connections, loopbackFree, closeTimeout);
  }

  public TransportSettings with(SilenceLimits other) {
    return new TransportSettings(
        sockets, messages, receiving, sending, other, connections, loopbackFree, closeTimeout);
  }

  public TransportSettings with(ConnectionLimits other) {
    return new TransportSettings(
        sockets, messages, receiving, sending, silence, other, loopbackFree, closeTimeout);
  }

  public TransportSettings withLoopbackFree(boolean isFree) {
    return new TransportSettings(
        sockets, messages, receiving, sending, silence, connections, isFree, closeTimeout);
  }

  public TransportSettings withCloseTimeout(Duration other) {
    return new TransportSettings(
        sockets, messages, receiving, sending, silence, connections, loopbackFree, other);
  }
}
