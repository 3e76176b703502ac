package io.starling.node.admin;

import io.starling.settings.FileFingerprint;
import java.nio.file.Path;
import java.util.Map;

/**
 * Decides when changed files are ready to be read: when two checks in a row find the same content.
 * That skips a file which is being written, and takes a certificate together with its key.
 *
 * <p>Threads: one at a time.
 */
final class FileSettling {

  /** A file that changes all the time must not hold the others back. */
  private static final int CHECKS_MAX = 5;

  private Map<Path, FileFingerprint> previous = Map.of();
  private int waited;

  /** Takes the result of one check, and returns whether to read the files now. */
  boolean isReady(Map<Path, FileFingerprint> present) {
    boolean isSame = present.equals(previous);
    previous = present;
    boolean isReady = isSame ? waited > 0 : ++waited % CHECKS_MAX == 0;
    if (isSame) {
      waited = 0;
    }
    return isReady;
  }
}
