package io.starling.store.log;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Replaces the payloads of some frames in a full segment. The new payloads have the same length, so
 * indexes and running readers stay valid. The segment is copied and renamed, because a power cut
 * during a write in place would damage the neighboring frames.
 */
record SegmentRewrite(Disk disk, Segment segment) {

  private static final int BUFFER = 64 << 10;

  /**
   * Rewrites the segment, completely or not at all.
   *
   * @param numbers the frames to replace, by their offset in the file
   */
  void replace(SortedMap<Long, Long> numbers, Function<Frame, ByteBuffer> payloads)
      throws IOException {
    String copy = segment.name() + Names.UNFINISHED;
    disk.delete(copy);
    try {
      try (DiskFile from = disk.open(segment.name());
          DiskFile to = disk.create(copy)) {
        long copied = 0;
        for (var frame : numbers.entrySet()) {
          copy(from, to, copied, frame.getKey());
          ByteBuffer replacement = replaced(read(from, frame.getKey(), frame.getValue()), payloads);
          copied = frame.getKey() + replacement.remaining();
          to.write(frame.getKey(), replacement);
        }
        copy(from, to, copied, from.size());
        to.sync();
      }
      disk.rename(copy, segment.name());
    } finally {
      disk.delete(copy);
    }
    disk.syncDirectory();
  }

  private Frame read(DiskFile file, long offset, long number) throws IOException {
    Frame frame = new FrameReader(file, offset, Frame.HEADER).next(number);
    if (frame == null) {
      throw new DamagedException(disk.locate(segment.name()), offset, "the record cannot be read");
    }
    return frame;
  }

  private static ByteBuffer replaced(Frame frame, Function<Frame, ByteBuffer> payloads) {
    int length = frame.payload().remaining();
    ByteBuffer payload = payloads.apply(frame);
    if (payload.remaining() != length) {
      throw new IllegalStateException(payload.remaining() + " bytes cannot replace " + length);
    }
    ByteBuffer bytes = ByteBuffer.allocate(Frame.HEADER + length);
    Frame.write(frame.number(), frame.durable(), frame.kind(), payload, bytes);
    return bytes.flip();
  }

  private static void copy(DiskFile from, DiskFile to, long start, long end) throws IOException {
    for (long at = start; at < end; at += BUFFER) {
      ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(BUFFER, end - at));
      from.read(at, buffer);
      to.write(at, buffer.flip());
    }
  }
}
