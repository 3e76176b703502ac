package io.starling.postgres.library;

import io.starling.kit.secret.SecretMask;
import io.starling.postgres.DatabaseUrl.Server;
import io.starling.postgres.Row;
import io.starling.postgres.Table;
import io.starling.postgres.TableName;
import io.starling.postgres.library.SqlSession.Step;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The SQL of an outbox table. */
final class JdbcTable implements Table {

  /**
   * The result has no columns, because providers charge for traffic. It scans the owner table for
   * {@link #isPolledByAnother}, and gives up a lock long before a deadlock would be detected.
   */
  private static final String POLL =
      """
      SET LOCAL lock_timeout = 100;
      SELECT FROM {owner} HAVING count(realm) <> 1
      OR (SELECT true FROM {table} WHERE error IS NULL ORDER BY id LIMIT 1)
      """;

  /** The first key of the advisory lock: "STAR" in ASCII. The second key is the table's OID. */
  private static final int LOCK_CLASS = 0x5354_4152;

  /** Longer than the second after which a busy server process reports its statistics. */
  private static final double WINDOW_SECONDS = 1.5;

  /** A reader polls about 30 times in a window, and a blocked outbox much less often. */
  private static final int POLLS_MIN = 6;

  private final Server server;
  private final SqlSession session;
  private final Transactions transactions;
  private final String table;
  private @Nullable String poll;

  JdbcTable(
      Connection connection,
      Server server,
      TableName name,
      String realm,
      SecretMask mask,
      boolean isOnlyHost) {
    this.server = server;
    this.session = new SqlSession(connection, name, mask);
    this.transactions = new Transactions(session, name, realm, isOnlyHost);
    this.table = name.quoted();
  }

  @Override
  public Server server() {
    return server;
  }

  @Override
  public boolean isOverdue(long nowNanos) {
    return session.isOverdue(nowNanos);
  }

  @Override
  public boolean isClaimed() throws IOException {
    return transactions.isClaimed();
  }

  @Override
  public boolean mayHaveRows() throws IOException {
    if (poll == null) {
      // A serializable poll could make the application's transactions fail.
      List<String> level =
          session.tryScriptAlone("SHOW transaction_isolation", row -> row.getString(1));
      poll = List.of("read committed").equals(level) ? POLL : Transactions.READ_COMMITTED + POLL;
    }
    List<Boolean> rows = session.tryScriptAlone(poll, _ -> true);
    return rows == null || !rows.isEmpty();
  }

  @Override
  public List<String> wideRoles() throws IOException {
    transactions.join();
    return Privileges.wideRoles(session);
  }

  @Override
  public Owner owner() throws IOException {
    return transactions.join();
  }

  @Override
  public boolean setOwner(String cluster, @Nullable Duration lease) throws IOException {
    Owner before = owner();
    return update(
            """
            UPDATE {owner} SET cluster = ?, lease_until = coalesce(now() + ?::interval, 'infinity')
            WHERE (cluster, lease_until) IS NOT DISTINCT FROM (?::text, ?::timestamptz)
            """,
            cluster,
            lease == null ? null : lease.toMillis() + " ms",
            before.cluster(),
            before.lease())
        > 0;
  }

  /** Two windows must agree, because a reader that has stopped can report its last polls late. */
  @Override
  public boolean isPolledByAnother() throws IOException {
    if (transactions.isFirstReader()) {
      return false;
    }
    long before = 0;
    for (double pause : List.of(0.0, WINDOW_SECONDS, WINDOW_SECONDS)) {
      long polls = countPollsAfter(pause);
      if (polls - before < POLLS_MIN) {
        return false;
      }
      before = polls;
    }
    return true;
  }

  /** Every release reads the owner table in each poll, and applications never read it. */
  private long countPollsAfter(double seconds) throws IOException {
    query("SELECT pg_sleep(?), pg_stat_clear_snapshot()", _ -> true, seconds);
    String sql = "SELECT seq_scan FROM pg_stat_all_tables WHERE relid = '{owner}'::regclass";
    return query(sql, row -> row.getLong(1)).stream().findFirst().orElse(0L);
  }

  @Override
  public Optional<Long> nextPending(long firstId) throws IOException {
    String sql = "SELECT id FROM {table} WHERE error IS NULL AND id >= ? ORDER BY id LIMIT 1";
    return query(sql, row -> row.getLong(1), firstId).stream().findFirst();
  }

