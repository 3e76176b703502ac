import io.starling.client.PublishRequest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The programs of {@code postgres_outbox.py}. With a JDBC URL, it inserts rows. With a node's URL
 * as well, it is the baseline. Tables are named like their topics.
 */
final class PostgresProgram {

  private static final long POLL_MILLIS = 50;

  public static void main(String[] arguments) throws Exception {
    Commands.exitOnFailure();
    Connection database = DriverManager.getConnection(arguments[0]);
    if (arguments.length == 1) {
      Commands.serve(Map.of("send", (table, burst) -> insert(database, table, burst)));
    } else {
      relay(database, new JsonRelay(arguments[1]));
      Commands.serve(Map.of());
    }
  }

  /** Commits all orders at once, so that they are a backlog. */
  private static void insert(Connection database, String table, Commands.Burst burst)
      throws SQLException {
    String sql =
        "INSERT INTO "
            + table
            + " (topic, args) SELECT ?, replace(?, '#', id::text)::json FROM generate_series(0, ?)"
            + " id";
    try (PreparedStatement insert = database.prepareStatement(sql)) {
      insert.setString(1, table);
      insert.setString(2, "[" + burst.template() + "]");
      insert.setInt(3, burst.count() - 1);
      insert.executeUpdate();
    }
  }

  /** Publishes the oldest rows, and deletes them after their acknowledgements. */
  private static void relay(Connection database, JsonRelay relay) throws SQLException {
    // The statistics of a queue are always outdated, and would make the planner sort the backlog.
    database.createStatement().execute("SET enable_seqscan = off; SET enable_bitmapscan = off");
    database.setAutoCommit(false);
    PreparedStatement select =
        database.prepareStatement(
            "SELECT id, key, topic, args FROM plain ORDER BY id LIMIT 1000 FOR UPDATE");
    PreparedStatement delete = database.prepareStatement("DELETE FROM plain WHERE id = ANY(?)");
    Commands.repeat(
        () -> {
          List<Long> ids = new ArrayList<>();
          List<CompletableFuture<?>> published = new ArrayList<>();
          try (ResultSet row = select.executeQuery()) {
            while (row.next()) {
              ids.add(row.getLong(1));
              Map<String, Object> id = Map.of("x_id", row.getString(2));
              byte[] args = row.getBytes(4);
              byte[] order = Arrays.copyOfRange(args, 1, args.length - 1);
              published.add(
                  relay.publish(PublishRequest.to(row.getString(3)).withAttributes(id), order));
            }
          }
          if (ids.isEmpty()) {
            database.commit();
            Thread.sleep(POLL_MILLIS);
            return;
          }
          published.forEach(CompletableFuture::join);
          delete.setObject(1, ids.stream().mapToLong(Long::longValue).toArray());
          delete.executeUpdate();
          database.commit();
        });
  }
}
