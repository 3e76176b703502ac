package io.starling.gateway.api;

import io.starling.gateway.files.FilesSettings;
import io.starling.gateway.oauth.OAuthTokenSettings;
import io.starling.kit.DocumentFiles;
import io.starling.kit.FeatureContext;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.Door;
import io.starling.kit.session.SessionPool;
import io.starling.settings.ByteSize;
import io.starling.settings.Key;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What the HTTP API gateway serves, and to whom.
 *
 * @param users sessions open at once, one for each user and address
 */
public record GatewaySettings(
    @Key(
            fallback = "[]",
            doc = "Files with [API specifications](gateway.md) to load at each start.")
        List<Path> specifications,
    @Key(
            fallback = "100000",
            min = "1",
            max = "10000000",
            doc = "Maximum number of users served concurrently. A user counts once per address.")
        int users,
    @Key(
            fallback = "5m",
            min = "1s",
            max = "24h",
            doc = "Time after which a user's credentials are checked again.")
        Duration loginLife,
    @Key(
            fallback = "32MiB",
            min = "1KiB",
            max = "1GiB",
            doc = "Maximum size of a request body, regardless of what a specification allows.")
        ByteSize bodySize,
    @Key(doc = "OAuth 2 tokens that realms issue.") OAuthTokenSettings oauth2,
    @Key(doc = "Upstream services for the `forward` action.") ForwardSettings forward,
    @Key(fallback = "[]", doc = "Directories that HTTP listeners serve as static files.")
        List<FilesSettings> files) {

  private static final Duration SESSION_IDLE = Duration.ofMinutes(1);

  /** Returns the longest answer of a service that a specification reads or changes. */
  public ByteSize answerSize() {
    ByteSize chosen = forward.answerSize();
    return chosen == null ? bodySize : chosen;
  }

  public GatewaySettings {
    specifications = List.copyOf(specifications);
    files = List.copyOf(files);
  }

  /** Returns a way in for requests of users by HTTP. */
  public Door door(FeatureContext node) {
    ActingSession.Times times = new ActingSession.Times(SESSION_IDLE, loginLife);
    return new Door(
        Door.Pages.ADMITTED, new SessionPool(node::connect, times, users), node.values());
  }

  DocumentFiles specificationFiles() {
    return new DocumentFiles("gateway.specifications", specifications);
  }
}
