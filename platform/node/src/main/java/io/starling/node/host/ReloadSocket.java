package io.starling.node.host;

import io.starling.documents.json.Json;
import io.starling.settings.FileTrouble;
import io.starling.transport.UnixSocketFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Unix socket that reloads the node on each connection, and responds with the result. A signal
 * cannot return a result, and systemd has no login. Only the node's OS user can connect.
 *
 * <p>Threads: safe for all; one reload happens at a time.
 */
public final class ReloadSocket implements AutoCloseable {
  /** The response's key for an error message. */
  public static final String ERROR = "error";

  private static final Logger LOG = LoggerFactory.getLogger(ReloadSocket.class);

  private static final Duration PAUSE = Duration.ofMillis(100);

  private final UnixSocketFile file;
  private final ServerSocketChannel server;
  private final Supplier<Map<String, Object>> reload;

  private ReloadSocket(
      UnixSocketFile file, ServerSocketChannel server, Supplier<Map<String, Object>> reload) {
    this.file = file;
    this.server = server;
    this.reload = reload;
  }

  /**
   * Starts listening.
   *
   * @param reload reloads, and returns the response
   * @throws NodeException if the file cannot be used
   */
  public static ReloadSocket open(Path path, Supplier<Map<String, Object>> reload) {
    UnixSocketFile file =
        new UnixSocketFile(
            path, Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE));
    try {
      file.removeStale();
      ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
      server.bind(UnixDomainSocketAddress.of(path));
      file.opened();
      ReloadSocket socket = new ReloadSocket(file, server, reload);
      Thread.ofPlatform().daemon().name("reload-socket").start(socket::serve);
      return socket;
    } catch (IOException e) {
      throw new NodeException(
          "the reload socket " + path + " cannot be opened: " + FileTrouble.reason(e), e);
    }
  }

  /**
   * Asks the node at this socket to reload.
   *
   * @return its response
   * @throws IOException if no node listens, or it closes without a response
   */
  public static Map<?, ?> ask(Path path) throws IOException {
    try (SocketChannel connection = SocketChannel.open(UnixDomainSocketAddress.of(path));
        InputStream answer = Channels.newInputStream(connection)) {
      String text = new String(answer.readAllBytes(), StandardCharsets.UTF_8);
      if (!text.isEmpty() && Json.read(text) instanceof Map<?, ?> told) {
        return told;
      }
      throw new IOException("it does not respond; check its log");
    }
  }

  private void serve() {
    while (server.isOpen()) {
      try (SocketChannel connection = server.accept()) {
        ByteBuffer answer = StandardCharsets.UTF_8.encode(Json.write(reload.get()));
        while (answer.hasRemaining()) {
          connection.write(answer);
        }
      } catch (AsynchronousCloseException _) {
        return;
      } catch (IOException | RuntimeException e) {
        LOG.atWarn().setCause(e).log("the result of a reload could not be reported");
        LockSupport.parkNanos(PAUSE.toNanos()); // Avoids spinning without file descriptors.
      }
    }
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the reload socket could not be closed");
    }
    file.remove();
  }
}
