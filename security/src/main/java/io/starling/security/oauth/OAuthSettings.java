package io.starling.security.oauth;

import io.starling.settings.Applies;
import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The section {@code security.oauth2}: how the keys of issuers are fetched.
 *
 * @param trust null for Java's default authorities
 */
public record OAuthSettings(
    @Key(
            fallback = "false",
            doc =
                "Allows fetching issuers' keys over plain HTTP. By default, HTTP is allowed"
                    + " only to this machine.")
        boolean allowHttp,
    @Key(
            unset = "Java's default authorities",
            applies = Applies.AT_RELOAD,
            doc = "PEM file with the certificate authorities to trust for issuers' web servers.")
        @Nullable Path trust,
    @Key(
            fallback = "5s",
            min = "100ms",
            max = "8s",
            doc = "Timeout for fetching keys. The client waits during this time.")
        Duration timeout,
    @Key(
            fallback = "15m",
            min = "10s",
            max = "1d",
            doc = "Age at which keys are fetched again before they are used.")
        Duration refresh,
    @Key(
            fallback = "10s",
            min = "1ms",
            max = "1h",
            zero = "at once",
            doc = "Minimum time between two attempts to fetch one issuer's keys.")
        Duration refreshPause,
    @Key(
            fallback = "1d",
            min = "1m",
            max = "30d",
            doc = "How long cached keys are used while the issuer is down.")
        Duration keep,
    @Key(
            fallback = "64",
            min = "1",
            max = "10000",
            doc =
                "Maximum number of logins that wait for an issuer's keys at once. Further"
                    + " logins queue.")
        int attempts) {

  public static final OAuthSettings DEFAULT = Schema.defaults(OAuthSettings.class);
}
