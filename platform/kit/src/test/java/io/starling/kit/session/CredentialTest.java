package io.starling.kit.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kit.endpoint.ApiError;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialTest {
  private static final Uri REALM = Uri.of("com.example.shop");

  private static String basic(String pair) {
    return "bAsIc " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void aPasswordMayHaveColonsAndAnyLetters() {
    assertThat(Credential.of(REALM, basic("ann:pä:ss:")))
        .returns("ann", Credential::authid)
        .returns("pä:ss:", Credential::secret);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Basic !!!", "Basic YW5u", "Basic OnNlY3JldA=="})
  void whatIsNoUserWithPasswordIsABadRequest(String header) {
    assertThatThrownBy(() -> Credential.of(REALM, header))
        .isInstanceOfSatisfying(ApiError.class, error -> assertThat(error.status()).isEqualTo(400));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Digest username=ann", "ann:secret"})
  void othersAreToldHowToLogIn(String header) {
    assertThatThrownBy(() -> Credential.of(REALM, header))
        .isInstanceOfSatisfying(
            ApiError.class,
            error ->
                assertThat(error.answer().response().headers().getAll("WWW-Authenticate"))
                    .anySatisfy(way -> assertThat(way).startsWith("Basic "))
                    .anySatisfy(way -> assertThat(way).startsWith("Bearer ")));
  }

  @ParameterizedTest
  @CsvSource({
    "100%25 + 5%, 100% + 5%, 100%   5%",
    "open+sesame%21, open+sesame!, open sesame!",
    "a+b, a+b, a b",
    "open sesame, open sesame,"
  })
  void whatClientsOfOAuthWriteIsReadAsItIsAndAsAForm(
      String written, String asItIs, @Nullable String asAForm) {
    assertThat(Credential.password(REALM, "a%40b", written).ofClient())
        .extracting(Credential::secret)
        .isEqualTo(Stream.of(asItIs, asAForm).filter(Objects::nonNull).toList());
    assertThat(Credential.password(REALM, "a%40b", written).ofClient())
        .extracting(Credential::authid)
        .containsOnly("a@b");
  }

  @Test
  void theSecretIsInNoText() {
    assertThat(Credential.password(REALM, "ann", "open sesame").toString())
        .contains("ann")
        .doesNotContain("sesame");
  }
}
