package io.starling.kit.files;

import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.kit.endpoint.ApiError;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Serves a directory's files. Hidden files and files outside it are never served, even through a
 * symbolic link.
 *
 * <p>Threads: safe for all.
 */
public final class FileDirectory {

  private static final String INDEX = "index.html";

  private final String path;
  private final Path directory;
  private final List<Path> privateFiles;
  private final @Nullable String defaultFile;

  /**
   * Serves a directory.
   *
   * @param privateFiles files and folders that are treated as hidden; a reload can add to them
   * @throws IOException if the directory does not exist
   */
  public FileDirectory(FilesSettings settings, List<Path> privateFiles) throws IOException {
    this.privateFiles = privateFiles;
    this.path = settings.isRoot() ? "" : settings.path();
    this.defaultFile = settings.defaultFile();
    this.directory = settings.directory().toRealPath();
  }

  /** Adds its route to a listener. */
  public HttpRoutes addTo(HttpRoutes routes) {
    return routes.addPrefix(HttpMethod.GET, path, this::handle);
  }

  /** Serves a GET or HEAD request for the path of the directory, or for a path below it. */
  public void handle(HttpExchange exchange) {
    ReadTurn.start(exchange, turn -> answer(exchange, turn));
  }

  private void answer(HttpExchange exchange, ReadTurn turn) {
    boolean isServed =
        serve(exchange.rawPath().substring(path.length()), exchange, turn)
            || (defaultFile != null && serve("/" + defaultFile, exchange, turn));
    if (!isServed) {
      exchange.respond(missing().answer().response());
    }
  }

  /** Responds with a file or a redirect, or returns false if the file is missing or hidden. */
  private boolean serve(String rawPath, HttpExchange exchange, ReadTurn turn) {
    try {
      Path file = find(rawPath);
      if (Files.isDirectory(file)) {
        if (!rawPath.endsWith("/")) {
          exchange.respond(moved(path + rawPath + "/"));
          return true;
        }
        file = real(file.resolve(INDEX));
      }
      try (OpenFile opened = OpenFile.of(directory, file)) {
        FileAnswer.of(file, opened, exchange).send(opened, exchange, turn);
      }
      return true;
    } catch (ApiError | IOException | InvalidPathException unreadable) {
      return false;
    }
  }

  private Path find(String rawPath) throws IOException {
    Path file = directory;
    for (String segment : rawPath.split("/", -1)) {
      String name = decoded(segment);
      if (name.startsWith(".") || name.indexOf('/') >= 0 || name.indexOf('\\') >= 0) {
        throw missing();
      }
      file = file.resolve(name);
    }
    return real(file);
  }

  /** Resolves symbolic links, and refuses a target that must not be served. */
  private Path real(Path file) throws IOException {
    Path real = file.toRealPath();
    if (!real.startsWith(directory) || isHidden(directory.relativize(real)) || isPrivate(real)) {
      throw missing();
    }
    return real;
  }

  /**
   * Links are followed each time, because a rotated secret has a new target. A directory that was
   * deliberately put inside the data folder is served.
   */
  private boolean isPrivate(Path real) throws IOException {
    for (Path each : privateFiles) {
      if (Files.exists(each)) {
        Path secret = each.toRealPath();
        if (secret.startsWith(directory) && real.startsWith(secret)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Allows names that start with two dots, because Kubernetes volumes link into such folders. */
  private static boolean isHidden(Path inside) {
    for (Path name : inside) {
      if (name.toString().startsWith(".") && !name.toString().startsWith("..")) {
        return true;
      }
    }
    return false;
  }

  private static String decoded(String segment) {
    try {
      return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      throw missing();
    }
  }

  private static ApiError missing() {
    return new ApiError(404, "not_found", "there is no such file");
  }

  private static FullHttpResponse moved(String to) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.MOVED_PERMANENTLY);
    response.headers().set(HttpHeaderNames.LOCATION, to.replaceAll("^/+", "/"));
    return response;
  }
}
