package io.starling.cluster.antientropy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.cluster.antientropy.DurableMessage.Compared;
import io.starling.cluster.antientropy.DurableMessage.Doubted;
import io.starling.cluster.antientropy.DurableMessage.Held;
import io.starling.cluster.antientropy.DurableMessage.Noticed;
import io.starling.cluster.antientropy.DurableMessage.Part;
import io.starling.cluster.antientropy.DurableMessage.Seen;
import io.starling.cluster.antientropy.DurableMessage.Summed;
import io.starling.cluster.antientropy.DurableMessage.Wanted;
import io.starling.cluster.antientropy.DurableMessage.Written;
import io.starling.cluster.wire.FieldReader;
import io.starling.cluster.wire.FieldWriter;
import io.starling.cluster.wire.Octets;
import io.starling.cluster.wire.WireViolation;
import io.starling.store.Clock;
import io.starling.store.Delta;
import io.starling.store.Key;
import io.starling.store.MerkleTree;
import io.starling.store.Span;
import io.starling.store.WireForm;
import io.starling.store.Write;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the messages of store replication as numbered fields:
 *
 * <pre>
 *   1 kind   1 Written, 2 Seen, 3 Compared, 4 Wanted, 5 Part, 6 Doubted, 7 Summed, 8 Held,
 *            9 Noticed; others are ignored
 *   2 writes   3 clock   4 hash of a clock   5 key   6 delta    as {@link WireForm} writes them
 *   7 hash of contents   8 first key of a span   9 its end   10 a part of it: 1 first key, 2 hash
 *   11 a notice
 * </pre>
 */
public final class DurableCodec {

  private static final int WRITTEN = 1;
  private static final int SEEN = 2;
  private static final int COMPARED = 3;
  private static final int WANTED = 4;
  private static final int PART = 5;
  private static final int DOUBTED = 6;
  private static final int SUMMED = 7;
  private static final int HELD = 8;
  private static final int NOTICED = 9;

  private DurableCodec() {}

  public static byte[] write(DurableMessage message) {
    ByteBuf out = Unpooled.buffer();
    FieldWriter fields = new FieldWriter(out);
    switch (message) {
      case Written(List<Write> writes) -> {
        fields.integer(1, WRITTEN);
        fields.bytes(2, WireForm.of(writes));
      }
      case Noticed(Octets content) -> {
        fields.integer(1, NOTICED);
        fields.bytes(11, content.bytes());
      }
      case Seen(Clock clock) -> {
        fields.integer(1, SEEN);
        fields.bytes(3, WireForm.of(clock));
      }
      case Compared(long clock, long contents) -> {
        fields.integer(1, COMPARED);
        fields.integer(4, clock);
        fields.integer(7, contents);
      }
      case Doubted(Span span) -> {
        fields.integer(1, DOUBTED);
        write(span, fields);
      }
      case Summed(Span span, List<MerkleTree.Part> parts) -> {
        fields.integer(1, SUMMED);
        write(span, fields);
        for (MerkleTree.Part part : parts) {
          fields.fields(
              10,
              inner -> {
                inner.bytes(1, WireForm.of(part.from()));
                inner.integer(2, part.hash());
              });
        }
      }
      case Held(Span span, List<Write> writes) -> {
        fields.integer(1, HELD);
        write(span, fields);
        fields.bytes(2, WireForm.of(writes));
      }
      case Wanted(Clock seen, Key after) -> {
        fields.integer(1, WANTED);
        fields.bytes(3, WireForm.of(seen));
        if (after != null) {
          fields.bytes(5, WireForm.of(after));
        }
      }
      case Part(long seen, Delta delta) -> {
        fields.integer(1, PART);
        fields.integer(4, seen);
        fields.bytes(6, WireForm.of(delta));
      }
    }
    return ByteBufUtil.getBytes(out);
  }

  private static void write(Span span, FieldWriter fields) {
    fields.bytes(8, WireForm.of(span.from()));
    if (span.end() != null) {
      fields.bytes(9, WireForm.of(span.end()));
    }
  }

  /** Returns whether a message is a {@link Noticed}. Every version writes the kind first. */
  public static boolean isNotice(byte[] bytes) {
    FieldReader in = new FieldReader(Unpooled.wrappedBuffer(bytes), 0, bytes.length);
    return in.next() && in.number() == 1 && in.integer() == NOTICED;
  }

  /** Reads a message; null for a kind that only later versions know. */
  public static @Nullable DurableMessage read(byte[] bytes) {
    FieldReader in = new FieldReader(Unpooled.wrappedBuffer(bytes), 0, bytes.length);
    int kind = 0;
    long hash = 0;
    List<Write> writes = List.of();
    Clock clock = Clock.EMPTY;
    Key key = null;
    Delta delta = null;
    long contents = 0;
    Key from = Span.ALL.from();
    Key end = null;
    Octets notice = Octets.NONE;
    List<MerkleTree.Part> parts = new ArrayList<>();
    try {
      while (in.next()) {
        switch (in.number()) {
          case 1 -> kind = in.integer(Integer.MAX_VALUE);
          case 2 -> writes = WireForm.writes(in.bytes());
          case 3 -> clock = WireForm.clock(in.bytes());
          case 4 -> hash = in.integer();
          case 5 -> key = WireForm.key(in.bytes());
          case 6 -> delta = WireForm.delta(in.bytes());
          case 7 -> contents = in.integer();
          case 8 -> from = WireForm.key(in.bytes());
          case 9 -> end = WireForm.key(in.bytes());
          case 10 -> parts.add(part(in.fields()));
          case 11 -> notice = Octets.of(in.bytes());
          default -> {}
        }
      }
    } catch (IOException wrong) {
      throw new WireViolation("expected durable state, found " + wrong.getMessage());
    }
    return switch (kind) {
      case WRITTEN -> new Written(writes);
      case SEEN -> new Seen(clock);
      case COMPARED -> new Compared(hash, contents);
      case WANTED -> new Wanted(clock, key);
      case PART -> {
        if (delta == null) {
          throw new WireViolation("expected a part of the durable state, found none");
        }
        yield new Part(hash, delta);
      }
      case DOUBTED -> new Doubted(new Span(from, end));
      case SUMMED -> new Summed(new Span(from, end), parts);
      case NOTICED -> new Noticed(notice);
      case HELD -> new Held(new Span(from, end), writes);
      default -> null;
    };
  }

  private static MerkleTree.Part part(FieldReader in) throws IOException {
    Key from = Span.ALL.from();
    long hash = 0;
    while (in.next()) {
      switch (in.number()) {
        case 1 -> from = WireForm.key(in.bytes());
        case 2 -> hash = in.integer();
        default -> {}
      }
    }
    return new MerkleTree.Part(from, hash);
  }
}
