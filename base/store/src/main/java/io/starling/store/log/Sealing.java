package io.starling.store.log;

import io.starling.store.disk.Disk;
import io.starling.store.disk.DiskFile;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the entries of a journal with AES-256-GCM (NIST SP 800-38D), each bound to its number,
 * id and time. The journal's key is stored twice in the file {@code key}, encrypted with the
 * store's keys. Each time the journal is opened, a new key is derived from it and a salt (HKDF, RFC
 * 5869). A counter is therefore a safe nonce: it never repeats, even if an append is rolled back.
 *
 * <pre>
 *  0  salt
 * 12  u32 count
 * 16  the entry with its tag of 16 bytes
 * </pre>
 *
 * <p>Threads: one at a time seals; others may decrypt concurrently.
 */
final class Sealing {

  static final String FILE = "key";
  private static final int KEY_BYTES = 32;
  private static final int SALT_BYTES = 12;
  private static final int HEAD_BYTES = SALT_BYTES + Integer.BYTES;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;

  private final byte[] key;
  private final SecureRandom random = new SecureRandom();
  private @Nullable Salted sealer;
  private int count;

  /**
   * The last decryption key, cached because entries read together were usually written together.
   */
  private volatile @Nullable Salted opener;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Salted(byte[] salt, SecretKey key) {}

  private Sealing(byte[] key) {
    this.key = key;
  }

  /**
   * Reads a journal's key, or creates one if entries are to be encrypted.
   *
   * @return null for an unencrypted journal
   * @throws IOException if the store's keys cannot decrypt it, among other causes
   */
  static @Nullable Sealing open(Disk disk, JournalKeys keys) throws IOException {
    byte[] stored = read(disk);
    if (stored == null && !keys.encrypt()) {
      return null;
    }
    byte[] key = new byte[KEY_BYTES];
    if (stored == null) {
      new SecureRandom().nextBytes(key);
    } else {
      key = opened(disk, stored, keys);
    }
    if (stored == null || !keys.isPresent(stored)) {
      write(disk, keys.seal(key));
    }
    return new Sealing(key);
  }

  private static byte @Nullable [] read(Disk disk) throws IOException {
    try (DiskFile file = disk.open(FILE)) {
      ByteBuffer read = ByteBuffer.allocate(Math.toIntExact(file.size()));
      file.read(0, read);
      return read.array();
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  private static byte[] opened(Disk disk, byte[] stored, JournalKeys keys) throws IOException {
    int half = stored.length / 2;
    try {
      return keys.open(Arrays.copyOf(stored, half));
    } catch (IOException failure) {
      try {
        return keys.open(Arrays.copyOfRange(stored, half, stored.length));
      } catch (IOException _) {
        throw new IOException(disk.locate(FILE) + ": " + failure.getMessage(), failure);
      }
    }
  }

  private static void write(Disk disk, byte[] sealed) throws IOException {
    disk.delete(FILE + Names.UNFINISHED);
    try (DiskFile file = disk.create(FILE + Names.UNFINISHED)) {
      file.write(0, ByteBuffer.allocate(2 * sealed.length).put(sealed).put(sealed).flip());
      file.sync();
    }
    disk.rename(FILE + Names.UNFINISHED, FILE);
    disk.syncDirectory();
  }

  /**
   * Encrypts an entry.
   *
   * @param number the entry's future number
   */
  byte[] seal(long number, JournalEntry entry) {
    Salted by = sealer;
    if (by == null || ++count == 0) { // After 2^32 entries.
      byte[] salt = new byte[SALT_BYTES];
      random.nextBytes(salt);
      by = salted(salt);
      sealer = by;
    }
    ByteBuffer sealed = ByteBuffer.allocate(HEAD_BYTES + entry.bytes().length + TAG_BYTES);
    sealed.put(by.salt).putInt(count);
    try {
      Cipher cipher =
          cipher(Cipher.ENCRYPT_MODE, by.key, count, number, entry.id(), entry.millis());
      cipher.doFinal(ByteBuffer.wrap(entry.bytes()), sealed);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support AES/GCM", e);
    }
    return sealed.array();
  }

  /**
   * Decrypts an entry.
   *
   * @return null if it is corrupt, or was encrypted for another number, id or time
   */
  byte @Nullable [] open(long number, long id, long millis, ByteBuffer sealed) {
    byte[] salt = new byte[SALT_BYTES];
    try {
      sealed.get(salt);
      Salted by = opener;
      if (by == null || !Arrays.equals(by.salt, salt)) {
        by = salted(salt);
        opener = by;
      }
      Cipher cipher = cipher(Cipher.DECRYPT_MODE, by.key, sealed.getInt(), number, id, millis);
      byte[] bytes = new byte[cipher.getOutputSize(sealed.remaining())];
      cipher.doFinal(sealed, ByteBuffer.wrap(bytes));
      return bytes;
    } catch (BufferUnderflowException | AEADBadTagException changed) {
      return null;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support AES/GCM", e);
    }
  }

  private Salted salted(byte[] salt) {
    try {
      return new Salted(
          salt,
          KDF.getInstance("HKDF-SHA256")
              .deriveKey(
                  "AES",
                  HKDFParameterSpec.ofExtract()
                      .addIKM(key)
                      .addSalt(salt)
                      .thenExpand(null, KEY_BYTES)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support HKDF", e);
    }
  }

  private static Cipher cipher(
      int mode, SecretKey secret, int count, long number, long id, long millis)
      throws GeneralSecurityException {
    ByteBuffer nonce = ByteBuffer.allocate(NONCE_BYTES).putInt(count);
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, secret, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce.array()));
    cipher.updateAAD(
        ByteBuffer.allocate(3 * Long.BYTES).putLong(number).putLong(id).putLong(millis).flip());
    return cipher;
  }
}
