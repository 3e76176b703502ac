package io.starling.cluster.wire;

import static io.starling.cluster.wire.Frames.flag;

import io.starling.router.port.Told;
import io.starling.wamp.message.Discloser;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes the details for receivers: a byte of presence flags, then the values. */
final class ToldCodec {

  private static final int DISCLOSED = 1;
  private static final int AUTHID = 2;
  private static final int AUTHROLE = 4;
  private static final int TRUSTLEVEL = 8;
  private static final int PASSTHRU = 16;
  private static final int ATTRIBUTES = 32;

  private ToldCodec() {}

  static void write(Told told, FrameWriter out) {
    Discloser disclosed = told.disclosed();
    out.octet(
        flag(DISCLOSED, disclosed != null)
            | flag(AUTHID, disclosed != null && disclosed.authid() != null)
            | flag(AUTHROLE, disclosed != null && disclosed.authrole() != null)
            | flag(TRUSTLEVEL, told.trustlevel() >= 0)
            | flag(PASSTHRU, told.passthru() != null)
            | flag(ATTRIBUTES, !told.attributes().isEmpty()));
    if (disclosed != null) {
      out.id(disclosed.session());
      out.name(disclosed.authid());
      out.name(disclosed.authrole());
    }
    if (told.trustlevel() >= 0) {
      out.varint(told.trustlevel());
    }
    if (told.passthru() != null) {
      PassthruCodec.write(told.passthru(), out);
    }
    if (!told.attributes().isEmpty()) {
      out.dict(told.attributes());
    }
  }

  static Told read(FrameReader in) {
    int there = in.octet();
    return Told.of(
        disclosed(there, in),
        (there & TRUSTLEVEL) == 0 ? -1 : in.varint(),
        (there & PASSTHRU) == 0 ? null : PassthruCodec.read(in),
        (there & ATTRIBUTES) == 0 ? Map.of() : in.dict());
  }

  private static @Nullable Discloser disclosed(int there, FrameReader in) {
    return (there & DISCLOSED) == 0
        ? null
        : new Discloser(in.id(), in.text(there & AUTHID), in.text(there & AUTHROLE));
  }
}
