package io.starling.node.host;

import io.starling.documents.json.Json;
import io.starling.settings.FileTrouble;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that tells others that a node is ready, and where it listens:
 *
 * <pre>{@code
 * {"pid":4711,"listeners":{"http":"127.0.0.1:41234","raw-unix":"/run/starling.sock"}}
 * }</pre>
 *
 * <p>A listener with several addresses has a list of them. The file appears as a whole.
 */
public final class ReadyFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReadyFile.class);

  private final Path target;
  private final Path draft;
  private final String content;
  private boolean isClosed;

  private ReadyFile(Path target, long pid, String content) {
    this.target = target;
    this.draft = target.resolveSibling(target.getFileName() + "." + pid + ".tmp");
    this.content = content;
  }

  /**
   * Writes the file. On a full disk, retries in the background.
   *
   * @param listeners the addresses of each listener
   * @throws NodeException if the failure is permanent
   */
  public static ReadyFile write(Path file, long pid, Map<String, List<String>> listeners) {
    Map<String, Object> addresses = new LinkedHashMap<>();
    listeners.forEach((name, all) -> addresses.put(name, all.size() == 1 ? all.getFirst() : all));
    Map<String, Object> content = new LinkedHashMap<>();
    content.put("pid", pid);
    content.put("listeners", addresses);
    ReadyFile ready = new ReadyFile(file.toAbsolutePath(), pid, Json.write(content) + '\n');
    try {
      ready.write();
    } catch (IOException e) {
      if (!ready.mayPass(e)) {
        throw new NodeException(
            "ready file " + file + " cannot be written: " + FileTrouble.reason(e), e);
      }
      ready.tryAgain(e);
    }
    return ready;
  }

  private synchronized void write() throws IOException {
    if (isClosed) {
      return;
    }
    try {
      Files.writeString(draft, content);
      Files.move(
          draft, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /**
   * Returns whether a failure may be temporary, like a full disk. Java has no exception class for
   * that, but has one for most permanent failures.
   */
  private boolean mayPass(IOException trouble) {
    return (!(trouble instanceof FileSystemException)
            || trouble.getClass().equals(FileSystemException.class))
        && Files.isWritable(draft.resolveSibling(""))
        && !Files.isDirectory(target);
  }

  /** Retries every second, while the node keeps serving clients. */
  private void tryAgain(IOException trouble) {
    LOG.atWarn()
        .addKeyValue("file", target)
        .addKeyValue("error", FileTrouble.reason(trouble))
        .log("the ready file cannot be written; retrying");
    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS)
        .execute(
            () -> {
              try {
                write();
              } catch (IOException e) {
                tryAgain(e);
              }
            });
  }

  /**
   * Reads the listeners' addresses from a ready file.
   *
   * @throws IOException if the file is missing or is not a ready file
   */
  public static Map<String, List<String>> read(Path file) throws IOException {
    if (!(Json.read(Files.readString(file)) instanceof Map<?, ?> content)
        || !(content.get("listeners") instanceof Map<?, ?> addresses)) {
      throw new IOException(file + " is not a ready file");
    }
    Map<String, List<String>> listeners = new LinkedHashMap<>();
    addresses.forEach(
        (name, address) ->
            listeners.put(
                name.toString(),
                address instanceof List<?> all
                    ? all.stream().map(String::valueOf).toList()
                    : List.of(String.valueOf(address))));
    return listeners;
  }

  /** Removes the file. */
  @Override
  public synchronized void close() {
    isClosed = true;
    try {
      Files.deleteIfExists(target);
    } catch (IOException e) {
      throw new NodeException(
          "ready file " + target + " cannot be removed: " + FileTrouble.reason(e), e);
    }
  }
}
