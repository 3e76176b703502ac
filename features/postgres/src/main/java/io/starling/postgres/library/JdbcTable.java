package io.starling.postgres.library;

import io.starling.kit.secret.SecretMask;
import io.starling.postgres.Row;
import io.starling.postgres.Table;
import io.starling.postgres.TableName;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The SQL of an outbox table. */
final class JdbcTable implements Table {

  /**
   * Starts each transaction. A queue's statistics are always outdated, so the planner must be kept
   * from sorting a whole backlog for each batch. Without {@code row_security}, a policy that would
   * hide rows causes an error.
   */
  private static final String BEGIN =
      String.format(
          Locale.ROOT,
          """
          SET TRANSACTION ISOLATION LEVEL READ COMMITTED, READ WRITE;
          SELECT set_config('idle_in_transaction_session_timeout', '%1$ds', true),
            set_config('statement_timeout', '%1$ds', true), set_config('row_security', 'off', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('jit', 'off', true)
          """,
          SILENCE_MAX.toSeconds());

  /** The first key of the advisory lock: "STAR" in ASCII. The second key is the table's OID. */
  private static final int LOCK_CLASS = 0x5354_4152;

  /** Longer than the second after which a busy server process reports its statistics. */
  private static final double WINDOW_SECONDS = 1.5;

  /** A reader polls about 30 times in a window, and a blocked outbox much less often. */
  private static final int POLLS_MIN = 6;

  @FunctionalInterface
  private interface Step<I, O> {
    O apply(I input) throws SQLException;
  }

  private final Connection connection;
  private final String table;
  private final String ownerTable;
  private final String realm;
  private final SecretMask mask;
  private boolean isInTransaction;
  private boolean isFirstReader;
  private Owner owner = new Owner(null, null, true, false);

  JdbcTable(Connection connection, TableName name, String realm, SecretMask mask) {
    this.connection = connection;
    this.table = name.quoted();
    this.ownerTable = name.owner().quoted();
    this.realm = realm;
    this.mask = mask;
  }

  @Override
  public boolean isClaimed() throws IOException {
    boolean isClaimed = !beginAndReadOwner().isEmpty();
    commit();
    return isClaimed;
  }

  @Override
  public Owner owner() throws IOException {
    if (!isInTransaction) {
      beginAsOwner();
    }
    return owner;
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
    if (isFirstReader) {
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

  /** Every release reads the owner table in each transaction, and applications never read it. */
  private long countPollsAfter(double seconds) throws IOException {
    execute("SELECT pg_sleep(?), pg_stat_clear_snapshot()", PreparedStatement::execute, seconds);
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
        SELECT id, key, action, topic, receivers, revision, traceparent,
          coalesce(',' || coalesce(args::text, '[]') || ',' || kwargs, ',' || args, '') AS arguments
        FROM {table} WHERE id = ANY(?) ORDER BY id
        """,
        row ->
            new Row(
                row.getLong("id"),
                row.getString("key"),
                row.getString("action"),
                row.getString("topic"),
                ByteBuffer.wrap(row.getBytes("arguments")),
                row.getString("receivers"),
                row.getLong("revision"),
                row.getString("traceparent")),
        array(ids));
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
  public List<Map<String, Object>> failed() throws IOException {
    return query(
        """
        SELECT id, action, left(topic, 1000), left(error, 1000) FROM {table}
        WHERE error IS NOT NULL ORDER BY id LIMIT 100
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
                row.getString(4)));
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
    isInTransaction = false;
    try {
      connection.commit();
    } catch (SQLException e) {
      throw failure(e, mask);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      connection.close();
    } catch (SQLException e) {
      throw failure(e, mask);
    }
  }

  /** A claim is committed by itself, so that a failed batch cannot undo it after publishing. */
  private void beginAsOwner() throws IOException {
    List<String> realms = beginAndReadOwner();
    if (realms.isEmpty()) {
      isFirstReader =
          update("INSERT INTO {owner} (realm) VALUES (?) ON CONFLICT DO NOTHING", realm) > 0;
      commit();
      realms = beginAndReadOwner();
    }
    if (!realms.equals(List.of(realm))) {
      commit();
      throw new IOException("the table belongs to another realm, which is named in " + ownerTable);
    }
  }

  private List<String> beginAndReadOwner() throws IOException {
    isInTransaction = true;
    execute(BEGIN, PreparedStatement::execute);
    // The row is read as JSON, because an older table has only the realm.
    return query(
        """
        SELECT realm, fields->>'cluster', fields->>'lease_until',
          (fields->>'lease_until')::timestamptz > now(),
          fields->'lease_until' IS NOT NULL AND has_table_privilege(owner.tableoid, 'UPDATE')
        FROM {owner} AS owner, to_jsonb(owner) AS fields
        """,
        row -> {
          owner =
              new Owner(row.getString(2), row.getString(3), !row.getBoolean(4), row.getBoolean(5));
          return row.getString(1);
        });
  }

  private static Object array(Collection<Long> ids) {
    return ids.stream().mapToLong(Long::longValue).toArray();
  }

  private <T> List<T> query(String sql, Step<ResultSet, T> reader, @Nullable Object... parameters)
      throws IOException {
    return execute(
        sql,
        statement -> {
          try (ResultSet result = statement.executeQuery()) {
            List<T> rows = new ArrayList<>();
            while (result.next()) {
              rows.add(reader.apply(result));
            }
            return rows;
          }
        },
        parameters);
  }

  private long update(String sql, @Nullable Object... parameters) throws IOException {
    return execute(sql, PreparedStatement::executeLargeUpdate, parameters);
  }

  private <T> T execute(String sql, Step<PreparedStatement, T> step, @Nullable Object... parameters)
      throws IOException {
    if (!isInTransaction) {
      beginAsOwner();
    }
    try (PreparedStatement statement =
        connection.prepareStatement(sql.replace("{table}", table).replace("{owner}", ownerTable))) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      return step.apply(statement);
    } catch (SQLException e) {
      throw failure(e, mask);
    }
  }

  /** The result has no cause, because a cause's message is not masked. */
  static IOException failure(SQLException error, SecretMask mask) {
    Throwable root = error;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    String detail =
        switch (String.valueOf(error.getSQLState())) {
          case "42P01", "42703" ->
              "; create the table with the SQL from 'starling postgres schema'";
          default -> error.getCause() == null ? "" : " (" + FailureText.of(root) + ")";
        };
    return new IOException(mask.hide("PostgreSQL: " + error.getMessage() + detail));
  }
}
