package io.starling.policies;

import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentClaims;
import io.starling.kit.document.DocumentId;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Reading;
import io.starling.router.policy.CallPolicy;
import io.starling.settings.Key;
import io.starling.settings.binding.Spelling;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The call policy as a kind of document. */
@Key(
    name = "policies",
    fallback = "[]",
    doc = "[Call policies](call-policies.md) to load at each start.")
final class PolicyKind implements DocumentKind<PolicyKind.Stored> {

  record Stored(CallPolicy policy, Map<String, Object> document) {}

  static final String TASKS = "tasks";

  private final BiFunction<Uri, String, @Nullable Object> taskSections;

  /** Creates the kind for use without a store. */
  PolicyKind() {
    this.taskSections = (_, _) -> null;
  }

  PolicyKind(TaskSections stored) {
    this.taskSections = stored::find;
  }

  @Override
  public String name() {
    return "policy";
  }

  @Override
  public String noun() {
    return "call policy";
  }

  @Override
  public String section() {
    return "policies";
  }

  @Override
  public Scope scope() {
    return Scope.REALM;
  }

  @Override
  public Class<PolicyDocument> declaration() {
    return PolicyDocument.class;
  }

  @Override
  public List<String> columns() {
    return List.of("name", "uri", "match", "wait", "idempotent");
  }

  @Override
  public Stored parse(Map<String, @Nullable Object> document, Reading reading) {
    PolicyDocument keys = reading.locate(document).bind(PolicyDocument.class);
    return new Stored(keys.build(), Spelling.export(keys));
  }

  @Override
  public String id(Stored stored) {
    return stored.policy().name();
  }

  @Override
  public Map<String, @Nullable Object> write(Stored stored) {
    return new LinkedHashMap<>(stored.document());
  }

  /** Omits the keys that {@link TaskSections} stores. */
  @Override
  public String encode(Document<Stored> document) {
    Map<String, Object> known = new LinkedHashMap<>(document.content().document());
    known.remove("durable");
    known.remove(TASKS);
    return DocumentKind.super.encode(document.with(new Stored(document.content().policy(), known)));
  }

  @Override
  public Document<Stored> decode(String id, String value, Reading reading) {
    Document<Stored> document = DocumentKind.super.decode(id, value, reading);
    Object tasks = taskSections.apply(document.realm(), id);
    if (tasks == null) {
      return document;
    }
    Map<String, @Nullable Object> keys = write(document.content());
    keys.put("durable", true);
    keys.put(TASKS, tasks);
    return document.with(Reading.offline().parse(this, keys));
  }

  @Override
  public Map<DocumentId, String> conflicts(List<Document<Stored>> documents) {
    return DocumentClaims.conflicts(
        this,
        documents,
        it -> {
          CallPolicy policy = it.content().policy();
          return Stream.of(policy.match().wireName() + " " + policy.uri() + " in " + it.realm());
        });
  }

  @Override
  public List<String> examples() {
    return List.of(
        """
        name: orders
        uri: com.shop.orders.
        match: prefix
        wait: 10s
        split:
          label: version
          weights: {v1: 95, v2: 5}
        eject:
          errors: [com.shop.error.database]
        """);
  }
}
