package io.starling.postgres.library;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.kit.http.ClientTls;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.http.TlsMaterial;
import io.starling.kit.secret.SecretMask;
import io.starling.postgres.DatabaseUrl;
import io.starling.postgres.DatabaseUrl.Server;
import io.starling.postgres.Table;
import io.starling.postgres.TableClient;
import io.starling.postgres.TableName;
import java.io.IOException;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.TimeZone;
import java.util.logging.Level;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.postgresql.ssl.WrappedFactory;

/** Connects with PostgreSQL's JDBC driver. */
public final class JdbcClient implements TableClient {

  /** The parameters that the driver implements, with its names for them. */
  private static final Map<String, String> PASSED_ON =
      Map.of(
          "application_name", "ApplicationName",
          "channel_binding", "channelBinding",
          "options", "options",
          "require_auth", "requireAuth",
          "sslnegotiation", "sslNegotiation");

  private static final int LOGIN_SECONDS = 10;

  /** The driver creates its socket factory by name, on the connecting thread. */
  private static final ScopedValue<SSLContext> TLS = ScopedValue.newInstance();

  /** Gives the driver the certificates of the connection that is being opened. */
  public static final class TlsSockets extends WrappedFactory {

    /** Called by the driver. */
    public TlsSockets() {
      factory = TLS.get().getSocketFactory();
    }
  }

  private final Driver driver =
      ServiceLoader.load(Driver.class, JdbcClient.class.getClassLoader()).findFirst().orElseThrow();

  /** Is tried first, so that an unreachable server does not delay each new connection. */
  private volatile @Nullable Server lastUsed;

  /** Called by {@link java.util.ServiceLoader}. */
  public JdbcClient() throws SQLException {
    driver.getParentLogger().setLevel(Level.OFF); // It would repeat errors on standard error.
    // The driver always sends Java's default zone, and a server refuses a name that it does not
    // know. Only the log uses the local zone, and has read it by now.
    TimeZone.setDefault(TimeZone.getTimeZone(ZoneOffset.UTC));
  }

  @Override
  public Table open(DatabaseUrl url, TableName table, String realm, OutboundPolicy outbound)
      throws IOException {
    SecretMask mask = SqlErrors.mask(url, table);
    List<Server> servers = new ArrayList<>(url.servers());
    Server preferred = lastUsed;
    servers.sort(Comparator.comparing(it -> !it.equals(preferred)));
    boolean isOnlyHost = servers.size() == 1;
    List<String> problems = new ArrayList<>();
    for (Server server : servers) {
      try {
        Connection connection = prepared(connect(url, server, outbound), isOnlyHost);
        lastUsed = server;
        return new JdbcTable(connection, server, table, realm, mask, isOnlyHost);
      } catch (SQLException e) {
        String prefix = !isOnlyHost || server.isSocket() ? server + ": " : "";
        problems.add(prefix + SqlErrors.failure(e, mask).getMessage());
      }
    }
    throw new IOException(String.join("; ", problems));
  }

  private Connection connect(DatabaseUrl url, Server server, OutboundPolicy outbound)
      throws IOException, SQLException {
    Properties all = properties(url);
    if (server.isSocket()) {
      all.setProperty("socketFactory", UnixSockets.class.getName());
      all.setProperty("socketFactoryArg", server.host() + "/.s.PGSQL." + server.port());
      all.setProperty("sslmode", "disable");
    }
    String address =
        "jdbc:postgresql://"
            + (server.isSocket() ? "localhost" : server.toString())
            + "/"
            + URLEncoder.encode(url.database(), UTF_8);
    boolean verifies = url.sslMode().startsWith("verify");
    if (!verifies && url.tls().certificate() == null) {
      return driver.connect(address, all);
    }
    all.setProperty("sslfactory", TlsSockets.class.getName());
    return ScopedValue.where(TLS, context(url.tls(), verifies, outbound))
        .call(() -> driver.connect(address, all));
  }

  private static SSLContext context(ClientTls files, boolean verifies, OutboundPolicy outbound)
      throws IOException {
    try {
      TlsMaterial tls = outbound.certificates(files);
      return verifies ? tls.context() : tls.unverifiedContext();
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException(
          "cannot use tls.ca, tls.certificate or tls.key (in a URL: sslrootcert, sslcert or"
              + " sslkey): "
              + e.getMessage(),
          e);
    }
  }

  /** Asks the server whether it accepts writes, because a pool's login does not show that. */
  private static Connection prepared(Connection connection, boolean isOnlyHost)
      throws SQLException {
    String isReadOnly =
        isOnlyHost ? "pg_is_in_recovery()" : "current_setting('transaction_read_only')::bool";
    try (Statement statement = connection.createStatement()) {
      connection.setNetworkTimeout(
          Runnable::run, (int) Table.SILENCE_MAX.plusSeconds(10).toMillis());
      if (statement.executeQuery("SELECT WHERE " + isReadOnly).next()) {
        throw SqlErrors.readOnly();
      }
      connection.setAutoCommit(false);
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  private static Properties properties(DatabaseUrl url) {
    Properties all = new Properties();
    all.setProperty("user", url.user());
    all.setProperty("password", url.password() == null ? "" : url.password().reveal());
    all.setProperty(
        "ApplicationName", url.parameters().getOrDefault("fallback_application_name", "starling"));
    all.setProperty("sslmode", url.sslMode());
    url.parameters()
        .forEach(
            (name, value) -> {
              if (PASSED_ON.containsKey(name)) {
                all.setProperty(PASSED_ON.get(name), value);
              }
            });
    all.setProperty("gssEncMode", "disable");
    int seconds = Integer.parseInt(url.parameters().getOrDefault("connect_timeout", "0"));
    String timeout = String.valueOf(seconds == 0 ? LOGIN_SECONDS : seconds);
    all.setProperty("connectTimeout", timeout);
    all.setProperty("socketTimeout", timeout); // Only for the login.
    all.setProperty("prepareThreshold", "0"); // Named statements fail with transaction pooling.
    all.setProperty("preferQueryMode", "extendedForPrepared"); // A script is one message.
    all.setProperty("logServerErrorDetail", "false"); // The details can quote a row.
    return all;
  }
}
