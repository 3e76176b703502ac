package io.starling.postgres.library;

import io.starling.kit.secret.SecretMask;
import io.starling.postgres.AnswerTimer;
import io.starling.postgres.TableName;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs statements on a connection. In their text, <code>{table}</code> and <code>{owner}</code>
 * stand for the outbox's two tables.
 *
 * <p>Threads: confined to one thread, which it blocks.
 */
final class SqlSession {

  private static final String LOCK_NOT_AVAILABLE = "55P03";

  @FunctionalInterface
  interface Step<I, O> {
    O apply(I input) throws SQLException;
  }

  private final Connection connection;
  private final TableName name;
  private final SecretMask mask;
  private final AnswerTimer timer = new AnswerTimer();

  SqlSession(Connection connection, TableName name, SecretMask mask) {
    this.connection = connection;
    this.name = name;
    this.mask = mask;
  }

  /** Any thread can call this. */
  boolean isOverdue(long nowNanos) {
    return timer.isOverdue(nowNanos);
  }

  <T> List<T> query(String sql, Step<ResultSet, T> reader, @Nullable Object... parameters)
      throws IOException {
    return execute(sql, statement -> rows(statement.executeQuery(), reader), parameters);
  }

  long update(String sql, @Nullable Object... parameters) throws IOException {
    return execute(sql, PreparedStatement::executeLargeUpdate, parameters);
  }

  /**
   * Sends several statements as one message, and returns the rows of the last query. If a lock is
   * not available, it rolls the transaction back and returns null.
   */
  <T> @Nullable List<T> tryScript(String sql, Step<ResultSet, T> reader) throws IOException {
    try {
      return script(sql, reader);
    } catch (SQLException e) {
      throw SqlErrors.failure(e, mask);
    }
  }

  /** Like {@link #tryScript}, but between transactions, without sending BEGIN and COMMIT. */
  <T> @Nullable List<T> tryScriptAlone(String sql, Step<ResultSet, T> reader) throws IOException {
    try {
      connection.setAutoCommit(true);
      List<T> rows = script(sql, reader);
      connection.setAutoCommit(false);
      return rows;
    } catch (SQLException e) {
      close(); // No later statement may run outside a transaction.
      throw SqlErrors.failure(e, mask);
    }
  }

  void commit() throws IOException {
    timer.start();
    try {
      connection.commit();
    } catch (SQLException e) {
      throw SqlErrors.failure(e, mask);
    } finally {
      timer.stop();
    }
  }

  void close() throws IOException {
    try {
      connection.close();
    } catch (SQLException e) {
      throw SqlErrors.failure(e, mask);
    }
  }

  private <T> @Nullable List<T> script(String sql, Step<ResultSet, T> reader) throws SQLException {
    timer.start();
    try (Statement statement = connection.createStatement()) {
      ResultSet last = null;
      boolean isQuery = statement.execute(withNames(sql));
      while (isQuery || statement.getUpdateCount() >= 0) {
        last = isQuery ? statement.getResultSet() : last;
        isQuery = statement.getMoreResults(Statement.KEEP_CURRENT_RESULT);
      }
      return last == null ? List.of() : rows(last, reader);
    } catch (SQLException e) {
      if (!LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
        throw e;
      }
      if (!connection.getAutoCommit()) {
        connection.rollback();
      }
      return null;
    } finally {
      timer.stop();
    }
  }

  private <T> T execute(String sql, Step<PreparedStatement, T> step, @Nullable Object... parameters)
      throws IOException {
    timer.start();
    try (PreparedStatement statement = connection.prepareStatement(withNames(sql))) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      return step.apply(statement);
    } catch (SQLException e) {
      throw SqlErrors.failure(e, mask);
    } finally {
      timer.stop();
    }
  }

  private String withNames(String sql) {
    return sql.replace("{table}", name.quoted()).replace("{owner}", name.owner().quoted());
  }

  private static <T> List<T> rows(ResultSet result, Step<ResultSet, T> reader) throws SQLException {
    List<T> rows = new ArrayList<>();
    while (result.next()) {
      rows.add(reader.apply(result));
    }
    return rows;
  }
}