  @Override
  public boolean tryLock() throws IOException {
    return query(
            """
            SELECT has_table_privilege(oid, 'DELETE'), pg_try_advisory_xact_lock(?, oid::int)
            FROM (SELECT '{table}'::regclass::oid) AS outbox
            """,
            row -> {
              if (!row.getBoolean(1)) { // The same rows would be published forever.
                throw new SQLException("the user needs SELECT, UPDATE and DELETE on " + table);
              }
              return row.getBoolean(2);
            },
            LOCK_CLASS)
        .getFirst();
  }

  /** Always starts at the lowest id, because transactions do not commit in the order of ids. */
  @Override
  public List<Size> peek(int rowsMax) throws IOException {
    return query(
        """
        SELECT id, size, octet_length(receivers::text) FROM {table}
        WHERE error IS NULL ORDER BY id LIMIT ? FOR UPDATE
        """,
        row -> new Size(row.getLong(1), row.getLong(2), row.getLong(3)),
        rowsMax);
  }

  @Override
  public List<Row> read(List<Long> ids) throws IOException {
    return query(
        """
        SELECT id, key, action, topic, receivers, revision, traceparent, args, kwargs
        FROM {table} WHERE id = ANY(?) ORDER BY id
        """,
        row ->
            new Row(
                row.getLong("id"),
                row.getString("key"),
                row.getString("action"),
                row.getString("topic"),
                json(row.getBytes("args")),
                json(row.getBytes("kwargs")),
                row.getString("receivers"),
                row.getLong("revision"),
                row.getString("traceparent")),
        array(ids));
  }

  private static @Nullable ByteBuffer json(byte @Nullable [] column) {
    return column == null ? null : ByteBuffer.wrap(column);
  }

  @Override
  public void delete(List<Long> ids) throws IOException {
    if (!ids.isEmpty()
        && update("DELETE FROM {table} WHERE id = ANY(?)", array(ids)) < ids.size()) {
      throw new IOException("a trigger or rule prevents deleting from " + table);
    }
  }

  @Override
  public void setAside(Map<Long, String> errors) throws IOException {
    if (!errors.isEmpty()) {
      Object ids = array(errors.keySet());
      update(
          "UPDATE {table} SET error = (?)[array_position(?, id)] WHERE id = ANY(?)",
          errors.values().stream().map(it -> it.replace('\0', ' ')).toArray(String[]::new),
          ids,
          ids);
    }
  }

  @Override
  public Counts count() throws IOException {
    return query(
            """
            SELECT
              (SELECT count(*) FROM (SELECT FROM {table} WHERE error IS NULL LIMIT ?) AS pending),
              (SELECT count(*) FROM (SELECT FROM {table} WHERE error IS NOT NULL LIMIT ?) AS failed),
              (SELECT date_part('epoch', now()) - date_part('epoch', created_at) FROM {table}
                WHERE error IS NULL ORDER BY id LIMIT 1)
            """,
            row -> new Counts(row.getLong(1), row.getLong(2), (long) Math.max(0, row.getDouble(3))),
            COUNT_MAX,
            COUNT_MAX)
        .getFirst();
  }

  @Override
  public List<Map<String, Object>> failed(long afterId, int limit) throws IOException {
    return query(
        """
        SELECT id, action, left(topic, 1000), left(error, 1000) FROM {table}
        WHERE error IS NOT NULL AND id > ? ORDER BY id LIMIT ?
        """,
        row ->
            Map.of(
                "id",
                row.getLong(1),
                "action",
                row.getString(2),
                "topic",
                row.getString(3),
                "error",
                row.getString(4)),
        afterId,
        limit);
  }

  @Override
  public long retry(long firstId, long lastId) throws IOException {
    return update(
        "UPDATE {table} SET error = NULL WHERE error IS NOT NULL AND id BETWEEN ? AND ?",
        firstId,
        lastId);
  }

  @Override
  public void commit() throws IOException {
    transactions.commit();
  }

  @Override
  public void close() throws IOException {
    session.close();
  }

  private static Object array(Collection<Long> ids) {
    return ids.stream().mapToLong(Long::longValue).toArray();
  }

  private <T> List<T> query(String sql, Step<ResultSet, T> reader, @Nullable Object... parameters)
      throws IOException {
    transactions.join();
    return session.query(sql, reader, parameters);
  }

  private long update(String sql, @Nullable Object... parameters) throws IOException {
    transactions.join();
    return session.update(sql, parameters);
  }
}
