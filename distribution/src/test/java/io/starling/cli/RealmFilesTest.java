package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cli.launch.CommandSet;
import io.starling.cli.testing.CommandRun;
import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.distribution.cli.AllCommands;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code apply} discards nothing by default, and changes nothing if any part of its file fails. */
@FullTier
class RealmFilesTest extends NodeCommands {

  private static final String API =
      """
      apis: [{id: %s, realm_uri: %s, versions: {"1": {base_path: /shop, paths: {/price:
        {get: {action: {type: wamp_call, procedure: com.price}}}}}}}]
      """;

  @Override
  protected CommandSet commands() {
    return AllCommands.SET;
  }

  @Override
  protected List<String> settings() {
    return Stream.concat(super.settings().stream(), Stream.of("limits.store-per-realm=1MiB"))
        .toList();
  }

  private String realms(String... realms) throws IOException {
    return file("realms.yaml", String.join("\n---\n", realms)).toString();
  }

  private static String withApi(String realm) {
    return "uri: " + realm + "\n" + API.formatted(realm, realm);
  }

  private void assertApplies(String... arguments) {
    CommandRun diff =
        run(Stream.concat(Stream.of("diff"), Stream.of(arguments)).toArray(String[]::new));
    CommandRun apply =
        run(Stream.concat(Stream.of("apply"), Stream.of(arguments)).toArray(String[]::new));

    assertThat(apply.code()).as(apply.err()).isEqualTo(ExitCode.DONE);
    assertThat(diff.out()).as(diff.err()).isEqualTo(apply.out());
  }

  private void assertRefused(String error, String file) {
    String before = done("export", "--secrets");
    failed(error, "apply", file);
    assertThat(done("export", "--secrets")).isEqualTo(before);
    failed(error, "diff", file);
  }

  private void assertCheckFinds(String error, String file) {
    CommandRun check = CommandRun.of(commands(), "realm", "check", file);
    assertThat(check.err()).contains(error).containsPattern("realms.yaml:\\d+");
    assertThat(check.code()).isNotEqualTo(ExitCode.DONE);
  }

  @Test
  void historiesAreMergedByEntry() throws IOException {
    done("history", "set", "realm1", "com.orders", "--durable", "--time=90d");
    done("history", "set", "realm1", "com.audit", "--durable");
    done("history", "set", "realm1", "com.empty", "--durable");
    try (WampClient client = WampClient.connect(url(), "realm1").join()) {
      client.publish(PublishRequest.to("com.audit").withAcknowledge()).join();
    }
    String orders = "{uri: realm1, security_enabled: false, event_history: [%s]}";
    String file = realms(orders.formatted("{uri: com.orders, size: 2MiB}"));

    assertThat(run("apply", file).err()).contains("keeps", "com.audit", "com.empty");
    assertThat(done("history", "list", "realm1")).contains("com.audit", "com.empty");
    assertThat(done("history", "get", "realm1", "com.orders")).contains("2MiB", "90d", "yes");

    failed("1 event of the history exact com.audit", "apply", "--prune", file);
    assertApplies("--prune", realms(orders.formatted("{uri: com.audit, durable: true}")));
    assertThat(done("history", "list", "realm1")).doesNotContain("com.empty", "com.orders");
    assertApplies("--prune", "--force", realms(orders.formatted("")));
    assertThat(done("history", "list", "realm1")).doesNotContain("com.audit");
  }

  @Test
  void theDeliveryExampleStartsAgainWithADeadLetter() throws IOException {
    List<String> files;
    try (Stream<Path> all = Files.list(Path.of("../examples/delivery/realm"))) {
      files = all.map(Path::toString).sorted().toList();
    }
    files.forEach(this::assertApplies);
    try (WampClient backend =
        WampClient.connect(
                ClientConfig.builder(url(), "delivery")
                    .authentication(Authentication.password("backend", "open sesame"))
                    .build())
            .join()) {
      backend
          .register(
              "delivery.charge",
              _ -> {
                throw new IllegalStateException("the bank is offline");
              })
          .join();
      backend.publish(PublishRequest.to("delivery.orders.ada.placed").withAcknowledge()).join();
      await().atMost(Duration.ofMinutes(1)).until(this::hasDeadLetter);
    }

    for (String file : files) {
      CommandRun again = run("apply", file);
      assertThat(again.out()).as(again.err()).isEqualTo("nothing differs\n");
    }

    assertThat(hasDeadLetter()).isTrue();
  }

