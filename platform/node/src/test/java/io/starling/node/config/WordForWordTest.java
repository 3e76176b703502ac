package io.starling.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Secret;
import io.starling.settings.binding.Layers;
import io.starling.settings.binding.TextKeys;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that look like YAML and are none, or none of the key's type. */
class WordForWordTest {

  /** Keys of the types that such values are for, and of others. */
  public record Settings(
      @Key(fallback = "none", doc = "A name.") String name,
      @Key(unset = "none", doc = "A secret.") Secret secret,
      @Key(fallback = "[]", doc = "Addresses.") List<BindAddress> bind,
      @Key(fallback = "[]", doc = "Texts.") List<String> texts,
      @Key(fallback = "{}", doc = "Numbers.") Map<String, Integer> numbers,
      @Key(fallback = "1", doc = "A number.") int number) {}

  private static Settings file(String yaml) {
    return new Layers(false, TextKeys.NONE).document("a", yaml).bind(Settings.class).value();
  }

  private static Settings variable(String key, String value) {
    return new Layers(false, TextKeys.NONE)
        .environment("S__", Map.of("S__" + key, value))
        .bind(Settings.class)
        .value();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[abc",
        "[abc]",
        "[a]b",
        "{abc",
        "{abc}",
        "{a}b",
        "\"abc",
        "\"abc\"d",
        "'abc",
        "'a'b'",
        "*abc",
        "&abc",
        "!abc",
        "%abc",
        "@abc",
        "`abc",
        "|abc",
        ">abc",
        "- abc",
        "? abc",
        "a: b",
        "abc:",
        "yes",
        "no",
        "007",
        "0x1F",
        "1e3",
        "~abc",
        "=abc"
      })
  void secretsAndNamesAreTakenAsTheyStand(String text) {
    Settings settings =
        file("number: 2\nsecret: " + text + "  # mine\nname: " + text + "\r\nbind: [\"h:1\"]\n");

    assertThat(settings.secret().reveal()).isEqualTo(text);
    assertThat(settings.name()).isEqualTo(text);
    assertThat(settings.number()).isEqualTo(2);
    assertThat(settings.bind()).hasSize(1);
    assertThat(variable("SECRET", text).secret().reveal()).isEqualTo(text);
    assertThat(variable("NAME", text).name()).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[abc]", "{a", "'a", "a: b", "&a", "!a", "- a", "a #b", "#a", "null", "7"})
  void whatIsShownCanBeLoadedAgain(String text) {
    String shown =
        new Layers(false, TextKeys.NONE)
            .settings(List.of("name=\"" + text + "\""))
            .bind(Settings.class)
            .render();

    assertThat(file(shown).name()).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {"\"abc\"|abc", "'it''s'|it's", "\"a\\tb\"|a\tb", "\"[a]\"|[a]"})
  void whatIsQuotedKeepsItsReading(String written, String text) {
    assertThat(file("secret: " + written).secret().reveal()).isEqualTo(text);
    assertThat(variable("SECRET", written).secret().reveal()).isEqualTo(text);
  }

  @Test
  void addressesNeedNoQuotes() {
    BindAddress address = BindAddress.parse("[::1]:18080");
    assertThat(file("bind: [::1]:18080").bind()).containsExactly(address);
    assertThat(file("bind:\n  - \"h:1\"\n").bind()).hasSize(1);
    assertThat(variable("BIND", "[::1]:18080").bind()).containsExactly(address);
    assertThat(variable("BIND", "[\"[::1]:18080\", h:1]").bind()).hasSize(2).contains(address);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          texts: [https://a.example        | a:1:26: texts: cannot be read: expected ',' or ']'
          numbers: {a: 1                   | a:1:15: numbers: cannot be read: expected ',' or '}'
          numbers: [a]                     | a:1:10: numbers: expected keys with values, found a list
          number: [1]                      | a:1:9: number: expected a single value (integer), found a list
          number: 1: 2                     | a:1:9: number: '1: 2' is not a whole number of at most 2147483647
          secret: {fil: /run/secrets/x}    | a:1:9: secret: expected a string or {file: PATH}, found a mapping
          bind: [h:1                       | a:1:7: bind[0]: '[h:1' is not an address
          texts [a]                        | a:1:1
          """)
  void whatIsMeantToBeYamlIsRefusedWithItsPlace(String yaml, String message) {
    assertThatThrownBy(() -> file(yaml))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith(message);
  }

  /** Everybody could guess it. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{file:/run/secrets/x}",
        "{file:/run/secrets/x",
        "{file: /run/secrets/x",
        "{file: }",
        "{file /run/secrets/x}",
        "{ File:/run/secrets/x }",
        "[file: /run/secrets/x]",
        "file: /run/secrets/x",
        "file:/run/secrets/x"
      })
  void aSlipInTheFileOfASecretIsNotTheSecret(String slip) {
    String message =
        "secret: looks like a file reference, but would be used as the secret itself; to read a"
            + " file, write {file: PATH}, with a space after the colon";

    assertThatThrownBy(() -> file("secret: " + slip)).hasMessage("a:1:9: " + message);
    assertThatThrownBy(() -> variable("SECRET", slip)).hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{filed}", "[profile:1]", "file", "files: a", "file me"})
  void aSecretMayBeginLikeAFile(String text) {
    assertThat(file("secret: " + text).secret().reveal()).isEqualTo(text);
  }

  @Test
  void aMistakeInSeveralLinesIsToldWhereItIs() {
    assertThatThrownBy(() -> file("number: 2\nnumbers: {a: 1\n  b: 2}\nsecret: [abc\n"))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("a:3:4: cannot be read: expected ',' or '}'");
  }
}
