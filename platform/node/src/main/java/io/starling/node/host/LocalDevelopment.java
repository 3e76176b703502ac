package io.starling.node.host;

import io.starling.cli.NodeUrl;
import io.starling.node.config.BindAddress;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.ListenerSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Recognizes a developer's own node: one in development mode, or the node of a starter project. */
public final class LocalDevelopment {
  private static final List<BindAddress> FREE_LOOPBACK_PORT =
      List.of(new BindAddress.HostPort("127.0.0.1", 0));

  private LocalDevelopment() {}

  /**
   * Returns a check that must be repeated, because a new project writes its {@link NodeUrl} only
   * after the node has started.
   *
   * <p>Projects keep the scripts with which they were created, so they cannot pass a new option.
   * Every version of them writes that file, and lets the node choose its client port. The file
   * alone is not enough, because a data directory can be moved to a server.
   */
  public static BooleanSupplier of(EffectiveConfiguration effective, Path dataDirectory) {
    if (effective.developmentMode()) {
      return () -> true;
    }
    ListenerSettings clients = effective.configuration().listeners().get("http");
    boolean choosesPort = clients != null && clients.bind().equals(FREE_LOOPBACK_PORT);
    return () -> choosesPort && Files.exists(NodeUrl.file(dataDirectory));
  }
}
