package io.starling.contract.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contract.amplification.Documents;
import io.starling.contract.node.Tenant;
import io.starling.contract.wire.Partner;
import io.starling.documents.json.Json;
import io.starling.kit.document.DocumentKind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Each kind's example with each of its parts grown in turn, if its parser accepts the result. */
final class DocumentLoads {

  private static final int COPIES = 100;

  private DocumentLoads() {}

  /** Returns the loads. Their URLs lead to a partner of the test. */
  static List<Load> all(Partner partner) {
    List<Load> all = new ArrayList<>();
    for (DocumentKind<?> kind : Documents.kinds().toList()) {
      String text =
          kind.examples()
              .getFirst()
              .replace("realm1", Tenant.REALM)
              .replaceAll("://[^/\\s\"',\\]}]+", "://" + partner.address() + "/a");
      Object example = kind.read(text);
      all.add(
          new Load(
              "document " + kind.name() + " example", (tenant, _) -> open(tenant, kind, example)));
      Documents.replaceEachPart(
          example,
          "",
          UnaryOperator.identity(),
          (pointer, with) -> {
            Function<LargeFields, Object> document =
                large -> with.apply(grown(partAt(example, pointer), large));
            if (LargeFields.SIZES.stream()
                .anyMatch(large -> isValid(kind, copy(kind, document.apply(large), 1)))) {
              all.add(
                  new Load(
                      "document " + kind.name() + " " + pointer,
                      (tenant, large) -> open(tenant, kind, document.apply(large))));
            }
          });
    }
    Map.of("user", "username", "group", "name")
        .forEach(
            (type, key) ->
                all.add(
                    new Load(
                        "stored " + type + " meta",
                        (tenant, large) ->
                            i ->
                                call(
                                    tenant,
                                    type + ".add",
                                    Tenant.REALM,
                                    Map.of(key, "d" + i, "meta", large.structure(i))))));
    return all;
  }

  static void call(Tenant tenant, String procedure, Object... args) throws IOException {
    var call = tenant.administrator().call("starling." + procedure, args);
    Load.require(Tenant.succeeds(call), Tenant.outcome(call));
  }

  private static Load.Repetition open(Tenant tenant, DocumentKind<?> kind, Object document) {
    tenant.keepHistory();
    tenant.once(
        "validation",
        () ->
            tenant.call(
                "validation.load",
                Tenant.REALM,
                Map.of("uri", "com.", "match", "prefix", "mode", "warn")));
    return i -> {
      String text = copy(kind, document, i);
      Object[] args =
          kind.scope() == DocumentKind.Scope.REALM
              ? new Object[] {Tenant.REALM, text}
              : new Object[] {text};
      call(tenant, kind.name() + ".load", args);
      if (kind.scope() == DocumentKind.Scope.CLUSTER) {
        tenant.beforeDeletion(() -> tenant.force(kind.name() + ".delete", "d" + i));
      }
      if (i == 1 && kind.name().equals("bridge")) {
        awaitFirstAttempt(tenant);
      }
    };
  }

  /** A bridge connects in the background. A node's first TLS handshake takes 4 MB, only once. */
  private static void awaitFirstAttempt(Tenant tenant) {
    tenant
        .await()
        .pollInterval(Duration.ofMillis(200))
        .untilAsserted(
            () ->
                assertThat(tenant.call("bridge.status").toString())
                    .doesNotContain("starting", "connecting"));
  }

  /**
   * Returns a document whose name, URIs, queues, tables and paths differ from those of the other
   * copies.
   */
  private static String copy(DocumentKind<?> kind, Object document, int number) {
    Map<Object, Object> named = new LinkedHashMap<>((Map<?, ?>) document);
    if (!kind.key().equals("uri")) {
      named.put(kind.key(), "d" + number);
    }
    return Json.write(named)
        .replace("com.", "com.d" + number + ".")
        .replace("\"queue\":\"", "\"queue\":\"d" + number)
        .replace("starling_outbox", "outbox" + number)
        .replace("\"/shop", "\"/shop" + number);
  }

  private static boolean isValid(DocumentKind<?> kind, String text) {
    try {
      kind.check(text);
      return text.length() > 2_000; // The copy's name can have replaced the large part.
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** Keys can contain slashes, so the pointer is matched against them. */
  private static Object partAt(Object part, String pointer) {
    if (pointer.isEmpty()) {
      return part;
    }
    Map<?, ?> members =
        part instanceof List<?> list ? Map.of(0, list.getFirst()) : (Map<?, ?>) part;
    Object key =
        members.keySet().stream()
            .filter(it -> (pointer + "/").startsWith("/" + it + "/"))
            .findFirst()
            .orElseThrow();
    return partAt(members.get(key), pointer.substring(("/" + key).length()));
  }

  private static Object grown(Object part, LargeFields large) {
    return switch (part) {
      case String text -> text + (text.contains("\n") ? "#" : "") + ".x".repeat(large.length());
      case List<?> list when !list.isEmpty() ->
          IntStream.range(0, large.count(5 * COPIES))
              .mapToObj(
                  i -> Json.read(Json.write(list.getFirst()).replace("com.", "com.n" + i + ".")))
              .toList();
      case Map<?, ?> map when !map.isEmpty() -> {
        Map<Object, Object> more = new LinkedHashMap<>(map);
        Object key = map.keySet().iterator().next();
        String components = key.toString().startsWith("com.") ? ".x".repeat(large.count(400)) : "";
        for (int i = 0; i < large.count(COPIES); i++) {
          more.put(
              key.toString().replaceFirst("\\w+", "$0" + "_" + i).replace("com_", "com.n")
                  + components,
              Json.read(Json.write(map.get(key)).replace("\"/shop", "\"/shop/" + i)));
        }
        yield more;
      }
      case null, default -> null;
    };
  }
}
