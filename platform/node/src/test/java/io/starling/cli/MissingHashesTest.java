package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cli.testing.CommandRun;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import io.starling.wamp.auth.DeviceSecret;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A login method is added after the passwords were hashed for another one. */
@FullTier
class MissingHashesTest extends NodeCommands {

  private static final String WARNING = "no hash for wampcra: ann;";
  private static final String SOURCES =
      "sources: [{usernames: all, authmethod: wamp-scram}, {usernames: all, authmethod: wampcra}]";
  private static final String ANN = "{username: ann, password: open sesame}";

  private String apply(String realms) throws IOException {
    CommandRun applied = run("apply", file("realms.yaml", realms).toString());
    assertThat(applied.code()).as(applied.err()).isEqualTo(ExitCode.DONE);
    return applied.err();
  }

  private void createShop(String users) throws IOException {
    String shop = "{uri: com.shop, authmethods: [wamp-scram], " + SOURCES + ", users: [%s]}";
    assertThat(apply(shop.formatted(users))).doesNotContain("no hash");
  }

  private String addWampCra(String realm) {
    return run("realm", "update", realm, "--auth=wamp-scram", "--auth=wampcra").err();
  }

  private String logIn(String user, String password) throws IOException {
    return CommandRun.of(
            "call",
            "com.shop.price",
            "--url=" + url(),
            "--realm=com.shop",
            "--authmethod=wampcra",
            "--authid=" + user,
            "--secret-file=" + file("secret", password))
        .err();
  }

  @Test
  void everyDiagnosisNamesTheHashUntilThePasswordIsSetAgain() throws IOException {
    createShop(ANN);

    assertThat(addWampCra("com.shop")).contains(WARNING);
    assertThat(logIn("ann", "open sesame"))
        .contains("wamp.error.authentication_denied")
        .isEqualTo(logIn("nobody", "open sesame"));
    await().until(() -> run("why", "login").out().contains("no password hash for wampcra"));
    assertThat(run("doctor").err()).contains(WARNING);
    assertThat(whyCall()).contains("no hash for wampcra");
    assertThat(run("realm", "update", "com.shop", "--description=Shop").err()).isEmpty();

    done("user", "password", "com.shop", "ann", "--password-file=" + file("new", "open sesame"));

    assertThat(logIn("ann", "open sesame")).contains("not_authorized", "com.shop.price");
    assertThat(run("doctor").err()).isEmpty();
    assertThat(whyCall()).doesNotContain("no hash");
    logIn("ann", "a wrong password");
    await().until(() -> run("why", "login").out().contains("wrong signature"));
  }

  private String whyCall() {
    return run("why", "call", "--realm=com.shop", "--as=ann", "com.shop.price").out();
  }

  @Test
  void usersWithoutAPasswordAreNotNamed() throws IOException {
    createShop(
        ANN + ", {username: bob}, {username: van, password: '" + DeviceSecret.generate() + "'}");

    assertThat(addWampCra("com.shop")).contains(WARNING);
  }

  @Test
  void aMethodWithoutASourceLocksNoUserOut() throws IOException {
    apply("{uri: com.shop, authmethods: [wamp-scram], users: [" + ANN + "]}");

    assertThat(addWampCra("com.shop")).isEmpty();
    String update = "{uri: com.shop, " + SOURCES + "}";
    assertThat(run("diff", file("update.yaml", update).toString()).err()).contains(WARNING);
    assertThat(apply(update)).contains(WARNING);
  }

  @Test
  void aNewSourceNamesOnlyTheUsersThatItAdmits() throws IOException {
    String bob = "{username: bob, password: open sesame}";
    apply("{uri: com.shop, authmethods: [wamp-scram], users: [" + ANN + ", " + bob + "]}");
    addWampCra("com.shop");

    done("source", "add", "com.shop", "--user=all", "--auth=wamp-scram");
    assertThat(run("source", "add", "com.shop", "--user=ann", "--auth=wampcra").err())
        .contains(WARNING);
    assertThat(run("source", "add", "com.shop", "--user=all", "--auth=wampcra").err())
        .contains("no hash for wampcra: ann, bob;");
  }

  @Test
  void aPrototypeNamesTheUsersOfItsRealms() throws IOException {
    apply("{uri: com.base, is_prototype: true, authmethods: [wamp-scram], " + SOURCES + "}");
    apply("{uri: com.shop, prototype_uri: com.base, users: [" + ANN + "]}");

    assertThat(addWampCra("com.base")).contains("com.shop: ", WARNING);
  }

  @Test
  void aSingleSignOnRealmNeedsTheMethodToo() throws IOException {
    apply("{uri: com.sso, is_sso_realm: true, authmethods: [wamp-scram], users: [" + ANN + "]}");
    apply(
        "{uri: com.shop, sso_realm_uri: com.sso, authmethods: [wamp-scram], "
            + SOURCES
            + ", users: [{username: ann, sso_realm_uri: com.sso}]}");

    assertThat(addWampCra("com.shop")).contains(WARNING, "to the authmethods of com.sso");
  }
}
