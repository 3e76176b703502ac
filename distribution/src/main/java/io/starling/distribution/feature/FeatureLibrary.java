package io.starling.distribution.feature;

import io.starling.kit.FeatureException;
import io.starling.settings.FileTrouble;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Loads a module that few nodes need. Its jars lie in a folder beside those of the class path, so a
 * node without it neither opens nor maps them.
 */
final class FeatureLibrary {

  private FeatureLibrary() {}

  /**
   * Returns what a module provides.
   *
   * @param folder with its jars, in {@code lib}
   * @param setting that needs it
   * @throws FeatureException when it is not installed
   */
  static <T> T load(String folder, Class<T> type, String setting) {
    return ServiceLoader.load(type, loader(folder))
        .findFirst()
        .orElseThrow(
            () ->
                new FeatureException(
                    setting + ": this installation has no lib/" + folder + "; the archive has it"));
  }

  private static ClassLoader loader(String name) {
    ClassLoader own = FeatureLibrary.class.getClassLoader();
    try {
      Path jar =
          Path.of(FeatureLibrary.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      Path folder = jar.resolveSibling(name);
      if (!Files.isDirectory(folder)) {
        return own; // Tests have all on the class path.
      }
      List<URL> jars = new ArrayList<>();
      try (var files = Files.newDirectoryStream(folder, "*.jar")) {
        for (Path file : files) {
          jars.add(file.toUri().toURL());
        }
      }
      return new URLClassLoader(name, jars.toArray(URL[]::new), own);
    } catch (IOException | URISyntaxException e) {
      throw new FeatureException("lib/" + name + " cannot be read: " + FileTrouble.withFile(e), e);
    }
  }
}
