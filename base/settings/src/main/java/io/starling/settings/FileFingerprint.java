package io.starling.settings;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a file's content. A modification time would miss a copy that preserves it, and a link
 * that is turned to another file.
 *
 * @param digest empty if the file is not a readable, regular file
 * @param isCutOff whether a PEM block lacks its end, as it does while the file is being written
 */
public record FileFingerprint(String digest, boolean isCutOff) {

  private static final FileFingerprint UNREADABLE = new FileFingerprint("", false);

  /** Reads a file, unless it is a pipe. */
  public static FileFingerprint of(Path file) {
    if (!Files.isRegularFile(file)) {
      return UNREADABLE;
    }
    try {
      byte[] bytes = Files.readAllBytes(file);
      String text = new String(bytes, StandardCharsets.ISO_8859_1);
      int end = text.lastIndexOf("-----END ");
      boolean hasEnd = end > text.lastIndexOf("-----BEGIN") && text.indexOf("-----", end + 1) > 0;
      return new FileFingerprint(
          HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)),
          text.contains("-----BEGIN") && !hasEnd);
    } catch (IOException _) {
      return UNREADABLE; // The code that needs the content reports the cause.
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Reads several files. */
  public static Map<Path, FileFingerprint> ofAll(Collection<Path> files) {
    return files.stream().distinct().collect(Collectors.toMap(file -> file, FileFingerprint::of));
  }

  /** Returns whether a path leads to something that can be read only once. */
  public static boolean isPipe(Path file) {
    return Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
  }

  /**
   * Refuses a half-written file. Its complete blocks would otherwise pass for a shorter chain, or
   * for fewer authorities.
   *
   * @param inUse the content that works now, which is accepted as it is; null if it is not known
   */
  public static void requireComplete(Path file, @Nullable FileFingerprint inUse)
      throws IOException {
    FileFingerprint present = of(file);
    if (present.isCutOff && !present.equals(inUse)) {
      throw new IOException(file + " is incomplete: its last PEM block has no END line");
    }
  }
}
