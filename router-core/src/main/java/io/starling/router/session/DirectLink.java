package io.starling.router.session;

import io.starling.router.port.Link;

/** A link inside the router, which has no queue and reads nothing. */
interface DirectLink extends Link {

  @Override
  default long queuedBytes() {
    return 0;
  }

  @Override
  default void pauseReading() {}

  @Override
  default void resumeReading() {}
}
