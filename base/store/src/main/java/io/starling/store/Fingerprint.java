package io.starling.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Content hashes that are stable across processes. */
final class Fingerprint {

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private Fingerprint() {}

  /** Spreads each bit over all others: the finalizer of SplitMix64. */
  static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  /** Hashes a write's key, identity, time and value. */
  static long of(Key key, Cell cell) {
    long hash = mix(key.realm().hashCode() + 31L * key.type().hashCode());
    hash = mix(hash ^ key.id().hashCode());
    hash = mix(hash ^ cell.field().hashCode());
    Dot dot = cell.dot();
    hash = mix(hash ^ dot.actor().node().getMostSignificantBits());
    hash = mix(hash ^ dot.actor().node().getLeastSignificantBits() ^ dot.actor().generation());
    hash = mix(hash ^ dot.counter());
    hash = mix(hash ^ cell.hlc());
    byte[] value = cell.bytes();
    return value == null ? hash : mix(of(hash + 1, value));
  }

  private static long of(long seed, byte[] bytes) {
    long hash = seed ^ bytes.length;
    int i = 0;
    for (; i <= bytes.length - Long.BYTES; i += Long.BYTES) {
      hash = mix(hash ^ (long) LONGS.get(bytes, i));
    }
    long rest = 0;
    for (; i < bytes.length; i++) {
      rest = (rest << Byte.SIZE) | (bytes[i] & 0xFF);
    }
    return mix(hash ^ rest);
  }
}
