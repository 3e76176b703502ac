package io.starling.cluster.wire;

import static io.starling.cluster.wire.Frames.flag;

import io.starling.wamp.message.Passthru;

/** Encodes payload passthru attributes: a byte of presence flags, then the values. */
final class PassthruCodec {

  private static final int SERIALIZER = 1;
  private static final int CIPHER = 2;
  private static final int KEY_ID = 4;

  private PassthruCodec() {}

  static void write(Passthru passthru, FrameWriter out) {
    out.octet(
        flag(SERIALIZER, passthru.serializer() != null)
            | flag(CIPHER, passthru.cipher() != null)
            | flag(KEY_ID, passthru.keyId() != null));
    out.name(passthru.scheme());
    out.name(passthru.serializer());
    out.name(passthru.cipher());
    out.name(passthru.keyId());
  }

  static Passthru read(FrameReader in) {
    int there = in.octet();
    return new Passthru(
        in.name().text(),
        in.text(there & SERIALIZER),
        in.text(there & CIPHER),
        in.text(there & KEY_ID));
  }
}
