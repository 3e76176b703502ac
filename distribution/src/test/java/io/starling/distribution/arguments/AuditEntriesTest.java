package io.starling.distribution.arguments;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.distribution.load.ExampleDocument;
import io.starling.node.NodeInternals;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The audit entry of each audited procedure names its object and its change, and no secret. */
@FullTier
class AuditEntriesTest {

  private static final String PASSWORD = "open sesame";
  private static final Pattern CREDENTIAL = Pattern.compile(".*(password|ticket|token|secret)");

  /** These need a cluster, another system, or an earlier failure. Their refusal is recorded. */
  private static final String REFUSED =
      "(cluster|kafka|mqtt_bridge|rabbitmq)\\..*|(bridge|consumer).skip|mqtt.session.delete|openid.login.revoke|postgres.retry";

  private static TestNode node;

  /** The address in the example documents. The node may not connect to it. */
  private static ServerSocket partner;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    partner = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    node = TestNode.start(folder, "");
  }

  @AfterAll
  static void stop() throws IOException {
    node.close();
    partner.close();
  }

  /** Groups the procedures by what they act on, with those that create it first. */
  static List<Named<List<AdminProcedure>>> audited() {
    return NodeInternals.procedures(node.node()).all().stream()
        .filter(AdminProcedure::changes)
        .sorted(comparing(it -> !it.name().matches(".*\\.(add|create|load|issue|rotate)")))
        .sorted(comparing(it -> it.name().matches(".*\\.(delete|remove|kill_all|delete_many)")))
        .collect(groupingBy(AuditEntriesTest::kindOf, TreeMap::new, toList()))
        .entrySet()
        .stream()
        .map(kind -> Named.of(kind.getKey(), kind.getValue()))
        .toList();
  }

  private static String kindOf(AdminProcedure procedure) {
    return procedure.name().substring(0, procedure.name().lastIndexOf('.'));
  }

  @ParameterizedTest
  @MethodSource("audited")
  void eachEntryNamesItsObjectAndItsChange(List<AdminProcedure> procedures) {
    try (Shop shop = new Shop(node)) {
      shop.root
          .call("starling.history.set", "shop", Map.of("uri", "com.shop.orders", "durable", true))
          .join();
      Map<String, Object> created = new HashMap<>();
      assertThat(procedures).allSatisfy(procedure -> check(shop, procedure, created));
    }
  }

  private static void check(Shop shop, AdminProcedure procedure, Map<String, Object> created) {
    String name = procedure.name();
    CallRequest call = validCall(shop, procedure, created);
    WampClient caller = procedure.scope() == AdminProcedure.Scope.OWN ? shop.ann : shop.root;
    if (name.matches(REFUSED)) {
      assertThat(caller.call(call)).failsWithin(Duration.ofMinutes(1));
      assertThat(latest(shop, name).get("error")).isNotNull();
      return;
    }
    if (caller.call(call).join().value() instanceof Map<?, ?> result) {
      result.forEach((key, value) -> created.putIfAbsent(String.valueOf(key), value));
    }

    Map<?, ?> entry = latest(shop, name);
    assertThat(entry.toString())
        .doesNotContain(PASSWORD, String.valueOf(created.getOrDefault("ticket", PASSWORD)));
    assertThat((String) entry.get("object")).as("%s", entry).isNotEmpty();
    if (!procedure.arguments().isEmpty() && !name.matches("realm\\.(security\\.)?\\w+")) {
      assertThat(entry.get("object")).as("%s", entry).isNotEqualTo("shop");
    }
    assertThat(entry.get("arguments")).as("%s", entry).isEqualTo(withoutSecrets(procedure, call));
    if (procedure.arguments().stream().anyMatch(Argument::isSecret)) {
      assertThat(entry.get("after")).as("%s", entry).isNotEqualTo(entry.get("before"));
    }
  }

  /** Returns a call that acts on the shop, or on what an earlier call has created. */
  private static CallRequest validCall(
      Shop shop, AdminProcedure procedure, Map<String, Object> created) {
    String name = procedure.name();
    List<Object> args = shop.validArguments(procedure);
    String address = "://127.0.0.1:" + partner.getLocalPort();
    Object first =
        switch (name) {
          case "consumer.create" -> null;
          case "oauth2.client.add" -> Map.of("client_id", "two", "client_secret", PASSWORD);
          case "oauth2.resource_owner.add" -> Map.of("username", "two", "password", PASSWORD);
          case "webhook.add" ->
              Map.of("name", "one", "topic", "com.topic", "url", "http" + address);
          case "ticket.revoke" -> created.get("ticket");
          case "key.revoke" -> created.get("id");
          default ->
              ExampleDocument.ofAllKinds("shop", 1, address).stream()
                  .filter(example -> example.kind().name().equals(kindOf(procedure)))
                  .map(example -> name.endsWith(".load") ? example.text() : example.name())
                  .findFirst()
                  .orElse(name.startsWith("oauth2.") ? "two" : null);
        };
    if (first != null) {
      args.set(args.size() - procedure.arguments().size(), first);
    }
    Map<String, Object> kwargs = new HashMap<>();
    for (Argument keyword : procedure.keywords()) {
      switch (keyword.name()) {
        case "user", "topic", "message" ->
            kwargs.put(keyword.name(), shop.valid(procedure, keyword));
        case "all", "force" -> kwargs.put(keyword.name(), true);
        case "seconds" -> kwargs.put(keyword.name(), 1L);
        default -> {}
      }
    }
    return CallRequest.to("starling." + name)
        .withArgs(args)
        .withKwargs(kwargs)
        .withProgress(_ -> {});
  }

  private static Map<String, Object> withoutSecrets(AdminProcedure procedure, CallRequest call) {
    Map<String, Object> given = new TreeMap<>(call.kwargs());
    int first = call.args().size() - procedure.arguments().size();
    for (Argument argument : procedure.arguments()) {
      if (!argument.isSecret()) {
        given.put(
            argument.name(), call.args().get(first + procedure.arguments().indexOf(argument)));
      }
    }
    return given;
  }

  @Test
  void everyCredentialIsDeclaredAsSecret() {
    assertThat(NodeInternals.procedures(node.node()).all())
        .filteredOn(AdminProcedure::changes)
        .flatMap(it -> Stream.concat(it.arguments().stream(), it.keywords().stream()).toList())
        .filteredOn(argument -> CREDENTIAL.matcher(argument.name()).matches())
        .isNotEmpty()
        .allMatch(Argument::isSecret);
  }

  @Test
  void aClosedSessionIsRecordedWithItsUserAndTheMessage() {
    try (Shop shop = new Shop(node)) {
      long id = shop.session();
      CallRequest kill = CallRequest.to("starling.session.kill").withArgs("shop", id);
      shop.root.call(kill.withKwargs(Map.of("message", "too noisy"))).join();

      Map<?, ?> entry = latest(shop, "session.kill");
      assertThat(entry.get("object")).isEqualTo("one");
      assertThat(entry.get("arguments")).isEqualTo(Map.of("id", id, "message", "too noisy"));
    }
  }

  @Test
  void aNewPasswordIsRecordedAsAFlagOnly() {
    try (Shop shop = new Shop(node)) {
      shop.root
          .call("starling.user.update", "shop", "one", Map.of("password", "another one"))
          .join();

      Map<?, ?> entry = latest(shop, "user.update");
      Map<Object, Object> expected = new HashMap<>((Map<?, ?>) entry.get("before"));
      expected.put("password_changed", true);
      assertThat(entry.get("after")).isEqualTo(expected);
      assertThat(entry.get("arguments")).isEqualTo(Map.of("name", "one"));
    }
  }

  @Test
  void aGrantIsNamedByItsResources() {
    List<?> resources = List.of(Map.of("uri", "com.a"), Map.of("uri", "", "match", "prefix"));
    Map<String, ?> grant =
        Map.of(
            "permissions", List.of("wamp.call"), "roles", List.of("staff"), "resources", resources);
    try (Shop shop = new Shop(node)) {
      for (String name : List.of("grant.create", "grant.revoke")) {
        shop.root.call("starling." + name, "shop", grant).join();

        assertThat(latest(shop, name).get("object")).isEqualTo("com.a, *");
      }
    }
  }

  @Test
  void aRefusedCallAsAUserHasItsError() {
    try (Shop shop = new Shop(node)) {
      CallRequest call = CallRequest.to("starling.try.call").withArgs("shop", "com.missing");
      shop.root.call(call.withKwargs(Map.of("user", "one"))).join();

      assertThat(latest(shop, "try.call").get("error")).isEqualTo("wamp.error.no_such_procedure");
    }
  }

  @Test
  void aSourceIsNamedAsItsDeletionNamesIt() {
    try (Shop shop = new Shop(node)) {
      Map<String, ?> source = Map.of("usernames", List.of("one"), "authmethod", "ticket");
      shop.root.call("starling.source.add", "shop", source).join();

      assertThat(latest(shop, "source.add").get("object")).isEqualTo("one");
    }
  }

  /** The id is the only secret of an anonymous client's task. */
  @Test
  void onlyTheMasterRealmHearsTheIdOfARepairedTask() {
    try (Shop shop = new Shop(node)) {
      CompletableFuture<List<?>> inMaster = new CompletableFuture<>();
      CompletableFuture<List<?>> inShop = new CompletableFuture<>();
      shop.root
          .subscribe("starling.realm.task.canceled", it -> inMaster.complete(it.args()))
          .join();
      for (String topic : List.of("starling.realm.task.canceled", "starling.group.deleted")) {
        shop.other.subscribe(topic, it -> inShop.complete(it.args())).join();
      }

      shop.root.call("starling.realm.task.cancel", "shop", shop.task).join();
      assertThat(inMaster.join()).isEqualTo(List.of("shop", shop.task));
      shop.root.call("starling.group.delete", "shop", "staff").join();

      assertThat(inShop.join()).isEqualTo(List.of("shop", "staff"));
    }
  }

  private static Map<?, ?> latest(Shop shop, String procedure) {
    Map<String, Object> search =
        Map.of("search", "\"procedure\":\"starling." + procedure + "\"", "limit", 1);
    CallRequest read = CallRequest.to("starling.audit.read").withKwargs(search);
    return (Map<?, ?>) ((List<?>) shop.root.call(read).join().value()).getFirst();
  }
}
