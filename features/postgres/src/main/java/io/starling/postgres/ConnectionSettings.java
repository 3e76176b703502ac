package io.starling.postgres;

import io.starling.kit.http.ClientTls;
import io.starling.kit.secret.SecretRotation;
import io.starling.settings.Applies;
import io.starling.settings.Key;
import io.starling.settings.Secret;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The section {@code postgres.connections.NAME}. */
public record ConnectionSettings(
    @Key(
            applies = Applies.AT_RELOAD,
            doc =
                "The database, as `postgresql://user:password@host:5432/database`. It can have"
                    + " [several hosts and some parameters](postgres.md#connection-urls).")
        Secret url,
    @Key(unset = "the URL's", applies = Applies.AT_RELOAD, doc = "The user's password.")
        @Nullable Secret password,
    @Key(
            unset = "Java's default authorities",
            applies = Applies.AT_RELOAD,
            doc = "Certificates for TLS.")
        @Nullable ClientTls tls,
    @Key(
            fallback = "50ms",
            min = "5ms",
            max = "1m",
            doc = "Time between two reads of an empty table.")
        Duration pollInterval,
    @Key(
            fallback = "1m",
            min = "1s",
            max = "1d",
            doc = "Time after which a connection is replaced, so that it follows a moved DNS name.")
        Duration maxAge) {

  /** Validates the URL. */
  public ConnectionSettings {
    DatabaseUrl.parse(url, password, tls);
  }

  /** Returns these settings with the current content of their secrets' files. */
  ConnectionSettings reread() {
    return new ConnectionSettings(
        SecretRotation.reread(url),
        password == null ? null : SecretRotation.reread(password),
        tls,
        pollInterval,
        maxAge);
  }

  DatabaseUrl parsed() {
    return DatabaseUrl.parse(url, password, tls);
  }
}
