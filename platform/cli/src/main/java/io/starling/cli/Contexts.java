package io.starling.cli;

import io.starling.documents.json.Json;
import io.starling.settings.FileTrouble;
import io.starling.settings.HomePath;
import io.starling.settings.binding.TextFile;
import io.starling.store.disk.OwnerOnly;
import io.starling.store.disk.SmallFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Saved contexts: named sets of command-line options with a router's address and login. Only the
 * file's owner can read it.
 *
 * @param file the file, which is created when the first context is saved
 */
public record Contexts(Path file) {
  private static final String CHOSEN = "chosen";
  private static final String CONTEXTS = "contexts";

  /**
   * The file's content.
   *
   * @param all the options by context name, in alphabetical order
   * @param chosen the default context, or null
   */
  record Saved(TreeMap<String, Map<String, String>> all, @Nullable String chosen) {

    /** Returns the options of a context. */
    Map<String, String> named(String name) {
      Map<String, String> options = all.get(name);
      if (options == null) {
        throw new CommandFailure(
            "starling: there is no context '"
                + name
                + "'; "
                + (all.isEmpty()
                    ? "create one with 'starling context save'"
                    : "there are " + String.join(", ", all.keySet())));
      }
      return options;
    }
  }

  /** Returns the contexts of the current OS user. */
  public static Contexts ofThisUser() {
    return new Contexts(HomePath.userFolder().resolve("contexts.json"));
  }

  Saved read() {
    if (!Files.exists(file)) {
      return new Saved(new TreeMap<>(), null);
    }
    try {
      if (Json.read(TextFile.read(file)) instanceof Map<?, ?> saved
          && saved.get(CONTEXTS) instanceof Map<?, ?> contexts) {
        TreeMap<String, Map<String, String>> all = new TreeMap<>();
        contexts.forEach((name, options) -> all.put(String.valueOf(name), texts(options)));
        return new Saved(all, saved.get(CHOSEN) instanceof String chosen ? chosen : null);
      }
      throw new IllegalArgumentException("has no contexts");
    } catch (IOException e) {
      throw new CommandFailure("starling: " + file + " cannot be read: " + FileTrouble.reason(e));
    } catch (IllegalArgumentException e) {
      throw new CommandFailure("starling: " + file + " " + e.getMessage());
    }
  }

  private static Map<String, String> texts(@Nullable Object options) {
    Map<String, String> texts = new LinkedHashMap<>();
    if (options instanceof Map<?, ?> map) {
      map.forEach((name, value) -> texts.put(String.valueOf(name), String.valueOf(value)));
    }
    return texts;
  }

  void write(Saved saved) {
    Map<String, Object> content = new LinkedHashMap<>();
    if (saved.chosen() != null) {
      content.put(CHOSEN, saved.chosen());
    }
    content.put(CONTEXTS, saved.all());
    try {
      Files.createDirectories(Objects.requireNonNull(file.getParent()), OwnerOnly.folder());
      SmallFile.write(file, (Json.write(content) + '\n').getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new CommandFailure(
          "starling: " + file + " cannot be written: " + FileTrouble.reason(e));
    }
  }
}
