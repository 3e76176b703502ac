package io.starling.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Named.named;

import io.starling.client.WampClient;
import io.starling.contract.Member.Reply;
import io.starling.contract.wire.HttpMessage;
import io.starling.contract.wire.Wire;
import io.starling.faulty.FaultyProvider;
import io.starling.kit.document.DocumentKind;
import io.starling.security.token.SecretStore.Entry;
import io.starling.settings.Schema;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two tenants share a prototype. The administrator of one tries every installed kind of document
 * against the names, secrets, host and paths of the other. The attempts are made from each kind's
 * examples and declared keys.
 */
@Timeout(120)
@FullTier
class TenantBoundaryTest {

  private static final String OWNER = Site.REALM;
  private static final String NEIGHBOR = Site.OTHER_REALM;
  private static final String OWNERS_HOST = "shop.invalid";
  private static final String OWNERS_PATH = "/" + OWNER;

  private static final String CONFIGURATION =
      """
      secrets:
        shared: {file: "%1$s", realms: [tenant]}
        owners: {file: "%1$s", realms: [realm1]}
        neighbors: {file: "%1$s", realms: [tenant, realm2]}
      realms: [{uri: tenant, is_prototype: true}]
      """;

  private static final String OWNERS_APIS =
      """
      - id: own-host
        host: shop.invalid
        versions: {1: {base_path: /api, paths: &paths {/up: {get: {action: {type: static}}}}}}
      - id: shared-host
        versions: {1: {base_path: "/{realm}", paths: *paths}}
      """;

