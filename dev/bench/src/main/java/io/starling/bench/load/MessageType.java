package io.starling.bench.load;

/** The codes of the WAMP messages that the generator uses. */
final class MessageType {
  static final int HELLO = 1;
  static final int WELCOME = 2;
  static final int ABORT = 3;
  static final int CHALLENGE = 4;
  static final int AUTHENTICATE = 5;
  static final int GOODBYE = 6;
  static final int ERROR = 8;
  static final int PUBLISH = 16;
  static final int PUBLISHED = 17;
  static final int SUBSCRIBE = 32;
  static final int SUBSCRIBED = 33;
  static final int EVENT = 36;
  static final int CALL = 48;
  static final int RESULT = 50;
  static final int REGISTER = 64;
  static final int REGISTERED = 65;
  static final int UNREGISTER = 66;
  static final int UNREGISTERED = 67;
  static final int INVOCATION = 68;
  static final int YIELD = 70;
  static final int RECEIVED = 256;

  private MessageType() {}

  static IllegalStateException unexpected(int type) {
    return new IllegalStateException("unexpected message type " + type);
  }
}
