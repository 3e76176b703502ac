package io.starling.transport.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlEncodedTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          q=tea;milk          | {q=[tea;milk]}
          b=1&a=2&b=3         | {b=[1, 3], a=[2]}
          &&a&b=&             | {a=[], b=[]}
          =a&b==c             | {=[a], b=[=c]}
          ?a=b#c              | {?a=[b#c]}
          a+b=%2B+%26%3d      | {a b=[+ &=]}
          a=100%&b=%zz%4%%41  | {a=[100%], b=[%zz%4%A]}
          a=%2541             | {a=[%41]}
          caf%C3%A9=é&café=2  | {café=[é, 2]}
          """)
  void fieldsAreThoseOfTheUrlStandard(String form, String fields) {
    assertThat(UrlEncoded.fields(form.getBytes(UTF_8))).hasToString(fields);
  }

  @Test
  void namesCanBeReadWhateverTheValuesAre() {
    assertThat(UrlEncoded.names("a+b=%E9&caf%C3%A9;x")).containsExactly("a b", "café;x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a=caf%E9", "%FF", "a=%C0%AF", "a=%ED%A0%80"})
  void invalidUtf8IsRefused(String form) {
    assertThatIllegalArgumentException().isThrownBy(() -> UrlEncoded.fields(form));
  }
}
