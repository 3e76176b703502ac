package io.starling.postgres.library;

import io.starling.kit.secret.SecretMask;
import io.starling.postgres.DatabaseUrl;
import io.starling.postgres.TableName;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Turns the driver's errors into messages with a remedy, and without the password. */
final class SqlErrors {

  private SqlErrors() {}

  static SecretMask mask(DatabaseUrl url, TableName table) {
    return SecretMask.of(url.password() == null ? List.of() : List.of(url.password()))
        .sparing(
            "password authentication failed for user",
            url.user(),
            url.database(),
            url.servers().toString(),
            table.owner().quoted());
  }

  static SQLException readOnly() {
    return new SQLException(
        "the server is read-only; it is a standby, or default_transaction_read_only is on");
  }

  /** The result has no cause, because a cause's message is not masked. */
  static IOException failure(SQLException error, SecretMask mask) {
    List<Throwable> chain = new ArrayList<>();
    for (Throwable each = error; each != null; each = each.getCause()) {
      chain.add(each);
    }
    String cause = chain.size() == 1 ? "" : " (" + FailureText.of(chain.getLast()) + ")";
    String remedy =
        chain.stream().anyMatch(CertificateException.class::isInstance)
            ? "; set tls.ca to the certificate of the server's authority"
            : remedy(error);
    return new IOException("PostgreSQL: " + mask.hide(error.getMessage() + cause) + remedy);
  }

  private static String remedy(SQLException error) {
    String message = String.valueOf(error.getMessage());
    return switch (String.valueOf(error.getSQLState())) {
      case "42P01", "42703" -> "; create the table with the SQL from 'starling postgres schema'";
      case "42P10" -> "; the owner table has no primary key, as during a restore";
      case String _ when message.contains("PgjdbcHostnameVerifier") ->
          "; use a name from the server's certificate, or set tls.ca and sslmode=verify-ca";
      case String _ when message.contains("does not support SSL") ->
          "; to connect without encryption, use sslmode=disable";
      default -> "";
    };
  }
}
