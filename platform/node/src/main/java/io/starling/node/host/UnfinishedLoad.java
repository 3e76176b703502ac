package io.starling.node.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.json.Json;
import io.starling.store.disk.FileDisk;
import io.starling.store.disk.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Marks a data directory while {@code starling backup load} changes it. No node starts there, and
 * only the same load can continue.
 *
 * @param command the command line, without the options that select the data directory
 * @param content identifies what is loaded, wherever the backup file is
 * @param wasEmpty whether the directory had no data before the first attempt
 * @param incarnations the incarnation that each loaded realm had then, unless it was empty
 */
public record UnfinishedLoad(
    String command, String content, boolean wasEmpty, Map<String, Integer> incarnations) {

  private static final String NAME = "unfinished-load";

  /** Returns null unless a load has begun in a data directory, and has not finished. */
  public static @Nullable UnfinishedLoad in(Path data) throws IOException {
    Path file = data.resolve(NAME);
    if (!Files.exists(file)) {
      return null;
    }
    try {
      List<?> fields = (List<?>) Objects.requireNonNull(Json.read(Files.readString(file)));
      Map<String, Integer> incarnations = new TreeMap<>();
      ((Map<?, ?>) fields.get(3))
          .forEach((realm, it) -> incarnations.put((String) realm, ((Number) it).intValue()));
      return new UnfinishedLoad(
          (String) fields.get(0), (String) fields.get(1), (Boolean) fields.get(2), incarnations);
    } catch (RuntimeException damaged) {
      throw new IOException(file + " is damaged; load the backup into an empty directory", damaged);
    }
  }

  /** Throws a {@link NodeException} if a data directory holds only a part of a backup. */
  public static void refuseIn(Path data) {
    try {
      UnfinishedLoad load = in(data);
      if (load != null) {
        throw new NodeException(load.advice(data));
      }
    } catch (IOException e) {
      throw DataDirectory.unusable(data, e);
    }
  }

  /** Says how to finish the load. */
  public String advice(Path data) {
    return "loading a backup into "
        + data
        + " did not finish, so its data is incomplete; to finish it, run '"
        + command
        + "' again with the same --config or --data-dir"
        + (wasEmpty ? ", or empty the directory to start over" : "");
  }

  /** Marks the directory. Call it before the first change. */
  public void begin(Path data) throws IOException {
    String text = Json.write(List.of(command, content, wasEmpty, incarnations));
    SmallFile.write(data.resolve(NAME), text.getBytes(UTF_8));
  }

  /** Removes the mark. All changes must be synced. */
  public static void finish(Path data) throws IOException {
    FileDisk.sync(data);
    Files.delete(data.resolve(NAME));
    FileDisk.sync(data);
  }
}
