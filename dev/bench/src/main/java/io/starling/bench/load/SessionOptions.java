package io.starling.bench.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The behavior of real clients that sessions can add to the bare protocol. */
final class SessionOptions {

  /** A user, and their password or token. Neither needs escapes in JSON. */
  record Login(String user, String secret) {

    static Login parse(String line) {
      String[] fields = line.split(" ", 2);
      if (fields.length < 2) {
        throw new IllegalArgumentException("each line of --logins must be: USER SECRET");
      }
      return new Login(fields[0], fields[1]);
    }
  }

  @Option(names = "--realm", description = "The WAMP realm, and the NATS user and password.")
  String realm = "realm1";

  @Option(names = "--resumable", description = "Uses resumable WAMP sessions.")
  boolean resumable;

  @Option(names = "--heartbeat", description = "Seconds between a WAMP session's pings, or 0.")
  double heartbeatSeconds;

  @Option(
      names = "--acknowledge",
      description = "Publishes with acknowledgements and deduplication ids.")
  boolean acknowledge;

  @Option(
      names = "--positions",
      description = "Subscribes with x_after, or with a JetStream consumer.")
  boolean positions;

  @Option(names = "--stream", description = "The JetStream stream for --positions.")
  String stream = "ORDERS";

  @Option(names = "--passthru", description = "Sends WAMP calls and results as passthru payloads.")
  boolean passthru;

  private List<Login> logins = List.of();
  private int sessions;

  @Option(names = "--logins", description = "File with lines of USER SECRET, used in turn.")
  void readLogins(Path file) throws IOException {
    logins = Files.readAllLines(file).stream().map(Login::parse).toList();
    if (logins.isEmpty()) {
      throw new IOException(file + " is empty");
    }
  }

  List<Login> logins() {
    return logins;
  }

  /** Returns the login of the next session, or null if sessions are anonymous. */
  @Nullable Login nextLogin() {
    return logins.isEmpty() ? null : logins.get(sessions++ % logins.size());
  }
}
