package io.starling.postgres.library;

import io.starling.kit.http.ClientTls;
import io.starling.kit.secret.SecretMask;
import io.starling.postgres.DatabaseUrl;
import io.starling.postgres.Table;
import io.starling.postgres.TableClient;
import io.starling.postgres.TableName;
import java.io.IOException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.logging.Level;
import javax.net.ssl.SSLException;
import org.postgresql.ssl.WrappedFactory;

/** Connects with PostgreSQL's JDBC driver. */
public final class JdbcClient implements TableClient {

  /** The driver creates its socket factory by name, on the connecting thread. */
  private static final ScopedValue<ClientTls> TLS = ScopedValue.newInstance();

  /** Gives the driver the certificates of the connection that is being opened. */
  public static final class TlsSockets extends WrappedFactory {

    /** Called by the driver. */
    public TlsSockets() throws SSLException {
      factory = TLS.get().context().getSocketFactory();
    }
  }

  private final Driver driver =
      ServiceLoader.load(Driver.class, JdbcClient.class.getClassLoader()).findFirst().orElseThrow();

  /** Called by {@link java.util.ServiceLoader}. */
  public JdbcClient() throws SQLException {
    driver.getParentLogger().setLevel(Level.OFF); // It would repeat errors on standard error.
  }

  @Override
  public Table open(DatabaseUrl url, TableName table, String realm) throws IOException {
    SecretMask mask = SecretMask.of(url.password() == null ? List.of() : List.of(url.password()));
    try {
      Connection connection =
          ScopedValue.where(TLS, url.tls())
              .call(() -> driver.connect("jdbc:postgresql://" + url.address(), properties(url)));
      connection.setAutoCommit(false);
      connection.setNetworkTimeout(
          Runnable::run, (int) Table.SILENCE_MAX.plusSeconds(10).toMillis());
      return new JdbcTable(connection, table, realm, mask);
    } catch (SQLException e) {
      throw JdbcTable.failure(e, mask);
    }
  }

  private static Properties properties(DatabaseUrl url) {
    Properties all = new Properties();
    all.setProperty("user", url.user());
    all.setProperty("password", url.password() == null ? "" : url.password().reveal());
    all.setProperty("ApplicationName", "starling");
    all.setProperty("sslmode", url.sslMode());
    if (url.sslMode().startsWith("verify")) {
      all.setProperty("sslfactory", TlsSockets.class.getName());
    }
    all.setProperty("channelBinding", url.channelBinding());
    if (url.servers().size() > 1) { // A single standby reports a clearer error by itself.
      all.setProperty("targetServerType", "primary");
    }
    all.setProperty("gssEncMode", "disable");
    all.setProperty("socketTimeout", "10"); // In seconds, and only for the login.
    all.setProperty("prepareThreshold", "0"); // Named statements fail with transaction pooling.
    all.setProperty("logServerErrorDetail", "false"); // The details can quote a row.
    return all;
  }
}
