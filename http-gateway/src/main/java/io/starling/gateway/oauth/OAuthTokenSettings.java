package io.starling.gateway.oauth;

import io.starling.settings.Key;
import java.time.Duration;

/** Lifetimes and limits of the tokens that realms issue. */
public record OAuthTokenSettings(
    @Key(fallback = "15m", min = "1s", max = "24h", doc = "Lifetime of an access token.")
        Duration accessToken,
    @Key(
            fallback = "30d",
            min = "1m",
            max = "3650d",
            doc = "Lifetime of a refresh token. Each use issues a new one.")
        Duration refreshToken,
    @Key(
            fallback = "1000",
            min = "1",
            max = "1000000",
            doc =
                "Maximum number of renewable logins per user. At the limit, a new login"
                    + " ends the oldest one.")
        int loginsPerUser) {}
