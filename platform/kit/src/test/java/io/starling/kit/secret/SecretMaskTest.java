package io.starling.kit.secret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.json.Json;
import io.starling.settings.Secret;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SecretMaskTest {

  private static final String SECRET = "sk/Live+7\"q &<é>?~~9";

  private final SecretMask mask = SecretMask.of(List.of(Secret.of(SECRET)));

  static Stream<String> echoes() {
    String unicode = SECRET.chars().mapToObj("\\u%04X"::formatted).collect(Collectors.joining());
    String form = URLEncoder.encode(SECRET, UTF_8);
    return Stream.of(
        SECRET,
        Json.write(SECRET),
        Json.write(Json.write(SECRET)),
        Json.write(unicode),
        unicode,
        form,
        form.replace("%2F", "/").replace("%2B", "%2b"),
        URLEncoder.encode(form, UTF_8),
        SECRET
            .replace("&", "&amp;")
            .replace("\"", "&#34;")
            .replace("<", "&lt;")
            .replace("/", "&#x2F;"),
        HexFormat.of().formatHex(SECRET.getBytes(UTF_8)),
        base64(SECRET),
        base64("a" + SECRET + "z"),
        base64("ab" + SECRET + "z"),
        base64(Json.write(SECRET).replace("/", "\\/")),
        base64("app:" + form),
        URLEncoder.encode(base64("a" + SECRET), UTF_8),
        Base64.getUrlEncoder().withoutPadding().encodeToString(SECRET.getBytes(UTF_8)),
        Base64.getMimeEncoder().encodeToString(("x".repeat(50) + SECRET).getBytes(UTF_8)));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  @ParameterizedTest
  @MethodSource("echoes")
  void anEchoIsHiddenInAnyEncoding(String echo) {
    assertThat(mask.hide("got " + echo)).matches("(got .{0,8})?\\(hidden\\).{0,4}");
  }

  @Test
  void knownWordsStayWholeButASecretThatContainsThemIsHidden() {
    List<Secret> secrets =
        Stream.of("starling", "guest", "starling-7f3k", "guest-7f3k").map(Secret::of).toList();

    assertThat(
            SecretMask.of(secrets)
                .sparing("guests")
                .hide("starling.error.timeout for guests: starling-7f3k guest-7f3k"))
        .isEqualTo("starling.error.timeout for guests: (hidden) (hidden)");
  }

  static Stream<String> escapedEchoes() {
    String json = "{\"key\": \"cl\\u00e9+\\u20ac/\\ud83d\\udd11\\u4e2d42\"}";
    return Stream.of(
        "cl&eacute;+&euro;/&#128273;&#20013;42",
        "cl&#233;&plus;&#x20AC;&sol;&#x1F511;&#x4e2d;42",
        "cl&amp;eacute;+&amp;euro;/&amp;#128273;&amp;#20013;42",
        "cl&#0233;+\u20ac/\ud83d\udd11\u4e2d42",
        base64(json),
        "id-" + base64("a" + json.replace("/", "\\/").replace("+", "\\u002B")),
        URLEncoder.encode(base64("ab" + json + "??>>~~"), UTF_8),
        Base64.getMimeEncoder().encodeToString(("x".repeat(40) + json).getBytes(UTF_8)),
        base64("<b>cl&eacute;+&euro;/&#128273;&#20013;42</b>"));
  }

  @ParameterizedTest
  @MethodSource("escapedEchoes")
  void anEscapedNonAsciiSecretIsHidden(String echo) {
    SecretMask wide = SecretMask.of(List.of(Secret.of("cl\u00e9+\u20ac/\ud83d\udd11\u4e2d42")));

    assertThat(wide.hide("got " + echo)).isEqualTo("(hidden)");
  }

  @Test
  void entitiesAndBase64WithoutASecretAreUntouched() {
    SecretMask russian = SecretMask.of(List.of(Secret.of("\u043f\u0430\u0440\u043e\u043b\u044c")));
    String text =
        "caf&eacute; &#9999999; &#xFFFFFF;"
            + "&nbsp;".repeat(30)
            + base64("{\"a\": \"\\u00e9 &lt;\"}");

    assertThat(mask.hide(text)).isEqualTo(text);
    assertThat(russian.hide(text)).isEqualTo(text);
  }

  @Test
  void keysAndBytesAreMaskedAndOtherValuesAreUntouched() {
    List<?> other = List.of("100% a\\nb &amp;", 1L, new byte[] {1});

    assertThat(mask.hideIn(other)).isSameAs(other);
    assertThat(mask.hideIn(List.of(Map.of(SECRET, 1)))).isEqualTo(List.of(Map.of("(hidden)", 1)));
    assertThat(mask.hideIn(SECRET.getBytes(UTF_8))).isEqualTo("(hidden)".getBytes(UTF_8));
  }

  @Test
  void aSecretThatIsAWholeHeaderIsHiddenWithoutItsSchemeToo() {
    SecretMask header = SecretMask.of(List.of(Secret.of("Bearer k7Qz91xW22")));

    assertThat(header.hide("Bearer k7Qz91xW22, k7Qz91xW22, Bearer"))
        .isEqualTo("(hidden), (hidden), Bearer");
  }

  @Test
  void aShortSecretIsHiddenInErrorsButNotInData() {
    List<Secret> pin = List.of(Secret.of("1234"));

    assertThat(SecretMask.of(pin).hide("wrong PIN 1234")).isEqualTo("wrong PIN (hidden)");
    assertThat(SecretMask.forData(pin).hide("order 912345")).isEqualTo("order 912345");
  }

  @Test
  void aSecretOfDigitsIsHiddenWhenItIsEchoedAsANumber() {
    SecretMask digits = SecretMask.forData(List.of(Secret.of("4815162342108")));

    assertThat(digits.hideIn(List.of(4815162342108L, 48151623421089L)))
        .isEqualTo(List.of("(hidden)", 48151623421089L));
  }
}
