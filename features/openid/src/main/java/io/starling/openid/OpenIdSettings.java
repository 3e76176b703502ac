package io.starling.openid;

import io.starling.openid.provider.WebUrls;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.wamp.uri.Uri;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** The section {@code openid} of the configuration file. */
public record OpenIdSettings(
    @Key(fallback = "8", min = "1", max = "1000", doc = "Maximum number of providers in a realm.")
        int providersPerRealm,
    @Key(
            fallback = "20",
            min = "1",
            max = "1000",
            doc =
                "Maximum number of browser logins of one user. At the limit, a new login"
                    + " ends the oldest one.")
        int loginsPerUser,
    @Key(doc = "Cookies that [remember a WAMP login](openid.md#remember-a-wamp-login).")
        Remember remember) {

  /** The section {@code openid.remember}. */
  public record Remember(
      @Key(fallback = "[]", doc = "Realms whose logins are remembered; at most 20.")
          List<Uri> realms,
      @Key(fallback = "[]", doc = "Listeners that set the cookie. Empty means all.")
          List<String> listeners,
      @Key(fallback = "7d", min = "1m", max = "400d", doc = "How long a login is remembered.")
          Duration lifetime,
      @Key(
              fallback = "[]",
              doc =
                  "Origins of the web pages that can use the cookie, in addition to the listener's"
                      + " own.")
          List<String> origins) {

    /** Each realm has its own cookie, and browsers send them all with every request. */
    private static final int REALMS_MAX = 20;

    /** Refuses wildcards in origins. */
    public Remember {
      realms = List.copyOf(realms);
      listeners = List.copyOf(listeners);
      origins = List.copyOf(origins);
      if (realms.size() > REALMS_MAX) {
        throw ConfigException.of("realms", "expected at most " + REALMS_MAX + " realms");
      }
      for (String origin : origins) {
        URI url = WebUrls.parse(origin);
        if (url == null || !WebUrls.originOf(url).equals(origin)) {
          throw ConfigException.of(
              "origins", "'" + origin + "' is not an exact origin such as https://app.example.com");
        }
      }
    }
  }
}
