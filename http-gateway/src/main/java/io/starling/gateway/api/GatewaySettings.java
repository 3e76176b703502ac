package io.starling.gateway.api;

import io.starling.gateway.oauth.OAuthTokenSettings;
import io.starling.kit.DocumentFiles;
import io.starling.kit.files.FilesSettings;
import io.starling.kit.session.DoorSettings;
import io.starling.settings.ByteSize;
import io.starling.settings.Key;
import java.nio.file.Path;
import java.util.List;

/** The settings of the HTTP API gateway. */
public record GatewaySettings(
    @Key(
            fallback = "[]",
            doc = "Files with [API specifications](gateway.md) to load at each start.")
        List<Path> specifications,
    @Key(inline = true, doc = "Limits of every HTTP endpoint that acts for users.")
        DoorSettings doors,
    @Key(
            fallback = "32MiB",
            min = "1KiB",
            max = "1GiB",
            doc = "Maximum size of a request body, regardless of what a specification allows.")
        ByteSize bodySize,
    @Key(doc = "OAuth 2 tokens that realms issue.") OAuthTokenSettings oauth2,
    @Key(doc = "Upstream services for the `forward` action.") ForwardSettings forward,
    @Key(fallback = "[]", doc = "Directories that HTTP listeners serve as static files.")
        List<FilesSettings> files)
    implements DoorSettings.Owner {

  /** Returns the size limit for upstream responses that a specification reads or changes. */
  public ByteSize answerSize() {
    ByteSize chosen = forward.answerSize();
    return chosen == null ? bodySize : chosen;
  }

  public GatewaySettings {
    specifications = List.copyOf(specifications);
    files = List.copyOf(files);
  }

  DocumentFiles specificationFiles() {
    return new DocumentFiles("gateway.specifications", specifications);
  }
}
