package io.starling.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kit.http.ClientTls;
import io.starling.settings.ConfigException;
import io.starling.settings.Secret;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseUrlTest {

  private static DatabaseUrl parse(String url) {
    return DatabaseUrl.parse(Secret.of(url), null, null);
  }

  @Test
  void decodesTheLoginAndTheDatabase() {
    DatabaseUrl url = parse("postgres://a%40b:p+%2F:x@My_Db/shop%3Fa=b\r\n");

    assertThat(url.user()).isEqualTo("a@b");
    assertThat(url.password()).isEqualTo(Secret.of("p+/:x"));
    assertThat(url.servers()).hasToString("[my_db:5432]");
    assertThat(url.database()).isEqualTo("shop?a=b");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgresql://app:pw@127.0.0.1:6543/shop?pgbouncer=true",
        "postgres://app:pw@127.0.0.1:6543/shop?sslmode=require&supa=base-pooler.x",
        "postgresql://app:pw@127.0.0.1/shop?schema=public",
        "postgresql://app:pw@127.0.0.1/shop?connect_timeout=15&sslmode=require",
        "postgresql://app:pw@127.0.0.1/shop?sslmode=require&options=endpoint%3Dep-a",
        "postgresql://app:pw@127.0.0.1/shop?sslmode=verify-full&sslrootcert=ca.pem",
        "postgresql://app:pw@/shop?host=/cloudsql/project:region:name",
        "jdbc:postgresql://127.0.0.1/shop?user=app&password=pw",
        "host=127.0.0.1 dbname=shop user=app password=pw",
        "postgresql+psycopg://app:pw@db/shop?keepalives=1&"
      })
  void acceptsTheFormsOfProvidersAndTools(String text) {
    DatabaseUrl url = parse(text);

    assertThat(url.user()).isEqualTo("app");
    assertThat(url.password()).isEqualTo(Secret.of("pw"));
    assertThat(url.database()).isEqualTo("shop");
    assertThat(url.toString()).doesNotContain("pw");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "host = db user=ann password = 'a b\\'+'",
        "password=a\\ b'+\r\nhost=db\tuser=ann",
        "postgres://db?user=ann&password=a%20b'+",
        "jdbc:postgresql://db/?user=ann&password=a+b'%2B"
      })
  void eachFormHasItsOwnEscapes(String text) {
    assertThat(parse(text).password()).isEqualTo(Secret.of("a b'+"));
    assertThat(parse(text).database()).isEqualTo("ann");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sslmod=require",
        "sslmode=hunter2",
        "sslpassword=hunter2",
        "sslcrl=revoked.pem",
        "sslcert=ca.pem",
        "sslcert=a&sslkey=b&sslmode=disable",
        "gssencmode=require",
        "ssl_min_protocol_version=TLSv1.3",
        "connect_timeout=soon",
        "sslrootcert=ca.pem&sslmode=disable",
        "host=/run/postgresql&sslmode=require"
      })
  void aRefusalNamesTheParameter(String query) {
    assertThatThrownBy(() -> parse("postgresql://ann@db/a?" + query))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(query.substring(0, query.indexOf('=')))
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void theTlsSectionOverridesTheFilesOfTheUrl() {
    Secret text = Secret.of("postgres://ann@db/a?sslmode=require&sslrootcert=a&sslcert=b&sslkey=c");

    DatabaseUrl url = DatabaseUrl.parse(text, null, new ClientTls(Path.of("own"), null, null));

    assertThat(url.tls()).isEqualTo(new ClientTls(Path.of("own"), Path.of("b"), Path.of("c")));
    assertThat(url.sslMode()).isEqualTo("verify-ca");
  }

  @ParameterizedTest
  @CsvSource({
    "bob.one@pool/a, true",
    "ann.two@pool/a, false",
    "ann.one@pool/a?options=endpoint%3Db, false"
  })
  void projectsCanShareTheAddressOfAPool(String other, boolean isSame) {
    assertThat(parse("postgres://ann.one@pool/a").isSameDatabase(parse("postgres://" + other)))
        .isEqualTo(isSame);
  }

  @Test
  void eachHostHasItsOwnPort() {
    assertThat(parse("postgresql://ann@a:6432,[::1],b/shop").servers())
        .hasToString("[a:6432, [::1]:5432, b:5432]");
    assertThat(parse("user=ann host=a,::1 port=6432").servers())
        .hasToString("[a:6432, [::1]:6432]");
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
    "db/a?sslmode=prefer, require",
    "db/a?sslmode=allow, require",
    "localhost/a?sslmode=prefer, prefer",
    "localhost/a?sslmode=prefer&ssl=true, require",
    "localhost/a?ssl=true, verify-full",
    "localhost/a?host=db, verify-full",
    "db/a?sslmode=, verify-full",
    "db/a?sslcert=a&sslkey=b, verify-full",
    "db/a?sslmode=require&sslcert=a&sslkey=b, require",
    "db/a?sslmode=require&sslrootcert=ca.pem, verify-ca",
    "db/a?sslmode=require&sslaccept=strict, verify-full",
    "%2Frun%2Fpostgresql/a, disable",
    "db/a?sslmode=require, require"
  })
  void verifiesRemoteServersByDefault(String rest, String mode) {
    assertThat(parse("postgresql://ann@" + rest).sslMode()).isEqualTo(mode);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@/a",
        "/x@db/a",
        "@db/a?user=a%00b",
        "@db/a?hunter2",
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
        "@db/a?sslmode=require&sslkey=k"
      })
  void refusesAUrlWithoutQuotingIt(String rest) {
    assertThatThrownBy(() -> parse("postgresql://ann:hunter2" + rest))
        .isInstanceOf(ConfigException.class)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void aRotatedUrlRemembersTheOldPasswordToHideIt() {
    Secret url =
        Secret.of("postgresql://ann:second@localhost")
            .replacing(Secret.of("postgresql://ann:first@localhost"));

    assertThat(DatabaseUrl.parse(url, null, null).password().withFormer())
        .containsExactly(Secret.of("second"), Secret.of("first"));
  }
}
