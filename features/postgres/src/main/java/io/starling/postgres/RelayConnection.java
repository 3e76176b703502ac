package io.starling.postgres;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A relay's connection. It is replaced at a maximum age, so that it follows a moved DNS name, and
 * notices changed settings, policies and grants.
 *
 * <p>Threads: confined to one thread, which it blocks.
 */
final class RelayConnection implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RelayConnection.class);

  private final Databases databases;
  private final OutboxKeys outbox;
  private final AnswerTimer login = new AnswerTimer();
  private volatile @Nullable Table table;
  private DatabaseUrl.@Nullable Server server;
  private long endNanos;
  private List<String> wideRoles = List.of();

  RelayConnection(Databases databases, OutboxKeys outbox) {
    this.databases = databases;
    this.outbox = outbox;
  }

  /** Connects if necessary. Call it only between transactions. */
  Table table() throws IOException {
    if (table != null && System.nanoTime() - endNanos < 0) {
      return table;
    }
    close();
    Table opened = open();
    table = opened;
    logIfNew(opened.server());
    endNanos = System.nanoTime() + databases.maxAge(outbox).toNanos();
    List<String> before = wideRoles;
    wideRoles = opened.wideRoles();
    opened.commit();
    if (!before.containsAll(wideRoles)) {
      LOG.atWarn()
          .addKeyValue("outbox", outbox.name())
          .addKeyValue("problem", warning())
          .log("an outbox table has wide grants");
    }
    return opened;
  }

  private Table open() throws IOException {
    login.start();
    try {
      return databases.open(outbox);
    } finally {
      login.stop();
    }
  }

  private void logIfNew(DatabaseUrl.Server current) {
    if (server == null) {
      LOG.atInfo()
          .addKeyValue("outbox", outbox.name())
          .addKeyValue("host", current)
          .log("an outbox has connected to its database");
    } else if (!server.equals(current)) {
      LOG.atWarn()
          .addKeyValue("outbox", outbox.name())
          .addKeyValue("host", current)
          .addKeyValue("previous", server)
          .log("an outbox has switched to another host; keep the previous host read-only");
    }
    server = current;
  }

  /** Returns whether a login or a request has waited too long. Any thread can call this. */
  boolean isOverdue() {
    long now = System.nanoTime();
    Table current = table;
    return current == null ? login.isOverdue(now) : current.isOverdue(now);
  }

  /** Returns a warning about wide grants, or an empty string. */
  String warning() {
    return wideRoles.isEmpty()
        ? ""
        : "the tables are open to "
            + String.join(", ", wideRoles)
            + "; revoke these grants, as the SQL of 'starling postgres schema' does";
  }

  /** Disconnects until the next call of {@link #table}. */
  @Override
  public void close() throws IOException {
    try (Table _ = table) {
      table = null;
    }
  }
}
