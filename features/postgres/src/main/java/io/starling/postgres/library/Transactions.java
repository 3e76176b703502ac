package io.starling.postgres.library;

import io.starling.postgres.Table;
import io.starling.postgres.TableName;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Begins and ends the transactions on an outbox table. Each one starts by checking that the server
 * accepts writes, and that the table belongs to the realm.
 *
 * <p>Threads: confined to one thread, which it blocks.
 */
final class Transactions {

  static final String READ_COMMITTED = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED;";

  /**
   * A queue's statistics are always outdated, so the planner must be kept from sorting a whole
   * backlog for each batch. Only {@code tcp_user_timeout} ends a server process that is stuck in
   * sending, and other systems than Linux would log it as unsupported.
   */
  private static final String SETTINGS =
      READ_COMMITTED
          + String.format(
              Locale.ROOT,
              """
              SELECT FROM concat(set_config('idle_in_transaction_session_timeout', '%1$ds', true),
                set_config('statement_timeout', '%1$ds', true), set_config('jit', 'off', true),
                set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
                CASE WHEN version() ~ 'linux' THEN set_config('tcp_user_timeout', '%1$ds', true) END);
              """,
              Table.SILENCE_MAX.toSeconds());

  /**
   * Never waits for one table while it holds the other, so it cannot deadlock with a statement that
   * locks both. The row is read as JSON, because an older table has only the realm.
   */
  private static final String BEGIN =
      SETTINGS
          + """
          LOCK {table} IN ROW EXCLUSIVE MODE;
          LOCK {owner} IN ACCESS SHARE MODE NOWAIT;
          SELECT realm, fields->>'cluster' AS cluster, fields->>'lease_until' AS lease,
            (fields->>'lease_until')::timestamptz > now() AS valid,
            fields->'lease_until' IS NOT NULL AND has_table_privilege(owner.tableoid, 'UPDATE') AS writable,
            current_setting('transaction_read_only')::bool AS read_only,
            row_security_active('{table}') OR row_security_active('{owner}') AS secured
          FROM (SELECT) AS always LEFT JOIN {owner} AS owner ON true, to_jsonb(owner) AS fields
          """;

  /** The state read at a transaction's start. The realm is null if the owner table is empty. */
  private record Start(@Nullable String realm, Table.Owner owner, boolean hasRowSecurity) {}

  private final SqlSession session;
  private final String beginScript;
  private final String ownerTable;
  private final String realm;
  private Table.@Nullable Owner current;
  private boolean isFirstReader;
  private boolean hasCheckedPolicies;

  /**
   * Begins no transaction yet.
   *
   * @param isOnlyHost overrides a read-only default. Among several hosts, it signals a switchover
   */
  Transactions(SqlSession session, TableName name, String realm, boolean isOnlyHost) {
    this.beginScript = isOnlyHost ? "SET TRANSACTION READ WRITE;" + BEGIN : BEGIN;
    this.session = session;
    this.ownerTable = name.owner().quoted();
    this.realm = realm;
  }

  /** Begins a transaction unless one is open, and returns the owner at its start. */
  Table.Owner join() throws IOException {
    if (current == null) {
      Start start = begin();
      if (start.realm == null) {
        claim();
        start = begin();
      }
      if (!realm.equals(start.realm)) {
        commit();
        throw new IOException(
            start.realm == null
                ? "the row of " + ownerTable + " has disappeared"
                : "the table belongs to another realm, which is named in " + ownerTable);
      }
      current = start.owner;
    }
    return current;
  }

  void commit() throws IOException {
    current = null;
    session.commit();
  }

  boolean isClaimed() throws IOException {
    if (current != null) {
      return true;
    }
    boolean isClaimed = begin().realm != null;
    commit();
    return isClaimed;
  }

  /** Returns whether this connection has claimed the table. */
  boolean isFirstReader() {
    return isFirstReader;
  }

  /**
   * A claim is committed by itself, so that a failed batch cannot undo it after publishing. It
   * fails without the primary key, which a restore adds only after the table's own row.
   */
  private void claim() throws IOException {
    isFirstReader =
        session.update(
                "INSERT INTO {owner} (realm) VALUES (?) ON CONFLICT (only_row) DO NOTHING", realm)
            > 0;
    commit();
  }

  private Start begin() throws IOException {
    List<Start> rows = session.tryScript(beginScript, Transactions::read);
    if (rows == null) {
      session.tryScript(SETTINGS + "LOCK {owner} IN ACCESS SHARE MODE", _ -> true);
      commit();
      rows = session.tryScript(beginScript, Transactions::read);
    }
    if (rows == null) {
      throw new IOException("another transaction has locked the table, or " + ownerTable);
    }
    if (rows.size() > 1) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "%1$s has several rows; if the table belongs to this realm, run: TRUNCATE %1$s; ALTER"
                  + " TABLE %1$s ADD PRIMARY KEY (only_row)",
              ownerTable));
    }
    if (rows.getFirst().hasRowSecurity && !hasCheckedPolicies) {
      Privileges.requireAllRows(session);
      hasCheckedPolicies = true;
    }
    return rows.getFirst();
  }

  private static Start read(ResultSet row) throws SQLException {
    if (row.getBoolean("read_only")) {
      throw SqlErrors.readOnly();
    }
    return new Start(
        row.getString("realm"),
        new Table.Owner(
            row.getString("cluster"),
            row.getString("lease"),
            !row.getBoolean("valid"),
            row.getBoolean("writable")),
        row.getBoolean("secured"));
  }
}
