package io.starling.contract.node;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the HTTP routes and client protocols in the packaged node's code. A running node would show
 * only the configured ones.
 */
public final class EntranceScan {

  private static final Set<String> PROTOCOL_TYPES =
      Set.of("StreamProtocol", "ClientLink", "HttpLink");

  private EntranceScan() {}

  /**
   * Returns each class that implements a protocol, and as {@code CLASS:N} each class that adds
   * routes in N places.
   */
  public static List<String> all() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path jar : files(NodeProcess.HOME.resolve("lib"), "starling-.*\\.jar")) {
      try (FileSystem classes = FileSystems.newFileSystem(jar)) {
        for (Path file : files(classes.getPath("/"), ".*\\.class")) {
          ClassModel type = ClassFile.of().parse(file);
          String name = simple(type.thisClass().asInternalName());
          long routes = routesAddedBy(type);
          if (routes > 0) {
            found.add(name + ":" + routes);
          }
          if (Stream.concat(type.superclass().stream(), type.interfaces().stream())
              .anyMatch(it -> PROTOCOL_TYPES.contains(simple(it.asInternalName())))) {
            found.add(name);
          }
        }
      }
    }
    return found;
  }

  private static long routesAddedBy(ClassModel type) {
    return type.methods().stream()
        .flatMap(method -> method.code().stream())
        .flatMap(code -> code.elementStream())
        .filter(
            it ->
                it instanceof InvokeInstruction call
                    && call.owner().asInternalName().endsWith("/HttpRoutes")
                    && call.name().stringValue().matches("add.*|withOthers"))
        .count();
  }

  private static List<Path> files(Path folder, String pattern) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(it -> String.valueOf(it.getFileName()).matches(pattern)).toList();
    }
  }

  private static String simple(String name) {
    return name.substring(name.lastIndexOf('/') + 1);
  }
}
