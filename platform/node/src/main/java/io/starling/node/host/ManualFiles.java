package io.starling.node.host;

import io.netty.handler.codec.http.HttpMethod;
import io.starling.kit.CodeLocation;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.files.FileDirectory;
import io.starling.kit.files.FilesSettings;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Serves the documentation site from a folder. The folder is optional, and can be installed or
 * replaced while the node runs.
 *
 * <p>Threads: safe for all.
 */
public final class ManualFiles {

  private static final String PATH = "/manual";

  private final FilesSettings files;

  ManualFiles(Path folder) {
    this.files = new FilesSettings(PATH, folder, List.of(), null);
  }

  /** Returns the manual in the folder {@code manual}, next to the node's folder {@code lib}. */
  public static ManualFiles ofThisNode() {
    return new ManualFiles(CodeLocation.of(ManualFiles.class).resolve("../../manual").normalize());
  }

  /** Adds the manual to the routes of a listener. */
  public HttpRoutes addTo(HttpRoutes routes) {
    return routes.addPrefix(
        HttpMethod.GET, PATH, exchange -> Thread.startVirtualThread(() -> answer(exchange)));
  }

  /** Returns whether the folder contains a site. */
  public boolean isInstalled() {
    return Files.exists(files.directory().resolve("index.html"));
  }

  private void answer(HttpExchange exchange) {
    try {
      new FileDirectory(files, List.of()).handle(exchange);
    } catch (IOException notInstalled) {
      String remedy =
          "the manual is not installed on this node: build it with 'dev/run site', or unpack a"
              + " release's manual next to the folder 'lib'";
      exchange.respond(new ApiError(404, "not_found", remedy).answer().response());
    }
  }
}
