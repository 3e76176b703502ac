package io.starling.contract;

import io.starling.kit.FeatureProvider;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads which methods the classes of a feature call. */
final class Code {

  private Code() {}

  /** Returns the feature's top-level package, such as {@code io.starling.kafka}. */
  static String packageOf(FeatureProvider<?> provider) {
    String own = provider.getClass().getPackageName();
    return own.equals("io.starling.mqtt.bridge") // It shares its module with the MQTT server.
        ? own
        : "io.starling." + own.split("\\.", -1)[2];
  }

  /** Returns the members that the feature uses, such as {@code java/net/Socket.connect}. */
  static Set<String> calls(FeatureProvider<?> provider) throws IOException {
    String folder = packageOf(provider).replace('.', '/');
    Set<String> calls = new TreeSet<>();
    for (URL root : Collections.list(Code.class.getClassLoader().getResources(folder))) {
      URI uri = URI.create(root.toString());
      if (root.getProtocol().equals("jar")) {
        try (FileSystem jar = FileSystems.newFileSystem(uri, Map.of())) {
          read(jar.getPath(folder), calls);
        }
      } else {
        read(Path.of(uri), calls);
      }
    }
    return calls;
  }

  private static void read(Path folder, Set<String> calls) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
          if (entry instanceof MemberRefEntry member) {
            calls.add(member.owner().asInternalName() + "." + member.name().stringValue());
          }
        }
      }
    }
  }
}
