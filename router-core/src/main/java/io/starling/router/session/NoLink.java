package io.starling.router.session;

import io.starling.router.port.CloseCause;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.wamp.message.Message;
import org.jspecify.annotations.Nullable;

/** The link of a peer that receives no messages. */
enum NoLink implements DirectLink {
  INSTANCE;

  @Override
  public SendResult send(Message message, @Nullable SharedFrames frames) {
    throw new IllegalStateException("nobody takes " + message.type());
  }

  @Override
  public void close(CloseCause cause) {}
}
