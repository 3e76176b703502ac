package io.starling.distribution.cache;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.starling.transport.tls.NativeCrypto;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The class caches of one installation. To create them, it runs a temporary node and a script of
 * typical commands. Each JVM records the classes that it loads, and writes its cache when it exits.
 * The node also records its busy methods, which later nodes compile sooner.
 */
public final class ClassCaches {

  /**
   * Adapters are machine code, which the JVM would also run on a processor that lacks their
   * instructions (JDK-8388703).
   */
  private static final String PORTABLE = "-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching";

  /**
   * Records which methods are busy, but not their types and branches. With those, a node would stay
   * optimized for the training's traffic instead of its own. The interpreter records them too.
   */
  private static final String BUSY_METHODS_ONLY = "-XX:TieredStopAtLevel=2 -XX:-ProfileInterpreter";

  /** Without the optimizing compiler, a JVM needs less CPU time. */
  private static final String SHORT_RUN = "-XX:TieredStopAtLevel=1";

  private static final String COMMAND_OPTIONS = "-XX:+UseSerialGC";

  private static final int QUICK_ROUNDS = 5;
  private static final int FULL_ROUNDS = 200;

  /** The commands that use a cache. */
  public enum Kind {
    /** {@code starling start}. */
    NODE,
    /** The other commands. */
    CLIENT;

    private String fileName() {
      return name().toLowerCase(Locale.ROOT) + ".aot";
    }
  }

  /** How much the node's cache learns. */
  public enum Training {
    /** A short load on one node. */
    QUICK,
    /** A long load on two nodes, for an installation that is started many times. */
    FULL
  }

  private final Path home;

  /** Refers to the installation whose folders {@code bin} and {@code lib} are in {@code home}. */
  public ClassCaches(Path home) {
    this.home = home;
  }

  /**
   * Creates or replaces caches. A running node is not affected, and a failure leaves no partial
   * cache.
   *
   * @param nodeOptions JVM options with which the node's cache will be used
   * @return the files of the caches
   */
  public List<Path> create(Set<Kind> kinds, Training training, String nodeOptions)
      throws IOException, InterruptedException {
    Path lib = home.resolve("lib");
    if (!Files.isWritable(lib)) {
      throw new AccessDeniedException(lib.toString());
    }
    NativeCrypto.install(); // This JVM signs the tokens, and is the TLS client.
    try (Workspace workspace = new Workspace(home.resolve("bin/starling"))) {
      TrainingNode node =
          TrainingNode.start(
              workspace,
              String.join(" ", BUSY_METHODS_ONLY, nodeOptions, recording(Kind.NODE, kinds)));
      node.serveClients(COMMAND_OPTIONS + " " + recording(Kind.CLIENT, kinds));
      train(node, training);
      node.stop();

      List<Path> files = new ArrayList<>();
      for (Kind kind : kinds) {
        requireUsable(workspace, kind, kind == Kind.NODE ? nodeOptions : COMMAND_OPTIONS);
        files.add(install(workspace.file(kind.fileName()), lib.resolve(kind.fileName())));
      }
      return files;
    }
  }

  private static void train(TrainingNode node, Training training)
      throws IOException, InterruptedException {
    switch (training) {
      case QUICK -> node.serveLoad(QUICK_ROUNDS, List.of(node));
      case FULL -> {
        TrainingNode peer = node.startPeer(SHORT_RUN);
        node.serveLoad(FULL_ROUNDS, List.of(node, peer));
        peer.stop();
      }
    }
  }

  private static String recording(Kind kind, Set<Kind> wanted) {
    return wanted.contains(kind) ? PORTABLE + " -XX:AOTCacheOutput=" + kind.fileName() : SHORT_RUN;
  }

  /** A JVM exits normally even if it could not write its cache, for example on a full disk. */
  private static void requireUsable(Workspace workspace, Kind kind, String options)
      throws IOException, InterruptedException {
    String strict = " -XX:AOTMode=on -XX:AOTCache=" + kind.fileName() + " --dry-run";
    workspace.start("check of " + kind.fileName(), options + strict, "version").awaitSuccess();
  }

  /** The JVM does not check the contents of a cache, so they must be on disk before its name is. */
  private Path install(Path cache, Path target) throws IOException {
    Path draft = Files.createTempFile(target.getParent(), target.getFileName() + ".", ".tmp");
    try {
      Files.copy(cache, draft, REPLACE_EXISTING);
      if (draft.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-r--r--"));
      }
      Files.setLastModifiedTime(draft, timeOfNewestJar());
      try (FileChannel written = FileChannel.open(draft, StandardOpenOption.WRITE)) {
        written.force(true);
      }
      return Files.move(draft, target, ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** The launcher uses a cache only if it has this modification time. */
  private FileTime timeOfNewestJar() throws IOException {
    List<FileTime> times = new ArrayList<>();
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(home.resolve("lib"), "*.jar")) {
      for (Path jar : jars) {
        times.add(Files.getLastModifiedTime(jar));
      }
    }
    return Collections.max(times);
  }
}
