package io.starling.distribution.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kafka.link.FetchedToken;
import io.starling.kit.http.IssuerClient;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.unruly.Manner;
import io.starling.kit.unruly.Page;
import io.starling.kit.unruly.UnrulyService;
import io.starling.security.model.OAuthIssuer;
import io.starling.security.oauth.Issuers;
import io.starling.security.oauth.OAuthSettings;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Servers that have the keys of issuers, or tokens for the node itself. */
@Timeout(60)
@FullTier
class UnrulyIssuerTest {

  /** Only a timeout ends these requests. It also applies to the honest requests of the test. */
  private static final Set<Manner> TIMING_OUT =
      EnumSet.of(Manner.SILENT, Manner.SILENT_BEHIND_HEAD, Manner.ENDLESS_HINTS);

  private UnrulyService service;

  @BeforeEach
  void start() throws IOException {
    service =
        UnrulyService.of(
            asked ->
                Page.json(
                    """
                    {"keys": [{"kty": "OKP", "crv": "Ed25519", "kid": "%1$s",
                               "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"}],
                     "access_token": "%1$s"}
                    """
                        .formatted(asked.target())));
    service.behave(Manner.HONEST);
  }

  @AfterEach
  void stop() throws IOException {
    service.close();
  }

  private boolean hasKey(Issuers issuers, String path, String id) {
    OAuthIssuer issuer =
        new OAuthIssuer(
            path,
            new OAuthIssuer.Keys.At(URI.create(service.url() + path)),
            Set.of(),
            "sub",
            null,
            Map.of(),
            Set.of(),
            Map.of(),
            OAuthIssuer.AUDIENCE,
            List.of());
    return issuers.find(issuer, id, "EdDSA") != null;
  }

  @ParameterizedTest
  @EnumSource
  void issuersHaveTheirOwnKeysOrNone(Manner manner) {
    service.behave(asked -> asked.target().equals("/odd") ? manner : Manner.HONEST);
    OAuthSettings usual = OAuthSettings.DEFAULT;
    OAuthSettings settings =
        new OAuthSettings(
            false,
            null,
            Duration.ofSeconds(TIMING_OUT.contains(manner) ? 3 : 20),
            usual.refresh(),
            Duration.ZERO,
            usual.keep(),
            usual.attempts());
    try (IssuerClient client = new IssuerClient(OutboundPolicy.DEFAULT.unrestricted(), settings)) {
      Issuers issuers = new Issuers(settings, client);
      assertThat(hasKey(issuers, "/before", "/before")).isTrue();

      assertThat(hasKey(issuers, "/odd", "/odd")).isEqualTo(manner.hasPage());

      assertThat(hasKey(issuers, "/next", "/odd")).isFalse();
      assertThat(hasKey(issuers, "/next", "/next")).isTrue();
      service.behave(Manner.HONEST);
      assertThat(hasKey(issuers, "/odd", "/odd")).isTrue();
    }
  }

  /** Issuers of different realms often share a host, and a late response could swap their keys. */
  @Test
  void noConnectionServesTwoRequests() throws IOException {
    OAuthSettings usual = OAuthSettings.DEFAULT;
    OAuthSettings patient =
        new OAuthSettings(
            false,
            null,
            Duration.ofSeconds(60),
            usual.refresh(),
            Duration.ZERO,
            usual.keep(),
            usual.attempts());
    try (IssuerClient client = new IssuerClient(OutboundPolicy.DEFAULT.unrestricted(), patient)) {
      client.fetch(URI.create(service.url() + "/north"));
      client.fetch(URI.create(service.url() + "/south"));
    }

    assertThat(service.opened()).isEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource
  void tokensForKafkaComeWholeOrNotAtAll(Manner manner) throws Exception {
    if (TIMING_OUT.contains(manner)) {
      return; // The keys above come the same way, and there a test need not wait for 10 seconds.
    }
    service.behave(asked -> asked.target().equals("/odd") ? manner : Manner.HONEST);
    String odd = service.url() + "/odd";

    if (manner.hasPage()) {
      assertThat(FetchedToken.of(odd).value()).isEqualTo("/odd");
    } else {
      assertThatThrownBy(() -> FetchedToken.of(odd))
          .isInstanceOf(IOException.class)
          .hasMessageMatching("(?s).*got no token from \\S+/odd: .*");
    }

    assertThat(service.asked()).hasSize(1);
    assertThat(FetchedToken.of(service.url() + "/next").value()).isEqualTo("/next");
  }
}
