package io.starling.wamp.serializer;

import io.netty.buffer.ByteBuf;
import io.starling.wamp.message.BadRequest;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.ProtocolViolation;
import org.jspecify.annotations.Nullable;

/** Identifies the request of a message that cannot be parsed completely. */
final class BadRequestReader {

  private final TokenReader tokens;
  private final FieldReader fields;

  BadRequestReader(TokenReader tokens, FieldReader fields) {
    this.tokens = tokens;
    this.fields = fields;
  }

  /** Returns the request of a client's message, or null if it cannot be answered. */
  @Nullable BadRequest read(ByteBuf frame) {
    tokens.begin(frame, frame.readerIndex(), frame.readableBytes());
    try {
      MessageType type = fields.begin();
      return isAnswerable(type)
          ? new BadRequest(
              type, fields.id("Request"), type != MessageType.PUBLISH || isAcknowledged())
          : null;
    } catch (ProtocolViolation unreadable) {
      return null;
    }
  }

  private boolean isAnswerable(MessageType type) {
    return switch (type) {
      case CALL, CANCEL, PUBLISH, SUBSCRIBE, UNSUBSCRIBE, REGISTER, UNREGISTER, YIELD -> true;
      case ERROR -> fields.messageType("RequestType") == MessageType.INVOCATION;
      default -> false;
    };
  }

  /** Returns whether the options have a truthy {@code acknowledge}, of any type. */
  private boolean isAcknowledged() {
    try {
      fields.element("Options");
      if (tokens.next() != ValueKind.DICT) {
        return false;
      }
      while (tokens.more()) {
        tokens.nextKey();
        if (Key.of(tokens.text, tokens.textStart, tokens.textLength) == Key.ACKNOWLEDGE) {
          return isTrue(tokens.next());
        }
        tokens.skip();
      }
      return false;
    } catch (ProtocolViolation unreadable) {
      return false;
    }
  }

  private boolean isTrue(ValueKind found) {
    return switch (found) {
      case NULL -> false;
      case BOOL -> tokens.bool;
      case INTEGER -> tokens.integer != 0;
      default -> true;
    };
  }
}
