package io.starling.store.log;

import java.io.IOException;

/** Turns the bits of keys over, which is enough to see whether they are opened again. */
final class SimpleKeys implements JournalKeys {

  @Override
  public boolean encrypt() {
    return true;
  }

  @Override
  public byte[] seal(byte[] key) {
    byte[] sealed = new byte[key.length];
    for (int i = 0; i < key.length; i++) {
      sealed[i] = (byte) ~key[i];
    }
    return sealed;
  }

  @Override
  public byte[] open(byte[] sealed) throws IOException {
    return seal(sealed);
  }

  @Override
  public boolean isPresent(byte[] sealed) {
    return true;
  }
}
