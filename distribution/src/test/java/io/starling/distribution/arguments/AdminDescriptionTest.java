package io.starling.distribution.arguments;

import static io.starling.distribution.arguments.ServedDescription.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.administration.HttpPath;
import io.starling.documents.DocumentText;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.NodeInternals;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares {@code /openapi.json} with real HTTP responses and with the console's types. {@link
 * ProcedureArgumentsTest} validates results over WAMP.
 */
@FullTier
class AdminDescriptionTest {

  private static final Path CONSOLE_TYPES = Path.of("../features/console/src/model.ts");
  private static final Pattern SEGMENT = Pattern.compile("\\{(\\w+)}");
  private static final Pattern AUTHORITY = Pattern.compile("://[^/\\s\"',\\]}]+");

  /** Has a port, and refuses connections. It replaces every address in the example documents. */
  private static SocketChannel partner;

  private static TestNode node;
  private static ServedDescription description;
  private HttpAdmin root;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    partner = SocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    node =
        TestNode.start(
            folder,
            """
            realms: [{uri: realm1, event_history: [{uri: com., match: prefix, durable: true}]}]
            kafka: {clients: {default: {brokers: ["%s"]}}}
            """
                .formatted(partnerAddress()));
    description = new ServedDescription(node);
  }

  /** Another login with the bootstrap token replaces it. */
  @BeforeEach
  void logIn() {
    root =
        HttpAdmin.basic(node.node().listeners(), null, "bootstrap", node.node().bootstrapToken());
  }

  private static String partnerAddress() {
    return "127.0.0.1:" + partner.socket().getLocalPort();
  }

  @AfterAll
  static void stop() throws IOException {
    node.close();
    partner.close();
  }

  private static List<AdminProcedure> procedures() {
    return NodeInternals.procedures(node.node()).all();
  }

  @Test
  void everyProcedureDeclaresItsResultAndItsObjectArgument() {
    Set<String> vague = Set.of(AdminProcedure.UNDECLARED, "any[]", "{*: any}", "{*: any}[]");

    assertThat(procedures())
        .filteredOn(it -> vague.contains(it.resultShape()))
        .extracting(AdminProcedure::name)
        .as("without returns(...)")
        .isEmpty();
    assertThat(procedures())
        .filteredOn(AdminDescriptionTest::takesAnObject)
        .isNotEmpty()
        .filteredOn(it -> vague.contains(it.objectShape()))
        .extracting(AdminProcedure::name)
        .as("without accepts(...)")
        .isEmpty();
  }

  private static boolean takesAnObject(AdminProcedure procedure) {
    Set<Argument.Kind> objects = Set.of(Argument.Kind.OBJECT, Argument.Kind.DOCUMENT);
    return procedure.arguments().stream().map(Argument::kind).anyMatch(objects::contains);
  }

  /** A kind's {@code check} stands for its {@code load}, which validates in the same way. */
  @Test
  void everyProcedureAcceptsWhatItDeclares() {
    Map<String, Object> examples =
        new HashMap<>(
            Map.of(
                "realm.create",
                Map.of("uri", "created"),
                "realm.apply",
                Map.of("uri", "applied"),
                "backup.restore",
                Map.of("filename", "one")));
    for (Object kind : (List<?>) send("document.kinds", "", null)) {
      String example = (String) ((List<?>) object(kind).get("examples")).getFirst();
      Object name = object(kind).get("name");
      examples.put(
          name + ".check",
          name.equals("graphql")
              ? Map.of("schema", example)
              : DocumentText.read(withPartner(example)));
    }
    try (Shop shop = new Shop(node)) {
      assertThat(procedures().stream().sorted(Comparator.comparing(AdminProcedure::name)))
          .filteredOn(it -> takesAnObject(it) && !it.name().endsWith(".load"))
          .isNotEmpty()
          .flatMap(it -> faultsOfInput(shop, it, examples))
          .isEmpty();
    }
  }

  private static List<String> faultsOfInput(
      Shop shop, AdminProcedure procedure, Map<String, Object> examples) {
    String uri = "starling." + procedure.name();
    List<Object> args = shop.validArguments(procedure);
    Object valid = examples.getOrDefault(procedure.name(), args.getLast());
    Object declared = ((List<?>) description.at("x-procedures", uri).get("args")).getLast();
    DeclaredInput input =
        new DeclaredInput(
            description,
            value -> {
              args.set(args.size() - 1, value);
              return shop.root
                  .call(uri, args.toArray())
                  .thenApply(_ -> "")
                  .exceptionally(Throwable::getMessage)
                  .join();
            });
    return input.faults(object(declared, "schema"), object(valid)).stream()
        .map(fault -> uri + " " + fault)
        .toList();
  }

  /** Without a server, a generated client connects to port 80. It cannot omit a union parameter. */
  @Test
  void theServerIsNamedAndNoParameterIsAUnion() {
    assertThat(description.at().get("servers")).isEqualTo(List.of(Map.of("url", "/")));
    assertThat(procedures())
        .flatMap(AdminProcedure::paths)
        .flatMap(path -> (List<?>) operation(path).get("parameters"))
        .filteredOn(parameter -> object(parameter, "schema").containsKey("anyOf"))
        .isEmpty();
  }

  /** Generators fail on each of these duplicates. */
  @Test
  void everyRouteHasItsOwnIdPathAndParameterNames() {
    List<Object> ids = new ArrayList<>();
    for (AdminProcedure procedure : procedures()) {
      for (HttpPath path : procedure.paths()) {
        Map<String, Object> operation = operation(path);
        ids.add(operation.get("operationId"));
        assertThat((List<?>) operation.get("parameters"))
            .extracting(parameter -> object(parameter).get("name"))
            .as(path.toString())
            .doesNotHaveDuplicates()
            .hasSize(
                (int) SEGMENT.matcher(path.template()).results().count() + path.query().size());
      }
    }
    assertThat(ids).contains("realmCreate", "userAdd", "grantCreate").doesNotHaveDuplicates();
    assertThat(description.at("paths").keySet())
        .map(template -> SEGMENT.matcher(template).replaceAll("{}"))
        .doesNotHaveDuplicates();
  }

  @Test
  void requestsAndResponsesHaveTheDescribedStatusAndBody() {
    send("realm.create", "", Map.of("uri", "other"));
    send("user.add", "", Map.of("username", "ada", "password", "open sesame"));
    send("user.update", "ada", Map.of("meta", Map.of("floor", 3)));
    send("user.add_alias", "ada", Map.of("alias", "countess"));
    send("grant.create", "", Map.of("roles", "ada", "permissions", "wamp.call", "uri", "com.a"));
    send("user.grants", "ada", null);
    send("oauth2.client.add", "", Map.of("client_id", "app", "client_secret", "open sesame"));
    send("key.rotate", "", null);
    send("key.jwks", "", null);
    send("cluster.diagnostics", (String) object(send("node.status", "", null)).get("node"), null);
    send("user.delete", "ada", null);

    String error = root.get("/realms/realm1/users/ada").body();
    assertThat(description.faultsOfBody(description.at("components", "responses", "Error"), error))
        .isEmpty();
  }

  @Test
  void theExamplesOfEveryKindAreReturnedAsDescribed() {
    assertThat((List<?>) send("document.kinds", "", null))
        .isNotEmpty()
        .allSatisfy(
            kind ->
                ((List<?>) object(kind).get("examples"))
                    .forEach(text -> administer(object(kind), (String) text)));
  }

  private static String withPartner(String example) {
    return AUTHORITY.matcher(example).replaceAll("://" + partnerAddress());
  }

  private void administer(Map<String, Object> kind, String example) {
    String prefix = kind.get("name") + ".";
    Object loaded = send(prefix + "load", "", withPartner(example));
    String id =
        (String)
            (loaded instanceof List<?> ids ? ids.getFirst() : object(loaded).get(kind.get("key")));
    send(prefix + "get", id, null);
    assertThat((List<?>) send(prefix + "list", "", null)).isNotEmpty();
    send(prefix + "status", "", null);
    send("realm.export", "", null);
    send(prefix + "delete", id + "?force", null);
  }

  @Test
  void aMissingWrongOrUndeclaredFieldIsAFault() {
    String procedure = "starling.retained.delete";

    assertThat(description.faultsOfResult(procedure, List.of(Map.of("deleted", 1)))).isEmpty();
    assertThat(List.of(Map.of(), Map.of("deleted", "1"), Map.of("deleted", 1, "kept", 1)))
        .noneMatch(result -> description.faultsOfResult(procedure, List.of(result)).isEmpty());
  }

  @Test
  void theConsolesTypesAreCurrent() throws IOException {
    String wanted = ConsoleTypes.of(description);
    if ("write".equals(System.getProperty("page"))) {
      Files.writeString(CONSOLE_TYPES, wanted);
    }

    assertThat(CONSOLE_TYPES).as("rewrite it with -Dpage=write").hasContent(wanted);
  }

  private static Map<String, Object> operation(HttpPath path) {
    return description.at("paths", path.template(), path.method().toLowerCase(Locale.ROOT));
  }

  /** Calls a procedure by its route, and validates the request and the successful response. */
  private Object send(String procedure, String id, Object body) {
    HttpPath path =
        procedures().stream()
            .filter(it -> it.name().equals(procedure))
            .flatMap(it -> it.paths().stream())
            .findFirst()
            .orElseThrow();
    String text = body instanceof Map ? Json.write(body) : (String) body;
    if (body instanceof Map) {
      assertThat(description.faultsOfBody(object(operation(path), "requestBody"), text))
          .as(procedure)
          .isEmpty();
    }
    String url = SEGMENT.matcher(path.template().replace("{realm}", "realm1")).replaceAll(id);

    HttpResponse<String> response = root.send(path.method(), url, text);

    Map<String, Object> described =
        object(operation(path), "responses", "" + response.statusCode());
    assertThat(description.faultsOfBody(described, response.body()))
        .as("%s: %d %s", procedure, response.statusCode(), response.body())
        .isEmpty();
    return response.body().isEmpty() ? null : Json.read(response.body());
  }
}
