package io.starling.administration.backup;

import io.starling.wamp.auth.Hashes;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The framing of a backup file: CBOR dicts, each after its length (4 bytes, big-endian). The first
 * is the head. The last has the number of {@code entries} between the two, and the {@code sha256}
 * of all bytes before it.
 */
final class BackupLines {

  private static final int LENGTH_MAX = 64 << 20;

  private BackupLines() {}

  /** Writes a backup, and holds one dict at a time. */
  static final class Writer {
    private final MessageDigest digest = Hashes.sha256();
    private final DataOutputStream out;
    private long count = -1; // The head is not counted.

    Writer(OutputStream to) {
      this.out = new DataOutputStream(new DigestOutputStream(new BufferedOutputStream(to), digest));
    }

    void write(Map<String, Object> dict) throws IOException {
      byte[] bytes = Dicts.write(SerializerFormat.CBOR, dict);
      out.writeInt(bytes.length);
      out.write(bytes);
      count++;
    }

    /** Writes the last dict, and returns the number of entries. */
    long finish() throws IOException {
      long entries = count;
      write(Map.of("entries", entries, "sha256", HexFormat.of().formatHex(digest.digest())));
      out.flush();
      return entries;
    }
  }

  /** Reads a backup, and holds one dict at a time. */
  static final class Reader {
    private final MessageDigest digest = Hashes.sha256();
    private final DataInputStream in;
    private final long fileSize;
    private long count = -1; // The head is not counted.

    Reader(InputStream from, long fileSize) {
      this.in = new DataInputStream(from);
      this.fileSize = fileSize;
    }

    /**
     * Returns the next dict; null after it has verified the whole file.
     *
     * @throws IllegalArgumentException if the file was changed
     */
    @Nullable Map<String, Object> next() throws IOException {
      int length = in.readInt();
      require(length > 0 && length <= LENGTH_MAX, "a length field is invalid");
      if (length > fileSize) {
        throw new EOFException(); // Before a damaged length can fill the heap.
      }
      byte[] bytes = new byte[length];
      in.readFully(bytes);
      Map<String, Object> dict = Dicts.read(SerializerFormat.CBOR, bytes);
      if (dict.containsKey("sha256")) {
        require(Long.valueOf(count).equals(dict.get("entries")), "entries are missing");
        String hash = HexFormat.of().formatHex(digest.digest());
        require(hash.equals(dict.get("sha256")), "the hash does not match the content");
        require(in.read() < 0, "there is data after the end of the backup");
        return null;
      }
      digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(length).flip());
      digest.update(bytes);
      count++;
      return dict;
    }
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
