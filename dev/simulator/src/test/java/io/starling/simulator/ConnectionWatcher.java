package io.starling.simulator;

import io.netty.channel.Channel;

/** Sees each new connection before its first byte, and can add handlers to it. */
public interface ConnectionWatcher {
  /** Takes the dialer's end on its event loop, with the names of both processes. */
  void connected(Channel channel, String dialer, String acceptor);
}
