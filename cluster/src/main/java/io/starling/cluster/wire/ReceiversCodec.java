package io.starling.cluster.wire;

import static io.starling.cluster.wire.Frames.flag;

import io.starling.wamp.message.Receivers;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Encodes black and white lists: a byte of presence flags, then the lists. */
final class ReceiversCodec {

  private static final int EXCLUDE = 1;
  private static final int EXCLUDE_AUTHID = 2;
  private static final int EXCLUDE_AUTHROLE = 4;
  private static final int ELIGIBLE = 8;
  private static final int ELIGIBLE_AUTHID = 16;
  private static final int ELIGIBLE_AUTHROLE = 32;

  private ReceiversCodec() {}

  static void write(Receivers receivers, FrameWriter out) {
    out.octet(
        flag(EXCLUDE, receivers.exclude() != null)
            | flag(EXCLUDE_AUTHID, receivers.excludeAuthid() != null)
            | flag(EXCLUDE_AUTHROLE, receivers.excludeAuthrole() != null)
            | flag(ELIGIBLE, receivers.eligible() != null)
            | flag(ELIGIBLE_AUTHID, receivers.eligibleAuthid() != null)
            | flag(ELIGIBLE_AUTHROLE, receivers.eligibleAuthrole() != null));
    ids(receivers.exclude(), out);
    names(receivers.excludeAuthid(), out);
    names(receivers.excludeAuthrole(), out);
    ids(receivers.eligible(), out);
    names(receivers.eligibleAuthid(), out);
    names(receivers.eligibleAuthrole(), out);
  }

  static Receivers read(FrameReader in) {
    int there = in.octet();
    return new Receivers(
        ids(there & EXCLUDE, in),
        names(there & EXCLUDE_AUTHID, in),
        names(there & EXCLUDE_AUTHROLE, in),
        ids(there & ELIGIBLE, in),
        names(there & ELIGIBLE_AUTHID, in),
        names(there & ELIGIBLE_AUTHROLE, in));
  }

  private static void ids(@Nullable Set<Long> ids, FrameWriter out) {
    if (ids != null) {
      out.varint(ids.size());
      ids.forEach(out::id);
    }
  }

  private static void names(@Nullable Set<String> names, FrameWriter out) {
    if (names != null) {
      out.varint(names.size());
      names.forEach(out::name);
    }
  }

  private static @Nullable Set<Long> ids(int there, FrameReader in) {
    if (there == 0) {
      return null;
    }
    int count = in.count(Long.BYTES);
    Set<Long> ids = HashSet.newHashSet(count);
    for (int i = 0; i < count; i++) {
      ids.add(in.id());
    }
    return ids;
  }

  private static @Nullable Set<String> names(int there, FrameReader in) {
    if (there == 0) {
      return null;
    }
    int count = in.count(Short.BYTES);
    Set<String> names = HashSet.newHashSet(count);
    for (int i = 0; i < count; i++) {
      names.add(in.name().text());
    }
    return names;
  }
}
