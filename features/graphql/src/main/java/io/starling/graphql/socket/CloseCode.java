package io.starling.graphql.socket;

/** The reasons for closing a WebSocket. Clients reconnect after the first four. */
enum CloseCode {
  GOING_AWAY(1001),
  RESTART(1012),
  TRY_AGAIN_LATER(1013),
  FORBIDDEN(4403),
  TOO_BIG(1009),
  BAD_REQUEST(4400),
  UNAUTHORIZED(4401),
  INIT_TIMEOUT(4408),
  DUPLICATE_ID(4409),
  DUPLICATE_INIT(4429);

  final int number;

  CloseCode(int number) {
    this.number = number;
  }
}
