package io.starling.kit.endpoint;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/** Decompresses request bodies (RFC 9110, section 8.4). */
public final class ContentCodings {

  private static final int PIECE = 16 << 10;

  /** Lists the supported codings in a 415 response (RFC 9110, section 15.5.16). */
  private static final Map<String, List<String>> KNOWN =
      Map.of("Accept-Encoding", List.of("gzip, deflate"));

  private ContentCodings() {}

  /**
   * Decompresses a body.
   *
   * @param coding the {@code Content-Encoding} header; empty for none
   * @param lengthMax the maximum decompressed size, in bytes
   * @param memory is charged before each chunk is stored
   * @throws ApiError if the coding is unknown, or the body is malformed or too long
   */
  public static byte[] unpacked(byte[] body, String coding, long lengthMax, LongConsumer memory) {
    return switch (coding.strip().toLowerCase(Locale.ROOT)) {
      case "", "identity" -> body;
      case "gzip", "x-gzip" -> unpacked(body, GZIPInputStream::new, lengthMax, memory);
      case "deflate" ->
          unpacked(body, isFramed(body) ? InflaterInputStream::new : Bare::new, lengthMax, memory);
      default ->
          throw new ApiError(
              415,
              "unsupported_media_type",
              "the body is encoded with '" + coding + "', but only gzip and deflate are supported",
              KNOWN);
    };
  }

  private interface Unpacking {
    InputStream of(InputStream packed) throws IOException;
  }

  /** Checks for the zlib header, which the standard requires but some clients omit. */
  private static boolean isFramed(byte[] octets) {
    return octets.length > 1
        && (octets[0] & 0x0F) == 8
        && ((octets[0] & 0xFF) << 8 | (octets[1] & 0xFF)) % 31 == 0;
  }

  private static final class Bare extends InflaterInputStream {

    Bare(InputStream packed) {
      super(packed, new Inflater(true));
    }

    @Override
    public void close() throws IOException {
      super.close();
      inf.end();
    }
  }

  private static byte[] unpacked(
      byte[] octets, Unpacking unpacking, long lengthMax, LongConsumer memory) {
    ByteArrayOutputStream unpacked = new ByteArrayOutputStream(PIECE);
    byte[] piece = new byte[PIECE];
    try (InputStream in = unpacking.of(new ByteArrayInputStream(octets))) {
      for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
        if (unpacked.size() + count > lengthMax) {
          throw new ApiError(
              413,
              "payload_size_exceeded",
              "the decompressed body is longer than " + lengthMax + " bytes");
        }
        memory.accept(count);
        unpacked.write(piece, 0, count);
      }
    } catch (IOException malformed) {
      throw ApiError.invalid("the body does not match its content-encoding");
    }
    return unpacked.toByteArray();
  }
}
