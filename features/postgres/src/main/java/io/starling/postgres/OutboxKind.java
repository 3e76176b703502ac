package io.starling.postgres;

import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentClaims;
import io.starling.kit.document.DocumentId;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Reading;
import io.starling.settings.Key;
import io.starling.settings.binding.Location;
import io.starling.settings.binding.Spelling;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Declares outboxes. An outbox is stored with its realm, and is deleted with it. */
@Key(
    name = "postgres_outboxes",
    fallback = "[]",
    doc = "[PostgreSQL outboxes](postgres.md) to load at each start.")
final class OutboxKind implements DocumentKind<OutboxKeys> {

  static final String NAME = "postgres";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String noun() {
    return "outbox";
  }

  @Override
  public String argument() {
    return "outbox";
  }

  @Override
  public String section() {
    return "postgres_outboxes";
  }

  @Override
  public String missingError() {
    return "not_found";
  }

  @Override
  public Scope scope() {
    return Scope.REALM_IN_DOCUMENT;
  }

  @Override
  public Class<OutboxKeys> declaration() {
    return OutboxKeys.class;
  }

  @Override
  public List<String> columns() {
    return List.of("name", "realm", "connection", "table", "run_as");
  }

  @Override
  public OutboxKeys parse(Map<String, @Nullable Object> document, Reading reading) {
    Location at = reading.locate(document);
    OutboxKeys outbox = at.bind(OutboxKeys.class);
    at.require(
        !at.has("realm") || reading.hasRealm().test(Uri.of(outbox.realm())),
        "realm",
        "there is no realm " + outbox.realm());
    at.require(!outbox.runAsDeleted() || at.has("run_as"), "run_as_deleted", "needs run_as");
    return outbox;
  }

  @Override
  public String id(OutboxKeys outbox) {
    return outbox.name();
  }

  @Override
  public Uri realm(OutboxKeys outbox, Uri addressed) {
    return Uri.of(outbox.realm());
  }

  @Override
  public Map<String, @Nullable Object> write(OutboxKeys outbox) {
    Map<String, @Nullable Object> document = new LinkedHashMap<>(Spelling.export(outbox));
    document.remove("run_as_deleted", false);
    return document;
  }

  @Override
  public Map<DocumentId, String> conflicts(List<Document<OutboxKeys>> documents) {
    return DocumentClaims.conflicts(
        this,
        documents,
        it ->
            Stream.of(
                "this name, " + it.id(),
                "the table "
                    + it.content().table()
                    + " of the connection "
                    + it.content().connection()));
  }

  @Override
  public List<String> examples() {
    return List.of("name: orders\nrealm: realm1\nconnection: default\ntable: starling_outbox\n");
  }
}
