package io.starling.connectors.document;

import io.starling.kit.document.Reading;
import io.starling.kit.http.Upstream;
import io.starling.kit.secret.Harmless;
import io.starling.settings.Secret;
import io.starling.settings.binding.Location;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the secrets of one document, including those in URLs, to hide them in responses. */
record UsedSecrets(Reading reading, List<Secret> all) {

  private static final int TOKEN_MIN = 8;
  private static final Pattern ORIGIN = Pattern.compile("https?://[^/?#]*+");

  /** Stands for a URL that is invalid, or whose secret only a node can read. */
  private static final URI UNKNOWN_URL = URI.create("https://invalid");

  /** Resolves {@code {secret: NAME}}. */
  Secret named(Location at) {
    all.add(reading.secret(at));
    return all.getLast();
  }

  /** Returns an HTTP URL, which is a string or a named secret. The error does not quote it. */
  URI url(Location at) {
    boolean isSecret = at.value() instanceof Map;
    Secret secret = isSecret ? named(at) : Secret.of(String.valueOf(at.value()));
    String text = secret.reveal();
    if (isSecret && !reading.hasSecrets()) {
      return UNKNOWN_URL;
    }
    String mistake = mistakeInUrl(text);
    if (mistake != null) {
      at.error("expected a URL such as https://api.example.com/v1; " + mistake);
      return UNKNOWN_URL;
    }
    URI url = URI.create(URI.create(text).toASCIIString());
    if (isSecret) {
      addTokensIn(url);
      secret
          .withFormer()
          .skip(1)
          .map(Secret::reveal)
          .filter(old -> mistakeInUrl(old) == null)
          .forEach(old -> addTokensIn(URI.create(old)));
    }
    return url;
  }

  /** Records the parts of a URL that may be tokens. A service can quote one without the rest. */
  void addTokensIn(URI url) {
    Stream.of(Upstream.targetOf(url).split("[/?&=]"))
        .filter(part -> part.length() >= TOKEN_MIN && !Harmless.isWords(part))
        .forEach(part -> all.add(Secret.of(part)));
  }

  private static @Nullable String mistakeInUrl(String text) {
    Matcher origin = ORIGIN.matcher(text);
    if (!origin.lookingAt()) {
      return "it must start with http:// or https://";
    }
    if (origin.group().contains("@")) {
      return "put the user and password under 'login', not in the URL";
    }
    if (text.contains("#")) {
      return "remove the part from '#' on, or write %23 for that character";
    }
    try {
      Upstream _ = Upstream.of(origin.group());
    } catch (IllegalArgumentException malformed) {
      return "its host or port is invalid";
    }
    try {
      URI _ = new URI(text);
      return null;
    } catch (URISyntaxException malformed) {
      return "character " + (malformed.getIndex() + 1) + " must be removed or percent-encoded";
    }
  }
}
