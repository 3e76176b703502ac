package io.starling.settings.binding;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * Reads text in UTF-8, or in the Unicode encoding that a byte-order mark names. The mark is
 * removed.
 */
public final class TextFile {
  private static final int BYTES_MAX = 64 << 20;

  /** Stands for standard input where a file is named. */
  public static final Path STANDARD_INPUT = Path.of("-");

  private TextFile() {}

  /**
   * Reads a file.
   *
   * @throws IOException if it is unreadable, too long, or in another encoding
   */
  public static String read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return read(in);
    }
  }

  /**
   * Reads a stream to its end.
   *
   * @throws IOException if it is unreadable, too long, or in another encoding
   */
  public static String read(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(BYTES_MAX + 1);
    if (bytes.length > BYTES_MAX) {
      throw new IOException("is longer than " + (BYTES_MAX >> 20) + " MiB");
    }
    String text = reader(new ByteArrayInputStream(bytes)).readAllAsString();
    if (text.indexOf('\0') >= 0) { // Valid in UTF-8, but no text file has it.
      throw new CharacterCodingException();
    }
    return text;
  }

  /**
   * Returns a reader for a text of any length, which throws {@link CharacterCodingException} at
   * invalid bytes.
   */
  public static Reader reader(InputStream in) {
    return new YamlUnicodeReader(in);
  }
}
