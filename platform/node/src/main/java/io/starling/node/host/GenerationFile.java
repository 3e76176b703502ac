package io.starling.node.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.cluster.port.Generation;
import io.starling.cluster.port.Generation.Kind;
import io.starling.store.disk.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps a node's {@link Generation} in its data directory. The file contains {@code empty} or
 * {@code restored ID MILLIS}. A cluster that was never restored has no file.
 */
public final class GenerationFile {

  /** Marks a data directory that started empty, until it has received its replicas. */
  public static final String JOINING = "joining";

  /** Marks a data directory that started empty, until it has met another member. */
  public static final String NEVER_LINKED = "never-linked";

  private static final String NAME = "generation";
  private static final String EMPTY = "empty";
  private static final Pattern RESTORED = Pattern.compile("restored (\\p{XDigit}{16}) (\\d{1,18})");

  private final Path file;

  /** Refers to the file of a data directory. */
  public GenerationFile(Path data) {
    this.file = data.resolve(NAME);
  }

  /** Starts a new generation without members. Call it before a backup changes any data. */
  public void startRestored(Instant backupCreated) throws IOException {
    // A slow clock must not make the restore seem older than the cluster that made the backup.
    long since = Math.max(System.currentTimeMillis(), backupCreated.toEpochMilli());
    save(new Generation(Kind.RESTORED, new SecureRandom().nextLong(1, Long.MAX_VALUE), since));
    for (String name : List.of(MemberFile.NAME, JOINING, NEVER_LINKED)) {
      Files.deleteIfExists(file.resolveSibling(name));
    }
  }

  /** Replaces the file. */
  public void save(Generation generation) throws IOException {
    switch (generation.kind()) {
      case EMPTY -> write(EMPTY);
      case ORIGINAL -> Files.deleteIfExists(file);
      case RESTORED ->
          write(
              "restored "
                  + HexFormat.of().toHexDigits(generation.id())
                  + " "
                  + generation.sinceMillis());
    }
  }

  private void write(String line) throws IOException {
    SmallFile.write(file, (line + "\n").getBytes(ISO_8859_1));
  }

  /**
   * Reads the file.
   *
   * @throws NodeException if it is damaged, because a guess could merge two generations
   */
  public Generation load() throws IOException {
    if (!Files.exists(file)) {
      return Generation.ORIGINAL;
    }
    String line = Files.readString(file, ISO_8859_1).strip();
    if (line.equals(EMPTY)) {
      return new Generation(Kind.EMPTY, 0, System.currentTimeMillis());
    }
    Matcher restored = RESTORED.matcher(line);
    if (!restored.matches()) {
      throw new NodeException(
          file
              + " is damaged; copy it from another member of this node's cluster, or delete it if"
              + " there is none");
    }
    return new Generation(
        Kind.RESTORED,
        HexFormat.fromHexDigitsToLong(restored.group(1)),
        Long.parseLong(restored.group(2)));
  }
}
