package io.starling.postgres.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.postgres.TableName;
import io.starling.testing.TierGuard;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A private PostgreSQL on loopback. Its superuser is {@code admin}, and only a user named {@code
 * guarded} needs a password. The programs are Debian's, unless {@code -Dstarling.postgres} names
 * another folder with one installation in each subfolder.
 */
public final class PostgresServer implements AutoCloseable {

  private static final File VERSIONS =
      new File(System.getProperty("starling.postgres", "/usr/lib/postgresql"));

  private final String directory = "/tmp/starling-postgres-" + UUID.randomUUID();

  /** Holds the port until the server starts. */
  private final Socket reservation = new Socket();

  private final int port;
  private Process server;
  private Connection connection;

  /** Chooses the port. The server starts with the first statement. */
  public PostgresServer() {
    TierGuard.requireTier("PostgreSQL");
    try {
      reservation.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    port = reservation.getLocalPort();
  }

  public static boolean isInstalled() {
    return programs().isPresent();
  }

  private static Optional<File> programs() {
    return Stream.ofNullable(VERSIONS.listFiles())
        .flatMap(Arrays::stream)
        .map(it -> new File(it, "bin"))
        .filter(it -> new File(it, "initdb").exists())
        .max(Comparator.naturalOrder());
  }

  /** Starts a server that replicates this running one. */
  public PostgresServer startStandby() {
    PostgresServer standby = new PostgresServer();
    standby.start("pg_basebackup -D $PGDATA -R --checkpoint fast --no-sync -d " + url("admin"));
    return standby;
  }

  /** Runs a client program, such as {@code pg_dump}, which must succeed. */
  public void runProgram(String name, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(List.of(programs().orElseThrow() + "/" + name, "--dbname", url("admin")));
    command.addAll(List.of(arguments));
    Process program = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(program.getInputStream().readAllBytes(), UTF_8);
    assertThat(program.onExit().join().exitValue()).as(output).isZero();
  }

  public String socketFolder() {
    return directory + "/pg_stat_tmp"; // A base backup skips this folder.
  }

  public int port() {
    return port;
  }

  public String address() {
    return "127.0.0.1:" + port;
  }

  public String url(String user) {
    return "postgresql://" + user + "@" + address() + "/postgres";
  }

  public Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + port + "/postgres", "admin", "");
  }

  public void createOutbox(String table) {
    run(TableName.of(table).definition());
  }

  /** Runs SQL, and returns the first column of its result. */
  public synchronized List<String> run(String sql, String... parameters) {
    if (server == null) {
      start("initdb --username admin --auth trust --encoding UTF8 --no-locale --no-sync");
    }
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setString(i + 1, parameters[i]);
      }
      List<String> column = new ArrayList<>();
      ResultSet rows = statement.execute() ? statement.getResultSet() : null;
      while (rows != null && rows.next()) {
        column.add(rows.getString(1));
      }
      return column;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The script cleans up when its input ends, so even a killed test leaves nothing behind. */
  private void start(String creation) {
    String script =
        """
        set -e
        trap 'rm -rf "$PGDATA"' EXIT
        "$0"/%s >/dev/null
        sed -i '1i host all guarded all scram-sha-256' "$PGDATA/pg_hba.conf"
        "$0/pg_ctl" start --silent --log "$PGDATA/log" -o "-F -h 127.0.0.1 -k $PGDATA/pg_stat_tmp"
        echo ready
        cat
        "$0/pg_ctl" stop --silent --mode immediate
        """
            .formatted(creation);
    File programs =
        programs()
            .orElseThrow(() -> new AssertionError("PostgreSQL is missing; run dev/e2e/setup.sh"));
    List<String> command = new ArrayList<>(List.of("sh", "-c", script, programs.getPath()));
    if (System.getProperty("user.name").equals("root")) { // PostgreSQL refuses to run as root.
      command.addAll(0, List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
    }
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(VERSIONS).redirectErrorStream(true);
    builder
        .environment()
        .putAll(Map.of("PGDATA", directory, "PGPORT", String.valueOf(port), "LC_ALL", "C"));
    try {
      reservation.close();
      server = builder.start();
      assertThat(server.inputReader(UTF_8).readLine()).isEqualTo("ready");
      connection = connect();
    } catch (IOException | SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    try (reservation;
        Connection _ = connection) {
      if (server != null) {
        server.getOutputStream().close();
        server.onExit().join();
      }
    } catch (IOException | SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
