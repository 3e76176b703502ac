package io.starling.connectors.openapi;

import io.starling.documents.DocumentText;
import io.starling.settings.FileTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files that a description refers to. Only files below the description's own folder are read,
 * so a downloaded description cannot copy other files into a connector.
 */
final class LocalFiles {

  private static final Pattern REMOTE = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]*+:|//");
  private static final long FILE_BYTES_MAX = 64 << 20;

  private final @Nullable Path folder;
  private final Map<Path, Object> files = new HashMap<>();
  private final IdentityHashMap<Object, Object> written = new IdentityHashMap<>();

  /** Creates the files of a folder. With null, every reference to a file is refused. */
  LocalFiles(@Nullable Path folder) {
    this.folder = folder;
  }

  /**
   * Returns a file's content, with references that are relative to the description's folder.
   *
   * @param name relative to that folder
   * @throws Inexpressible if the file is elsewhere, or cannot be read
   */
  Object read(String name) {
    if (folder == null || REMOTE.matcher(name).lookingAt()) {
      throw new Inexpressible(name + " is not a local file, and is never fetched");
    }
    try {
      Path root = folder.toRealPath();
      Path file = root.resolve(name).normalize();
      if (!file.startsWith(root) || !file.toRealPath().startsWith(root)) {
        throw new Inexpressible(name + " is outside the description's folder");
      }
      if (!files.containsKey(file)) {
        files.put(file, rebased(parse(file), root.relativize(file)));
      }
      return files.get(file);
    } catch (IOException unreadable) {
      throw new Inexpressible(name + " cannot be read: " + FileTrouble.reason(unreadable));
    } catch (IllegalArgumentException malformed) {
      throw new Inexpressible(name + " " + malformed.getMessage());
    }
  }

  private static Object parse(Path file) throws IOException {
    if (!Files.isRegularFile(file) || Files.size(file) > FILE_BYTES_MAX) {
      throw new IllegalArgumentException("is not a file of at most 64 MiB");
    }
    return Objects.requireNonNullElse(DocumentText.readForeign(Files.readString(file)), Map.of());
  }

  /** Returns data, such as an {@code enum}, in which a field called {@code $ref} is unchanged. */
  Object asWritten(Object value) {
    return written.getOrDefault(value, value);
  }

  private Object rebased(Object value, Path file) {
    return switch (value) {
      case Map<?, ?> object -> {
        Map<Object, @Nullable Object> copy = new LinkedHashMap<>(object);
        copy.replaceAll((_, member) -> member == null ? null : rebased(member, file));
        if (object.get("$ref") instanceof String reference) {
          copy.put("$ref", rebasedReference(reference, file));
        }
        Stream.of("const", "default", "enum")
            .filter(object::containsKey)
            .forEach(keyword -> written.put(copy.get(keyword), object.get(keyword)));
        yield copy;
      }
      case List<?> list ->
          list.stream().map(item -> item == null ? null : rebased(item, file)).toList();
      default -> value;
    };
  }

  private static String rebasedReference(String reference, Path file) {
    if (REMOTE.matcher(reference).lookingAt()) {
      return reference;
    }
    String name = reference.split("#", 2)[0];
    Path target = name.isEmpty() ? file : file.resolveSibling(name).normalize();
    return target + reference.substring(name.length());
  }
}
