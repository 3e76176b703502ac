package io.starling.tasks.run;

import io.starling.tasks.state.Lineage;
import io.starling.tasks.state.Lineage.Segment;
import io.starling.wamp.message.WampUris;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A follower's position in a task's state and output.
 *
 * @param stamp a hash of the task's state
 * @param segments the last two of its output's lineage. If a task has neither run, the follower
 *     starts over
 */
record Position(int stamp, List<Segment> segments) {

  private static final Pattern TEXT =
      Pattern.compile("[0-9a-f]{8}([0-9a-f]{16}[0-7][0-9a-f]{7}){0,2}");

  static Position of(int stamp, Lineage seen) {
    List<Segment> all = seen.segments();
    return new Position(stamp, all.subList(Math.max(0, all.size() - 2), all.size()));
  }

  static Position parse(String text) {
    if (!TEXT.matcher(text).matches()) {
      throw new TaskRefusal(
          WampUris.INVALID_ARGUMENT, "after: expected the position of an earlier page");
    }
    ByteBuffer in = ByteBuffer.wrap(HexFormat.of().parseHex(text));
    int stamp = in.getInt();
    List<Segment> segments = new ArrayList<>();
    while (in.hasRemaining()) {
      segments.add(new Segment(in.getLong(), in.getInt()));
    }
    return new Position(stamp, segments);
  }

  String text() {
    HexFormat hex = HexFormat.of();
    return hex.toHexDigits(stamp)
        + segments.stream()
            .map(it -> hex.toHexDigits(it.run()) + hex.toHexDigits(it.end()))
            .collect(Collectors.joining());
  }
}
