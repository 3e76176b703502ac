package io.starling.contract;

import static org.awaitility.Awaitility.await;

import io.starling.contract.Member.Reply;
import io.starling.documents.json.Json;
import io.starling.kit.FeatureProvider;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.report.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One example document of a kind, and the calls that administer it. Closing deletes it. */
record Example(Site site, FeatureProvider<?> provider, DocumentKind<?> kind, String text)
    implements AutoCloseable {

  private static final Pattern AUTHORITY = Pattern.compile("://[^/\\s\"',\\]}]+");

  /** Points the example's URLs at the site's partner, so that no test connects elsewhere. */
  Example {
    text = AUTHORITY.matcher(text).replaceAll("://" + site.partner());
  }

  boolean hasUrl() {
    return text.contains("://");
  }

  Map<Object, Object> values() {
    return new LinkedHashMap<>((Map<?, ?>) kind.read(text));
  }

  String json() {
    return Json.write(values());
  }

  /** Returns the name by which calls address the loaded document. */
  String name() {
    return values().get(kind.key()) instanceof String name
        ? name
        : stored(site.a).getFirst().id().replaceFirst(".* ", "");
  }

  Reply call(String verb, Object... args) {
    return call(site.a, verb, Map.of(), args);
  }

  Reply call(Member node, String verb, Map<String, ?> keywords, Object... args) {
    List<Object> all = new ArrayList<>(List.of(args));
    if (kind.scope() == DocumentKind.Scope.REALM) {
      all.addFirst(Site.REALM);
    }
    return Member.call(node.root(), kind.name() + "." + verb, all, keywords);
  }

  /** Loads the example, and waits until both nodes have it. */
  void load() {
    call("load", text).orFail();
    await().until(() -> !stored(site.b).isEmpty());
  }

  DocumentStore<?> store(Member node) {
    return node.feature(provider).documents().stream()
        .filter(store -> store.kind().name().equals(kind.name()))
        .findAny()
        .orElseThrow(() -> new AssertionError("Feature.documents() lacks " + kind.name()));
  }

  List<Document<?>> stored(Member node) {
    return List.copyOf(store(node).all());
  }

  /** Returns the states that both nodes report for the document. */
  List<Status.State> states() {
    return Stream.of(site.a, site.b)
        .flatMap(node -> node.feature(provider).statuses().stream())
        .filter(status -> status.subject().kind().equals(kind.name()))
        .map(Status::state)
        .toList();
  }

  @Override
  public void close() {
    for (Document<?> document : stored(site.a)) {
      site.a
          .context()
          .realms()
          .secrets()
          .change(
              writing -> {
                writing.remove(document.realm(), kind.storeType(), document.id());
                return true;
              });
    }
    await().until(() -> stored(site.b).isEmpty());
  }
}
