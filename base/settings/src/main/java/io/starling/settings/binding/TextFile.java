package io.starling.settings.binding;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Texts as people and their editors save them: UTF-8, or UTF-16 when a byte-order mark says so. The
 * mark is no part of the text.
 */
public final class TextFile {
  private static final int BYTES_MAX = 64 << 20;
  private static final char MARK = '\uFEFF';

  /** Stands for standard input where a file is named. */
  public static final Path STANDARD_INPUT = Path.of("-");

  private TextFile() {}

  /**
   * Reads a file.
   *
   * @throws IOException also when it is too long or another encoding
   */
  public static String read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return read(in);
    }
  }

  /**
   * Reads a text to its end.
   *
   * @throws IOException also when it is too long or another encoding
   */
  public static String read(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(BYTES_MAX + 1);
    if (bytes.length > BYTES_MAX) {
      throw new IOException("is longer than " + (BYTES_MAX >> 20) + " MiB");
    }
    return reader(new ByteArrayInputStream(bytes)).readAllAsString();
  }

  /**
   * Reads a text of any length piece by piece. The reader has no more of the stream than a buffer,
   * and leaves closing it to others.
   *
   * @throws IOException like the reader, when the text is in another encoding
   */
  static Reader reader(InputStream in) throws IOException {
    Reader reader = new BufferedReader(new Decoded(in));
    reader.mark(1);
    if (reader.read() != MARK) {
      reader.reset();
    }
    return reader;
  }

  /** Knows the line where a text is in another encoding. Is read into large arrays only. */
  private static final class Decoded extends Reader {
    private final InputStream in;
    private final ByteBuffer bytes = ByteBuffer.allocate(8192).limit(0);
    private final CharsetDecoder decoder;
    private int line = 1;
    private boolean isLast;

    Decoded(InputStream in) throws IOException {
      this.in = in;
      fill();
      this.decoder = charset(bytes).newDecoder();
    }

    private static Charset charset(ByteBuffer bytes) throws IOException {
      int first = bytes.remaining() < 2 ? -1 : bytes.getChar(0);
      if (first == MARK || first == Character.reverseBytes(MARK)) {
        return StandardCharsets.UTF_16; // Which reads the order from the mark.
      }
      if ((first & 0xFF) == 0 || first >>> Byte.SIZE == 0) {
        throw new IOException("it is UTF-16 without a byte-order mark; save it as UTF-8");
      }
      return StandardCharsets.UTF_8;
    }

    private void fill() throws IOException {
      bytes.compact();
      int read = in.readNBytes(bytes.array(), bytes.position(), bytes.remaining());
      isLast = read < bytes.remaining();
      bytes.position(bytes.position() + read).flip();
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
      CharBuffer out = CharBuffer.wrap(target, offset, length).slice();
      while (true) {
        CoderResult result = decoder.decode(bytes, out, isLast);
        if (result.isError()) {
          throw new IOException(
              "it is not UTF-8 text, but perhaps Latin-1 (line "
                  + (line + lines(out))
                  + "); save it as UTF-8");
        }
        if (out.position() > 0) {
          line += lines(out);
          return out.position();
        }
        if (isLast) {
          return -1;
        }
        fill();
      }
    }

    private static int lines(CharBuffer out) {
      int lines = 0;
      for (int i = 0; i < out.position(); i++) {
        if (out.get(i) == '\n') {
          lines++;
        }
      }
      return lines;
    }

    @Override
    public void close() {}
  }
}
