package io.starling.kit.rule;

import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentClaims;
import io.starling.kit.document.DocumentId;
import io.starling.kit.document.DocumentKind;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Declares a bridge's rules. A rule is stored with its realm, and is deleted with it. */
public interface BrokerRuleKind<R extends BrokerRule> extends DocumentKind<R> {

  @Override
  default Map<DocumentId, String> conflicts(List<Document<R>> documents) {
    return DocumentClaims.conflicts(this, documents, it -> Stream.of("this name, " + it.id()));
  }

  @Override
  default String noun() {
    return "rule";
  }

  @Override
  default String argument() {
    return "rule";
  }

  @Override
  default String section() {
    return name() + "_rules";
  }

  @Override
  default String path() {
    return "/" + name();
  }

  @Override
  default String missingError() {
    return "no_such_rules";
  }

  @Override
  default Scope scope() {
    return Scope.REALM_IN_DOCUMENT;
  }

  @Override
  default List<String> columns() {
    return List.of("name", "realm", "connection");
  }

  @Override
  default String id(R rule) {
    return rule.name();
  }

  @Override
  default Uri realm(R rule, Uri addressed) {
    return rule.realm();
  }

  @Override
  default Map<String, @Nullable Object> write(R rule) {
    return rule.document();
  }

  @Override
  default Map<String, String> state(R rule) {
    return rule.starts();
  }

  /** Returns the rule with other starts, and the {@link BrokerRule#durability} that follows. */
  @Override
  R withState(R rule, Map<String, String> starts);

  /** Returns the columns of the command {@code status}. */
  static List<String> statusColumns() {
    return List.of(
        "name",
        "realm",
        "node",
        "state",
        "sent",
        "received",
        "pending",
        "lost",
        "skipped",
        "problem",
        "last_error");
  }
}
