package io.starling.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlSecretsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          https://user:secret@host/path        | https://user:(hidden)@host/path
          https://user:s@cret@host:8443/path   | https://user:(hidden)@host:8443/path
          https://user:sec/ret@host/path       | https://user:(hidden)@host/path
          https://token@host                   | https://(hidden)@host
          https:/user:secret@host              | https:/user:(hidden)@host
          https://host/?api_key=secret         | https://host/?api_key=(hidden)
          https://host/?a=1&accessToken=s&b=2  | https://host/?a=1&accessToken=(hidden)&b=2
          https://host/#token=secret           | https://host/#token=(hidden)
          'https://host/?key=secret' is wrong  | 'https://host/?key=(hidden)' is wrong
          'https://u:secret@host' is wrong     | 'https://u:(hidden)@host' is wrong
          [https://h/?sig=secret, https://i/]  | [https://h/?sig=(hidden), https://i/]
          https://u:(hidden)@h/?key=(hidden)   | https://u:(hidden)@h/?key=(hidden)
          """)
  void secretsOfUrlsAreHidden(String text, String shown) {
    assertThat(UrlSecrets.hiddenIn(text)).isEqualTo(shown);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://host:8080/@me",
        "https://host/path?page=2&limit=10",
        "com.shop: no user 'urn:user:ann@example.com'",
        "starling.yaml:3:12: limits.nesting: 0 is not allowed"
      })
  void everythingElseIsShown(String text) {
    assertThat(UrlSecrets.hiddenIn(text)).isEqualTo(text);
  }
}
