package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.DocumentText;
import io.starling.documents.json.Json;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.specification.KeptApi;
import io.starling.gateway.specification.Specification;
import io.starling.gateway.specification.SpecificationReader;
import io.starling.kit.document.DocumentContext;
import io.starling.kit.document.DocumentEditor.Plan;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.secret.NamedSecrets;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpecificationsTest {

  private static final String KIND = "api-specification";

  /** A node whose store is its own until others are {@link #told}. */
  private static final class Node {
    private final MemorySecrets store = new MemorySecrets(new SecurityDirectory());
    private final Specifications specifications;
    private Instant now = Instant.EPOCH;

    Node() {
      specifications =
          new Specifications(
              new DocumentContext(
                  store,
                  Uri.of("master"),
                  Set.of(Uri.of("r"), Uri.of("s"))::contains,
                  NamedSecrets.NONE),
              _ -> {},
              new SpecificationReader.Surroundings() {
                @Override
                public @Nullable Uri realm(Uri name) {
                  String folded = name.text().toLowerCase(Locale.ROOT);
                  return Set.of("r", "s").contains(folded) ? Uri.of(folded) : null;
                }

                @Override
                public boolean isTaken(String path) {
                  return false;
                }
              },
              () -> now);
    }

    Plan<Specification> load(int second, String document) {
      return load(second, document, of("master"));
    }

    Plan<Specification> load(int second, String document, Request request) {
      now = Instant.ofEpochSecond(second);
      return specifications.documents().editor().load(document, request);
    }

    List<String> loadFile(String text) {
      return specifications.documents().editor().loadFile(text, "file").warnings();
    }

    void delete(String id, Request request) {
      specifications.documents().editor().change(Edit.Action.DELETE, id, request);
    }

    List<Map<String, @Nullable Object>> list(String realm) {
      DocumentStore<Specification> apis = specifications.documents();
      return apis.in(Uri.of(realm)).stream().map(apis::redacted).toList();
    }

    void told(Node other) {
      store.change(
          writing -> {
            other.store.all(KIND).forEach(writing::put);
            return true;
          });
    }

    /** The API that serves a path. */
    String at(String path) {
      PathTable.Match match = specifications.table().find("h", "http", List.of(path));
      return match == null ? "nobody" : match.place().endpoint().specification();
    }

    List<List<String>> refused(String realm) {
      return specifications.documents().all().stream()
          .map(api -> specifications.refused(api.content(), of(realm)))
          .toList();
    }
  }

  /** An administrator of one realm. */
  private static Request of(String realm) {
    return new Request(null, Uri.of(realm), false, false);
  }

  private static String api(String id, String realm, String... paths) {
    StringBuilder all = new StringBuilder();
    for (String path : paths) {
      all.append(all.isEmpty() ? "" : ", ")
          .append("\"/" + path + "\": {\"get\": {\"action\": {\"type\": \"static\"}}}");
    }
    return "{"
        + (id.isEmpty() ? "" : "\"id\": \"" + id + "\", ")
        + "\"realm_uri\": \""
        + realm
        + "\", \"versions\": {\"1\": {\"base_path\": \"/\", \"paths\": {"
        + all
        + "}}}}";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "defaults"        | "security"   | "Securty"        | did you mean 'security'?
          "/x"              | "security"   | "securty"        | did you mean 'security'?
          "/x"              | "security"   | "authentication" | did you mean 'security'?
          "/x"              | "get"        | "GET"            | did you mean 'get'?
          "get"             | "info"       | "security"       | it belongs next to the methods
          "1"               | "info"       | "security"       | it belongs into defaults
          "realm_uri"       | "info"       | "security"       | it belongs into defaults
          "wamp_call"       | "kwargs"     | "kwarg"          | did you mean 'kwargs'?
          "options"         | 15000        | "15000"          | a number of milliseconds
          "options"         | 15000        | null             | a number of milliseconds
          "options"         | 15000        | -5               | a number of milliseconds
          "options"         | {"timeout"   | {"disclose_me"   | must be true or false
          "kwargs"          | {"a": 1}     | [1]              | kwargs must be an object
          "wamp_call"       | "com.a"      | null             | procedure is missing
          "wamp_call"       | "com.a"      | ""               | the URI of the procedure
          """)
  void whatWouldBeLostIsRefused(String behind, String right, String written, String fault) {
    String document =
        """
        {"id": "a", "realm_uri": "r", "info": {"a": 1}, "versions": {"1": {"base_path": "/",
          "info": {"a": 1}, "defaults": {"security": {"type": "basic"}}, "paths": {"/x": {
          "security": {"type": "basic"}, "put": {"action": {"type": "static"}}, "get": {
          "info": {"a": 1}, "action": {"type": "wamp_call", "procedure": "com.a",
          "kwargs": {"a": 1}, "options": {"timeout": 15000}}}}}}}}
        """;
    int place = document.indexOf(right, document.indexOf(behind));
    String wrong =
        document.substring(0, place) + written + document.substring(place + right.length());
    new Node().load(1, document);
    assertThatThrownBy(() -> new Node().load(1, wrong)).hasMessageContaining(fault);
  }

  /** A stored specification can contain these mistakes. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "id": "a"         | "id": ""         | id is empty
          "exclude_me"      | "exclud_me"      | did you mean 'exclude_me'?
          "retain": true    | "timeout": "1"   | unknown key
          "timeout": 1      | "timout": 1      | did you mean 'timeout'?
          "x": 1            | "compatibility": "other" | the only supported value is bondy
          """)
  void whatDoesNoHarmIsAWarning(String right, String written, String warning) {
    String document =
        """
        {"id": "a", "x": 1, "realm_uri": "r", "defaults": {"timeout": 1},
         "versions": {"1": {"base_path": "/", "paths": {"/x": {"post": {"action": {
           "type": "wamp_publish", "topic": "com.a",
           "options": {"exclude_me": false, "retain": true}}}}}}}}
        """;
    assertThat(new ApiKind().check(document.replace(right, written)).toString()).contains(warning);
  }

  @Test
  void whatWasLoadedByAnEarlierVersionIsServedOn() {
    Map<?, ?> document = (Map<?, ?>) DocumentText.read(api("a", "r", "x").replace("get", "put"));
    Map<String, Object> misspelt = new LinkedHashMap<>();
    document.forEach((name, value) -> misspelt.put(String.valueOf(name), value));
    misspelt.put("hosts", "_");
    String kept = new KeptApi(Instant.EPOCH, misspelt, false).text();
    Node node = new Node();

    node.store.change(
        writing -> {
          writing.put(new SecretStore.Entry(Uri.of("r"), KIND, "a", kept, null));
          return true;
        });

    assertThat(node.specifications.endpoints().map(it -> it.specification())).containsOnly("a");
    assertThatThrownBy(() -> node.load(1, Json.write(misspelt)))
        .hasMessageContaining("did you mean 'host'?");
  }

  @Test
  void aFileOfTheConfigurationMayHaveValuesThatFailTheirOwnRequests() {
    String file =
        """
        {"id": "a", "realm_uri": "r", "versions": {"1": {"base_path": "/", "paths": {"/x": {
          "post": {"action": {"type": "wamp_publish", "topic": "com.a",
                              "options": {"exclude_me": "false"}}}}}}}}
        """;
    Node node = new Node();

    assertThat(node.loadFile(file)).singleElement().asString().contains("exclude_me", "(line 3)");
    assertThat(node.at("x")).isEqualTo("a");
    assertThatThrownBy(() -> node.load(1, file)).hasMessageContaining("exclude_me");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "options": {"eligable_authid": ["ann"]} | did you mean 'eligible_authid'?
          "options": {"excludeAuthrole": ["a"]}   | did you mean 'exclude_authrole'?
          "options": {"eligible_users": ["ann"]}  | unknown option
          "eligible_authid": ["ann"]              | belongs in 'options'
          """)
  void aReceiverListWithoutEffectIsRefusedButStopsNoNode(String list, String fault) {
    String file =
        """
        {"id": "a", "realm_uri": "r", "versions": {"1": {"base_path": "/", "paths": {"/x": {
          "post": {"action": {"type": "wamp_publish", "topic": "com.a", LIST}}}}}}}
        """
            .replace("LIST", list);

    assertThatThrownBy(() -> new Node().load(1, file)).hasMessageContaining(fault);
    assertThat(new Node().loadFile(file)).anyMatch(warning -> warning.contains(fault));
  }

  @Test
  void aTypingErrorInAFileOfTheConfigurationOpensNothing() {
    String file =
        api("a", "r", "x").replace("{\"get\"", "{\"securty\": {\"type\": \"basic\"}, \"get\"");

    assertThatThrownBy(() -> new Node().loadFile(file))
        .hasMessageContaining("did you mean 'security'?");
  }

  @Test
  void afterASplitTheOlderApiKeepsThePath() {
    Node left = new Node();
    Node right = new Node();
    left.load(20, api("a", "r", "x", "a"));
    right.load(10, api("b", "s", "x", "b"));
    left.told(right);
    right.told(left);
    for (Node node : List.of(left, right)) {
      assertThat(List.of(node.at("x"), node.at("a"), node.at("b"))).containsExactly("b", "a", "b");
      assertThat(node.refused("master"))
          .containsExactly(List.of("the path /x is served by the API b"), List.of());
    }
  }

  @Test
  void anApiThatIsReplacedKeepsItsPaths() {
    Node left = new Node();
    Node right = new Node();
    left.load(20, api("a", "r", "x"));
    right.load(10, api("b", "s", "x"));
    left.told(right);
    left.load(30, api("b", "s", "x", "y"));
    assertThat(List.of(left.at("x"), left.at("y"))).containsExactly("b", "b");
    assertThatThrownBy(() -> left.load(40, api("a", "r", "x")))
        .hasMessage("the path /x is served by the API b");
    left.delete("b", of("master"));
    assertThat(left.at("x")).isEqualTo("a");
  }

  @Test
  void twoRealmsThatHaveTakenTheSameIdKeepTheirApis() {
    Node left = new Node();
    Node right = new Node();
    left.load(20, api("a", "r", "x"));
    right.load(10, api("a", "s", "y"));
    left.told(right);
    assertThat(List.of(left.at("x"), left.at("y"))).containsExactly("a", "a");
    assertThat(left.list("r")).hasSize(1);
  }

  @Test
  void anApiWithoutAnIdIsCalledByItsRealm() {
    Node node = new Node();
    assertThat(node.load(1, api("", "r", "x")).warnings())
        .containsExactly("/ (line 1): id is missing, so it defaults to r");
    assertThat(node.list("r").getFirst()).containsEntry("id", "r");
    assertThatThrownBy(() -> node.load(2, "[" + api("", "r", "x") + "," + api("r", "r", "y") + "]"))
        .hasMessageContaining("another API in this document has the id r");
  }

  // ---------------------------------------------------------------------------- realms

  @ParameterizedTest
  @ValueSource(strings = {"", "[...]", ":name", ":name/x", "[x]"})
  void onlyTheMasterRealmTakesPathsThatLeaveNothingToOthers(String path) {
    Node node = new Node();
    for (String host : List.of("_", "shop.example.com")) {
      String api = api("a", "r", path).replaceFirst("\\{", "{\"host\": \"" + host + "\", ");
      assertThatThrownBy(() -> node.load(1, api, of("r")))
          .hasMessageContaining("must begin with a fixed segment, such as /shop");
      assertThat(node.list("r")).isEmpty();
    }
    node.load(2, api("a", "r", path));
    node.load(3, api("a", "r", path, "other"), of("r"));
    assertThat(node.at("other")).as("who has such a path keeps it").isEqualTo("a");
    assertThatThrownBy(() -> node.load(4, api("b", "r", path), of("r")))
        .hasMessageContaining("must begin with a fixed segment");
  }

  @Test
  void aRealmIsFoundInAnyCase() {
    Node node = new Node();
    node.load(1, api("a", "R", "x"), of("r"));

    assertThat(node.list("r").getFirst()).containsEntry("realm_uri", "r");
    assertThatThrownBy(() -> node.load(2, api("b", "S", "y"), of("r")))
        .hasMessageContaining("names the realm S, but is being loaded into r");
  }

  @Test
  void anIdIsThatOfARealm() {
    Node node = new Node();
    node.load(1, api("a", "r", "x"), of("r"));
    node.load(2, api("a", "s", "y"), of("s"));
    node.load(3, api("a", "s", "y", "z"));
    assertThat(List.of(node.at("x"), node.at("y"), node.at("z"))).containsExactly("a", "a", "a");
    assertThatThrownBy(() -> node.delete("a", of("master")))
        .hasMessage("this name exists in several realms; specify one of: r, s");
    node.delete("a", of("s"));
    assertThatThrownBy(() -> node.delete("a", of("s"))).hasMessage("there is no API a");
    assertThat(List.of(node.at("x"), node.at("y"))).containsExactly("a", "nobody");
  }

  @Test
  void anApiThatGetsAnotherRealmTakesItsPathsAlong() {
    Node node = new Node();
    node.load(1, api("a", "r", "x", "y"));
    node.load(2, api("a", "s", "x"));
    assertThat(node.list("r")).isEmpty();
    assertThat(List.of(node.at("x"), node.at("y"))).containsExactly("a", "nobody");
  }

  @Test
  void whoAdministersOneRealmLearnsNothingOfOthers() {
    Node node = new Node();
    node.load(1, api("secret", "s", "x"));
    assertThatThrownBy(() -> node.load(2, api("a", "r", "x"), of("r")))
        .hasMessage("the path /x is taken");
    assertThatThrownBy(() -> node.load(2, api("a", "s", "y"), of("r")))
        .hasMessage("the API a names the realm s, but is being loaded into r; change its realm");
    assertThatThrownBy(() -> node.load(2, api("a", "t", "y"), of("r")))
        .hasMessage("the API a names the realm t, but is being loaded into r; change its realm");
    assertThatThrownBy(() -> node.load(2, api("a", "t", "y")))
        .hasMessageContaining("there is no realm t");

    Node other = new Node();
    other.load(3, api("a", "r", "x"));
    other.told(node);
    assertThat(other.refused("r").getFirst()).isEqualTo(List.of("the path /x is taken"));
  }
}