  private static Site site;
  private static WampClient owner;
  private static WampClient neighbor;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), "a-token-of-the-backend");
    site = new Site(directory, CONFIGURATION.formatted(secret));
    for (String realm : List.of(OWNER, NEIGHBOR)) {
      site.a.call("realm.update", realm, Map.of("prototype_uri", "tenant")).orFail();
    }
    owner = site.join(OWNER, "admin");
    neighbor = site.join(NEIGHBOR, "admin");
  }

  @AfterAll
  static void stop() throws IOException {
    owner.close();
    neighbor.close();
    site.close();
  }

  static Stream<Named<Example>> examples() {
    return Site.PROVIDERS.stream()
        .filter(provider -> !(provider instanceof FaultyProvider))
        .flatMap(
            provider ->
                provider.kinds().stream()
                    .flatMap(
                        kind ->
                            kind.examples().stream()
                                .map(text -> new Example(site, provider, kind, text))))
        .map(example -> named(example.kind().name(), example));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("examples")
  void aNameReachesOnlyTheTenantsOwnDocument(Example example) {
    example.load();
    DocumentKind<?> kind = example.kind();
    String name = example.name();
    String id = example.stored(site.a).getFirst().id();
    var realm = example.stored(site.a).getFirst().realm();
    var store = site.a.context().realms().secrets();
    Entry before = store.find(realm, kind.storeType(), id);

    for (String verb : List.of("get", "pause", "resume", "delete")) {
      assertThat(call(neighbor, kind, verb, name).error()).as(verb).isNotNull();
      assertThat(call(neighbor, kind, verb, OWNER, name).error()).as(verb).isNotNull();
    }
    assertThat(call(neighbor, kind, "load", OWNER, example.text()).error()).isNotNull();
    assertThat(call(neighbor, kind, "list", OWNER).error()).isNotNull();
    assertThat(call(neighbor, kind, "list").value()).isIn(null, List.of());
    for (Object document : List.of(example.text(), asNeighbors(example).values())) {
      call(neighbor, kind, "load", document);
      assertThat(store.find(realm, kind.storeType(), id)).isNotNull().isEqualTo(before);
      Member.call(neighbor, kind.name() + ".delete", List.of(name), Map.of("force", true));
    }

    assertThat(example.stored(site.a)).hasSize(1);
    assertThat(store.find(realm, kind.storeType(), id)).isEqualTo(before);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("examples")
  void aTenantUsesNoSecretThatDoesNotListIt(Example example) {
    DocumentKind<?> kind = example.kind();
    List<Object> withUndefined = withSecret(example, "undefined");
    for (String secret : List.of("shared", "owners")) {
      List<Object> documents = withSecret(example, secret);
      for (int i = 0; i < documents.size(); i++) {
        // A place that accepts an undefined secret holds plain data.
        if (call(neighbor, kind, "check", withUndefined.get(i)).isError()) {
          Object document = documents.get(i);
          assertThat(call(neighbor, kind, "load", document).error()).as("%s", document).isNotNull();
        }
      }
    }
  }

  /** Also shows that the attempts with secrets are documents that would otherwise load. */
  @Test
  void aTenantRunsButCannotEditTheMasterRealmsDocumentsWithASharedSecret() {
    Set<String> kinds = new HashSet<>();
    for (Example example : examples().map(Named::getPayload).toList()) {
      DocumentKind<?> kind = example.kind();
      List<Object> withOwn = withSecret(example, "neighbors");
      List<Object> withShared = withSecret(example, "shared");
      List<Object> withUndefined = withSecret(example, "undefined");
      for (int i = 0; i < withOwn.size(); i++) {
        if (call(neighbor, kind, "check", withUndefined.get(i)).isError()
            && !call(neighbor, kind, "check", withOwn.get(i)).isError()) {
          kinds.add(kind.name());
          try (example) {
            call(neighbor, kind, "load", withOwn.get(i)).orFail();
            runsButCannotEdit(example, withShared.get(i));
          }
        }
      }
    }
    assertThat(kinds).contains("api", "connector", "openid");
  }

  private static void runsButCannotEdit(Example example, Object document) {
    DocumentKind<?> kind = example.kind();
    call(site.a.root(), kind, "load", NEIGHBOR, document).orFail();
    String name = example.name();

    call(neighbor, kind, "load", document).orFail();
    call(neighbor, kind, "load", call(neighbor, kind, "get", name).orFail()).orFail();
    if (kind.isPausable()) {
      call(neighbor, kind, "pause", name).orFail();
      call(neighbor, kind, "resume", name).orFail();
    }
    assertThat(call(neighbor, kind, "load", asNeighbors(example).values()).error())
        .startsWith("wamp.error.not_authorized")
        .contains("'shared'");
    await() // A list has only the documents that the node can run.
        .until(() -> ("" + call(site.b.root(), kind, "list", NEIGHBOR)).contains("secret=shared"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("examples")
  void aTenantAnswersNeitherOnAnothersHostNorBelowItsPath(Example example) throws IOException {
    Member.call(owner, "api.load", List.of(OWNERS_APIS), Map.of()).orFail();
    Map<?, ?> own = asNeighbors(example).values();
    List<Object> attempts = new ArrayList<>(List.of(own));
    attempts.addAll(attempts(example, OWNERS_HOST));
    attempts.addAll(attempts(example, OWNERS_PATH));
    List<String> paths = paths(own).toList();

    for (Object document : attempts) {
      if (!call(neighbor, example.kind(), "load", document).isError()) {
        assertThat(status(OWNERS_HOST, "/api/up")).isEqualTo(204);
        assertThat(status("localhost", OWNERS_PATH + "/up")).isEqualTo(204);
        for (String path : paths) {
          assertThat(status("localhost", OWNERS_PATH + path)).as("%s", document).isEqualTo(404);
          for (String base : Stream.concat(Stream.of(""), paths.stream()).toList()) {
            assertThat(status(OWNERS_HOST, base + path)).as("%s", document).isEqualTo(404);
          }
        }
      }
    }
    List.of("own-host", "shared-host")
        .forEach(id -> Member.call(owner, "api.delete", List.of(id), Map.of()).orFail());
  }

  private static Reply call(WampClient client, DocumentKind<?> kind, String verb, Object... args) {
    return Member.call(client, kind.name() + "." + verb, List.of(args), Map.of());
  }

  private static int status(String host, String path) throws IOException {
    URI http = URI.create("http://" + site.a.node().listeners().get("http").getFirst());
    try (Wire wire = Wire.connect(new InetSocketAddress(http.getHost(), http.getPort()))) {
      new HttpMessage("GET " + path + " HTTP/1.1", Map.of("host", host), new byte[0]).write(wire);
      return HttpMessage.readHead(wire).status();
    }
  }

  // ---------------------------------------------------------------------------- attempts

  private static Example asNeighbors(Example example) {
    String text = example.text().replace(OWNER, NEIGHBOR);
    return new Example(site, example.provider(), example.kind(), text);
  }

  private static List<Object> withSecret(Example example, String name) {
    Map<String, String> secret = Map.of("secret", name);
    Map<String, ?> forward =
        Map.of(
            "type", "forward", "host", "http://" + site.partner(), "headers", Map.of("x", secret));
    return Stream.of(secret, Map.of("x", secret), forward)
        .flatMap(value -> attempts(example, value).stream())
        .toList();
  }

  /** Returns the neighbor's document with a value at each declared key, and at each place in it. */
  private static List<Object> attempts(Example example, Object value) {
    Map<Object, Object> document = asNeighbors(example).values();
    List<Object> all = new ArrayList<>(replacements(document, value));
    Schema.of(example.kind().declaration()).written().stream()
        .filter(key -> !document.containsKey(key.name()))
        .forEach(key -> all.add(with(document, key.name(), value)));
    return all;
  }

  private static List<Object> replacements(Object part, Object value) {
    List<Object> all = new ArrayList<>();
    if (part instanceof Map<?, ?> map) {
      map.forEach(
          (key, member) -> {
            all.add(with(map, key, value));
            replacements(member, value).forEach(changed -> all.add(with(map, key, changed)));
          });
    } else if (part instanceof List<?> list && !list.isEmpty()) {
      replacements(list.getFirst(), value).forEach(changed -> all.add(List.of(changed)));
    }
    return all;
  }

  private static Map<Object, Object> with(Map<?, ?> map, Object key, Object value) {
    Map<Object, Object> copy = new LinkedHashMap<>(map);
    copy.put(key, value);
    return copy;
  }

  /** Returns the keys and values of a document that look like HTTP paths. */
  private static Stream<String> paths(Object part) {
    return switch (part) {
      case Map<?, ?> map -> paths(List.of(map.keySet(), map.values()));
      case Collection<?> items -> items.stream().flatMap(TenantBoundaryTest::paths);
      case String text when text.startsWith("/") -> Stream.of(text.replaceAll("[:{}]", ""));
      default -> Stream.empty();
    };
  }
}
