package io.starling.kit.files;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.wamp.auth.Hashes;
import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Compresses one response body, piece by piece (RFC 1952).
 *
 * <p>Each piece is compressed independently, so a slow client holds one piece and no compressor.
 * Compressed pieces are cached by a hash of their content, so a replaced file is never stale.
 *
 * <p>Threads: one at a time, and never an event loop.
 */
public final class GzipEncoder {

  private static final byte[] HEADER = HexFormat.of().parseHex("1f8b08000000000000ff");
  private static final byte[] EMPTY_LAST_BLOCK = {3, 0};
  private static final int FRAMING = HEADER.length + EMPTY_LAST_BLOCK.length + 2 * Integer.BYTES;

  private static final int CACHE_BYTES = 4 << 20;
  private static final int ENTRY_BYTES = 256;
  private static final Cache<String, byte[]> BLOCKS =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .maximumWeight(CACHE_BYTES)
          .<String, byte[]>weigher((_, blocks) -> ENTRY_BYTES + blocks.length)
          .build();

  private final CRC32 checksum = new CRC32();
  private final long length;
  private long position;

  /** Starts a body that has this length before compression. */
  GzipEncoder(long length) {
    this.length = length;
  }

  /** Compresses a whole body. */
  public static byte[] encode(byte[] body) {
    return new GzipEncoder(body.length).next(body);
  }

  /** Compresses the next piece. */
  byte[] next(byte[] piece) {
    String hash = HexFormat.of().formatHex(Hashes.sha256().digest(piece));
    byte[] blocks = BLOCKS.get(hash, _ -> deflate(piece));
    ByteBuf encoded = Unpooled.buffer(blocks.length + FRAMING);
    if (position == 0) {
      encoded.writeBytes(HEADER);
    }
    encoded.writeBytes(blocks);
    checksum.update(piece);
    position += piece.length;
    if (position == length) {
      encoded
          .writeBytes(EMPTY_LAST_BLOCK)
          .writeIntLE((int) checksum.getValue())
          .writeIntLE((int) length);
    }
    return ByteBufUtil.getBytes(encoded);
  }

  /** Synchronized, so that compressing for anonymous clients takes at most one processor. */
  private static synchronized byte[] deflate(byte[] piece) {
    try (Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true)) {
      deflater.setInput(piece);
      ByteArrayOutputStream blocks = new ByteArrayOutputStream();
      byte[] buffer = new byte[16 << 10];
      int count;
      do {
        count = deflater.deflate(buffer, 0, buffer.length, Deflater.SYNC_FLUSH);
        blocks.write(buffer, 0, count);
      } while (count == buffer.length);
      return blocks.toByteArray();
    }
  }
}
