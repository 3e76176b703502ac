package io.starling.cluster.wire;

import static io.starling.cluster.wire.Frames.AWAITED;
import static io.starling.cluster.wire.Frames.DURABLE_EXCLUSION;
import static io.starling.cluster.wire.Frames.ERROR;
import static io.starling.cluster.wire.Frames.INTERRUPT;
import static io.starling.cluster.wire.Frames.MORE;
import static io.starling.cluster.wire.Frames.NEWS;
import static io.starling.cluster.wire.Frames.PASSTHRU;
import static io.starling.cluster.wire.Frames.PROCEDURE;
import static io.starling.cluster.wire.Frames.PROGRESS;
import static io.starling.cluster.wire.Frames.RECEIVERS;
import static io.starling.cluster.wire.Frames.RECEIVE_PROGRESS;
import static io.starling.cluster.wire.Frames.RETAINED;
import static io.starling.cluster.wire.Frames.TIMEOUT;
import static io.starling.cluster.wire.Frames.TOLD;
import static io.starling.cluster.wire.Frames.TO_CLIENT;

import io.netty.buffer.ByteBuf;
import io.starling.router.port.IngressWait;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Accepted;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Continued;
import io.starling.router.port.NodeMessage.Failed;
import io.starling.router.port.NodeMessage.Offered;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.NodeMessage.Rejected;
import io.starling.router.port.NodeMessage.Relayed;
import io.starling.router.port.NodeMessage.Released;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.port.NodeMessage.Yielded;
import io.starling.router.port.Retained;
import io.starling.router.port.Told;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.YieldOptions;
import org.jspecify.annotations.Nullable;

/**
 * Reads the frames of another node's {@link LaneWriter}. Each data connection has its own, because
 * it holds the connection's name slots. Client input is not validated again: the other node has
 * checked it.
 *
 * <p>Threads: belongs to one thread.
 */
public final class LaneReader {

  /** The maximum length of a frame, without its length prefix. */
  public static final int LENGTH_MAX = 1 << 27;

  private final FrameReader frame = new FrameReader();

  /** Makes the reader of a new connection. */
  public LaneReader() {}

  /**
   * Reads a frame.
   *
   * @param buffer the message's payload borrows it, and must be retained to be kept
   * @param index the frame's start, after the length prefix
   * @return null for a type that may be ignored
   * @throws WireViolation if the frame is malformed
   */
  public @Nullable NodeMessage read(ByteBuf buffer, int index, int length) {
    frame.begin(buffer, index, length);
    try {
      int type = frame.octet();
      return type < Frames.MAY_BE_IGNORED ? message(type, frame.octet()) : null;
    } finally {
      frame.release();
    }
  }

  private NodeMessage message(int type, int flags) {
    return switch (type) {
      case Frames.PUBLISHED -> published(flags);
      case Frames.OFFERED -> offered(flags);
      case Frames.CONTINUED -> {
        check(flags, MORE);
        yield new Continued(frame.varint(), frame.id(), flags == MORE, frame.payload());
      }
      case Frames.RELEASED -> {
        check(flags, INTERRUPT);
        yield withoutPayload(
            new Released(
                frame.varint(),
                frame.id(),
                flags == INTERRUPT ? LaneWriter.MODES.constant(frame.octet()) : null));
      }
      case Frames.ACCEPTED -> {
        check(flags, 0);
        yield withoutPayload(new Accepted(frame.varint()));
      }
      case Frames.REJECTED -> {
        check(flags, 0);
        yield new Rejected(
            frame.varint(), LaneWriter.REASONS.constant(frame.octet()), frame.payload());
      }
      case Frames.YIELDED -> {
        check(flags, PASSTHRU | PROGRESS);
        yield new Yielded(frame.varint(), yieldOptions(flags), frame.payload());
      }
      case Frames.FAILED -> failed(flags);
      case Frames.ASKED -> {
        check(flags, 0);
        yield new Asked(frame.varint(), frame.name(), frame.name(), frame.payload());
      }
      case Frames.REPLIED -> {
        check(flags, ERROR);
        yield new Replied(frame.varint(), flags == ERROR ? frame.name() : null, frame.payload());
      }
      case Frames.RELAYED -> {
        check(flags, TO_CLIENT);
        yield new Relayed(
            frame.varint(),
            flags == TO_CLIENT,
            LaneWriter.STEPS.constant(frame.octet()),
            frame.payload());
      }
      default -> throw new WireViolation("expected a call or an event, found type " + type);
    };
  }

  private Published published(int flags) {
    check(flags, TOLD | RECEIVERS | RETAINED | AWAITED | DURABLE_EXCLUSION);
    return new Published(
        frame.name(),
        frame.id(),
        frame.name(),
        (flags & RECEIVERS) == 0 ? Receivers.ALL : ReceiversCodec.read(frame),
        (flags & TOLD) == 0 ? Told.NOTHING : ToldCodec.read(frame),
        (flags & RETAINED) == 0 ? null : retained(),
        (flags & AWAITED) == 0 ? null : new IngressWait(frame.varint(), frame.varint()),
        (flags & DURABLE_EXCLUSION) != 0,
        frame.payload());
  }

  private Retained retained() {
    int flags = frame.octet();
    check(flags, NEWS);
    return new Retained(frame.id(), frame.varint(), frame.varint(), (flags & NEWS) != 0);
  }

  private Offered offered(int flags) {
    check(flags, TOLD | PROCEDURE | TIMEOUT | RECEIVE_PROGRESS | MORE);
    return new Offered(
        frame.varint(),
        frame.name(),
        frame.id(),
        frame.id(),
        (flags & PROCEDURE) == 0 ? null : frame.name(),
        (flags & TOLD) == 0 ? Told.NOTHING : ToldCodec.read(frame),
        (flags & RECEIVE_PROGRESS) != 0,
        (flags & MORE) != 0,
        (flags & TIMEOUT) == 0 ? 0 : frame.varint(),
        frame.payload());
  }

  private YieldOptions yieldOptions(int flags) {
    return YieldOptions.of((flags & PROGRESS) != 0, passthru(flags));
  }

  private Failed failed(int flags) {
    check(flags, PASSTHRU);
    long call = frame.varint();
    return new Failed(call, ErrorDetails.of(passthru(flags)), frame.name(), frame.payload());
  }

  private @Nullable Passthru passthru(int flags) {
    return (flags & PASSTHRU) == 0 ? null : PassthruCodec.read(frame);
  }

  private NodeMessage withoutPayload(NodeMessage message) {
    if (!frame.payload().isEmpty()) {
      throw new WireViolation("expected no payload, found one");
    }
    return message;
  }

  private static void check(int flags, int known) {
    if ((flags & ~known) != 0) {
      throw new WireViolation(
          "expected only the flags 0x"
              + Integer.toHexString(known)
              + ", found 0x"
              + Integer.toHexString(flags));
    }
  }
}
