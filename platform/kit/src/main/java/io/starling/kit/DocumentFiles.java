package io.starling.kit;

import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.DocumentStore;
import io.starling.settings.ConfigException;
import io.starling.settings.FileTrouble;
import io.starling.settings.binding.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The files with documents that a key of the configuration names, such as {@code bridges.files}.
 */
public record DocumentFiles(String key, List<Path> files) {

  /**
   * Loads the files, for {@link Feature#start}.
   *
   * @throws FeatureException if a file cannot be read or has errors
   */
  public void loadInto(DocumentStore<?> store) {
    for (Path file : files) {
      try {
        store.declared().loadFileWhenJoined(TextFile.read(file), key + ": " + file);
      } catch (IOException | IllegalArgumentException e) {
        throw new FeatureException(key + ": " + file + ": " + FileTrouble.reason(e), e);
      }
    }
  }

  /**
   * Validates the files without a node, for {@code config check}.
   *
   * @return warnings
   * @throws ConfigException if a file cannot be read or has errors
   */
  public List<String> check(DocumentKind<?> kind) {
    List<String> warnings = new ArrayList<>();
    for (Path file : files) {
      try {
        kind.check(TextFile.read(file)).forEach(it -> warnings.add(key + ": " + file + ": " + it));
      } catch (IOException | IllegalArgumentException e) {
        throw ConfigException.of(key, file + ": " + FileTrouble.reason(e));
      }
    }
    return warnings;
  }
}
