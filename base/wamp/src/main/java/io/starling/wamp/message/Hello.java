package io.starling.wamp.message;

import io.starling.wamp.uri.Uri;

/**
 * HELLO: a client opens a session.
 *
 * @param realm the realm to join, or {@link #NO_REALM}
 * @param details the client's roles, identity and options
 */
public record Hello(Uri realm, HelloDetails details) implements Message {

  /** Stands for a null realm, with which a client leaves the choice to the router. */
  public static final Uri NO_REALM = Uri.of("");

  @Override
  public MessageType type() {
    return MessageType.HELLO;
  }
}
