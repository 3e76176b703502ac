package io.starling.node.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.kit.Condition;
import io.starling.store.disk.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A data directory that {@code starling backup load --drill} has filled. Its node opens no
 * connections, whatever the configuration says. A file marks the directory, so that no restart can
 * end the drill.
 */
public final class Drill {

  /** Why the node does not connect to another system. */
  public static final String REASON = "this node is a restore drill, and contacts no other system";

  private static final String NAME = "drill";

  private Drill() {}

  /** Returns whether a data directory is marked. */
  public static boolean isIn(Path data) {
    return Files.exists(data.resolve(NAME));
  }

  /** Marks a data directory. */
  public static void mark(Path data) throws IOException {
    SmallFile.write(data.resolve(NAME), (REASON + "\n").getBytes(UTF_8));
  }

  /** Returns the alarm that shows a drill in the console and in monitoring. */
  public static Condition condition(String node, boolean isDrill) {
    String text =
        REASON
            + "; for a real restore, load the backup into an empty data directory without --drill";
    return new Condition(
        "restore_drill", Condition.Severity.WARNING, () -> isDrill ? Map.of(node, text) : Map.of());
  }
}
