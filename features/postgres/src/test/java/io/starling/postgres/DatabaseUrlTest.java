package io.starling.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.settings.ConfigException;
import io.starling.settings.Secret;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseUrlTest {

  private static DatabaseUrl parse(String url) {
    return DatabaseUrl.parse(Secret.of(url), null, null);
  }

  @Test
  void decodesTheLoginAndKeepsTheDatabaseFromAddingParameters() {
    DatabaseUrl url = parse("postgres://a%40b:p+%2F:x@My_Db/shop%3Fa=b\r\n");

    assertThat(url.user()).isEqualTo("a@b");
    assertThat(url.password()).isEqualTo(Secret.of("p+/:x"));
    assertThat(url.address()).isEqualTo("my_db:5432/shop%3Fa%3Db");
  }

  @Test
  void eachHostHasItsOwnPort() {
    assertThat(parse("postgresql://ann@a:6432,[::1],b/shop").address())
        .isEqualTo("a:6432,[::1]:5432,b:5432/shop");
  }

  @ParameterizedTest
  @CsvSource({
    "localhost/a, disable",
    "[::1]:6432/a, disable",
    "127.0.0.1.example/a, verify-full",
    "'localhost,db/a?target_session_attrs=read-write', verify-full",
    "localhost/a?channel_binding=require, verify-full",
    "localhost/a?sslrootcert=system, verify-full",
    "db/a?sslmode=require&channel_binding=require, require",
    "db/a?sslmode=require, require"
  })
  void verifiesRemoteServersByDefault(String rest, String mode) {
    assertThat(parse("postgresql://ann@" + rest).sslMode()).isEqualTo(mode);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@db",
        "@db:0/a",
        "@db,/a",
        "@db,db?socketFactory=X&/a",
        "@db/a?password=hunter2",
        "@db/a?target_session_attrs=standby",
        "@db/a?sslmode=verify-full&sslmode=disable",
        "@db/a?sslmode=disable&channel_binding=require",
        "@db/a?sslmode=require&sslrootcert=system",
        "@db:99999/a",
        "%@db/a",
        "@x@db/a",
        "@db/a?socketFactory=X",
        "@db/a?sslmode=prefer",
        "@db/a?sslmode=require&sslkey=k"
      })
  void refusesAUrlWithoutQuotingIt(String rest) {
    assertThatThrownBy(() -> parse("postgresql://ann:hunter2" + rest))
        .isInstanceOf(ConfigException.class)
        .hasMessageNotContaining("hunter2");
  }
}
