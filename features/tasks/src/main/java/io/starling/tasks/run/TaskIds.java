package io.starling.tasks.run;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Pattern;

/** Writes and reads ids as 32 hexadecimal digits. */
public final class TaskIds {

  private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

  private TaskIds() {}

  public static String text(UUID id) {
    return HexFormat.of().toHexDigits(id.getMostSignificantBits())
        + HexFormat.of().toHexDigits(id.getLeastSignificantBits());
  }

  /** Returns an id that no task has if the text is malformed. */
  public static UUID parse(String text) {
    return ID.matcher(text).matches() ? of(HexFormat.of().parseHex(text)) : new UUID(0, 0);
  }

  /** Returns the id in the first 16 bytes. */
  public static UUID of(byte[] bytes) {
    ByteBuffer halves = ByteBuffer.wrap(bytes);
    return new UUID(halves.getLong(), halves.getLong());
  }
}
