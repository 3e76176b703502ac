package io.starling.cluster.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.router.port.NodeMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * The fuzz targets {@code lane} and {@code control}: any bytes of another node are messages or a
 * violation, whatever kind of buffer they are in. What is a message can be written, and is read as
 * the same one.
 *
 * <p>An input of {@code lane} is frames of one connection with an octet of length before each; one
 * of {@code control} is a frame. {@code dev/scripts/fuzz} has Jazzer call the static methods.
 */
public final class WireFuzz {

  private static boolean laneTarget;

  private WireFuzz() {}

  /** Takes the name of the target. */
  public static void fuzzerInitialize(String[] arguments) {
    laneTarget = arguments[0].equals("lane");
  }

  /** Checks one input. */
  public static void fuzzerTestOneInput(byte[] input) {
    if (laneTarget) {
      lane(input);
    } else {
      control(input);
    }
  }

  static void lane(byte[] input) {
    ByteBuf direct = Unpooled.directBuffer().writeBytes(input);
    try {
      List<NodeMessage> messages = new ArrayList<>();
      String violation = frames(Unpooled.wrappedBuffer(input), messages);
      List<NodeMessage> others = new ArrayList<>();
      require(violation.equals(frames(direct, others)), "the kind of buffer makes a difference");
      String written = written(messages);
      require(written.equals(written(others)), "the kind of buffer makes a difference");
      // Sets have found their order when they have been read from what we write ourselves.
      String again = written(read(written));
      require(again.equals(written(read(again))), "messages differ when they are read again");
    } finally {
      direct.release();
    }
  }

  static void control(byte[] input) {
    ControlMessage message;
    try {
      message = ControlCodec.read(Unpooled.wrappedBuffer(input), 0, input.length);
    } catch (WireViolation _) {
      return;
    }
    if (message != null) {
      ByteBuf out = Unpooled.buffer();
      ControlCodec.write(message, out);
      int length = out.readInt();
      require(length == out.readableBytes(), "the length is wrong");
      require(
          message.equals(ControlCodec.read(out, Integer.BYTES, length)),
          "a message differs when it is read again");
    }
  }

  /** Reads frames up to the first violation, whose text is returned. */
  private static String frames(ByteBuf in, List<NodeMessage> messages) {
    LaneReader reader = new LaneReader();
    try {
      while (in.isReadable()) {
        int length = Math.min(in.readUnsignedByte(), in.readableBytes());
        NodeMessage message = reader.read(in, in.readerIndex(), length);
        if (message != null) {
          messages.add(message);
        }
        in.skipBytes(length);
      }
      return "";
    } catch (WireViolation violation) {
      return violation.text();
    }
  }

  private static String written(List<NodeMessage> messages) {
    LaneWriter writer = new LaneWriter();
    ByteBuf out = Unpooled.buffer();
    messages.forEach(message -> writer.write(message, out));
    return ByteBufUtil.hexDump(out);
  }

  private static List<NodeMessage> read(String frames) {
    ByteBuf in = Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(frames));
    LaneReader reader = new LaneReader();
    List<NodeMessage> messages = new ArrayList<>();
    while (in.isReadable()) {
      int length = in.readInt();
      messages.add(reader.read(in, in.readerIndex(), length));
      in.skipBytes(length);
    }
    return messages;
  }

  private static void require(boolean holds, String complaint) {
    if (!holds) {
      throw new AssertionError(complaint);
    }
  }
}
