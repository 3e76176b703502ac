package io.starling.node.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.settings.FileTrouble;
import io.starling.store.disk.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records that the node of a data directory has left its cluster, so that a later pod can reuse the
 * volume. A supervisor restarts the pod that has left, and that one must stay out.
 *
 * <p>Its lines are the {@code node.instance} that has left, the node's id, and its data folders.
 */
public final class DepartureFile {

  private static final Logger LOG = LoggerFactory.getLogger(DepartureFile.class);
  private static final String NAME = "cluster-left";

  private DepartureFile() {}

  /** Writes the file. Without it, the directory has to be emptied by hand. */
  public static void write(Path data, String instance, UUID node, Collection<String> folders) {
    List<String> lines =
        new ArrayList<>(List.of(instance.strip(), node.toString(), MemberFile.NAME));
    lines.addAll(folders);
    try {
      SmallFile.write(data.resolve(NAME), String.join("\n", lines).getBytes(UTF_8));
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("error", FileTrouble.withFile(e))
          .log("the departure cannot be recorded; empty the data directory before you reuse it");
    }
  }

  /** Moves the data aside if another instance has left with it. Resumes after a crash. */
  public static void prepareToJoin(Path data, String instance) {
    Path file = data.resolve(NAME);
    try {
      List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
      if (lines.size() > 2 && !lines.getFirst().equals(instance.strip())) {
        Path aside = Files.createDirectories(data.resolve("left-" + lines.get(1)));
        for (String name : lines.subList(2, lines.size())) {
          if (Files.exists(data.resolve(name))) {
            Files.move(data.resolve(name), aside.resolve(name));
          }
        }
        Files.delete(file);
        LOG.atWarn()
            .addKeyValue("folder", aside)
            .log("joining as a new member; the data of the member that has left can be deleted");
      }
    } catch (IOException e) {
      throw DataDirectory.unusable(data, e);
    }
  }

  /** Deletes the file of a node that has started, because its data is in use again. */
  public static void discard(Path data) {
    try {
      Files.deleteIfExists(data.resolve(NAME));
    } catch (IOException e) {
      throw DataDirectory.unusable(data, e);
    }
  }
}