  private boolean hasDeadLetter() {
    return done("consumer", "dead-letters", "list", "delivery", "billing", "--json")
        .contains("dead_letter_publication");
  }

  @Test
  void twoRealmsOfAFileCannotClaimOnePath() throws IOException {
    String file = realms(withApi("first"), withApi("second"));

    assertRefused("the path /shop/price", file);
    assertCheckFinds("the path /shop/price", file);
  }

  @Test
  void aPathThatAnEarlierRealmGivesUpIsFree() throws IOException {
    assertApplies(realms(withApi("first")));

    assertRefused("the path /shop/price", realms(withApi("second")));
    assertApplies("--prune", realms("{uri: first, apis: []}", withApi("second")));
  }

  @Test
  void aRealmThatAFileDefinesTwiceIsCheckedAsAWhole() throws IOException {
    String first =
        "{uri: shop, users: [{username: ann}], event_history: [{uri: com.sold, durable: true}]}";
    String second =
        """
        uri: shop
        grants: [{roles: ann, permissions: [%s], uri: com., match: prefix}]
        consumers: [{name: billing, topic: %s, procedure: com.bill, run_as: ann}]
        """;
    String all = "wamp.subscribe, wamp.call";

    assertRefused("no durable history", realms(first, second.formatted(all, "com.other")));
    assertRefused("no grant", realms(first, second.formatted("wamp.call", "com.sold")));
    assertApplies(realms(first, second.formatted(all, "com.sold")));
  }

  private String shopWithTools(int count) throws IOException {
    return realms(
        IntStream.range(0, count)
            .mapToObj(i -> "{procedure: com.p" + i + ", description: " + "x".repeat(4000) + "}")
            .collect(Collectors.joining(", ", "{uri: shop, tools: [", "]}")));
  }

  @Test
  void documentsThatExceedTheStoreQuotaChangeNothing() throws IOException {
    assertRefused("store-per-realm", shopWithTools(400));
  }

  @Test
  void aRestoreCountsEachDocumentOnce() throws IOException {
    done("apply", shopWithTools(80)); // Two thirds of the quota.
    done("backup", "create", "noon", "--no-events");
    String before = done("export", "shop");
    done("realm", "delete", "shop");

    done("backup", "restore", "noon");

    assertThat(done("export", "shop")).isEqualTo(before);
  }

  @Test
  void aDelayIsComparedWithTheHistoryOfTheSameFile() throws IOException {
    String shop =
        """
        uri: shop
        event_history: [{uri: com.sold, durable: true, time: %s}]
        consumers: [{name: billing, topic: com.sold, procedure: com.bill, delay: %s}]
        """;

    assertRefused("delay", realms(shop.formatted("1d", "2d")));
    assertApplies(realms(shop.formatted("3d", "2d")));
    assertApplies(realms(shop.formatted("5d", "4d")));
  }

  @Test
  void aUserWhoMayOnlyApplyChangesNothingEither() throws IOException {
    String password = file("password", "open sesame\n").toString();
    done("user", "add", "starling.master", "ci", "--password-file", password);
    done(
        "grant",
        "create",
        "starling.master",
        "--role=ci",
        "--permission=wamp.call",
        "--uri=starling.realm.apply");
    String file = realms("uri: first", "{uri: second, prototype_uri: missing}");

    failed("missing", "apply", file, "--authid=ci", "--secret-file=" + password);

    assertThat(done("realm", "list")).doesNotContain("first");
  }
}
