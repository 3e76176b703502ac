package io.starling.agents;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.document;
import static io.starling.administration.Argument.flag;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminProcedure;
import io.starling.agents.ToolKind.Tool;
import io.starling.agents.offer.Checks;
import io.starling.agents.offer.Names;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentContext;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.DocumentHandler.Change;
import io.starling.kit.document.DocumentStore;
import io.starling.router.port.Descriptions;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Administrators' descriptions of procedures and topics, indexed for the router and for agents.
 *
 * <p>Threads: safe for all; reads take no lock.
 */
public final class WrittenDescriptions implements Descriptions {

  /** Maps that are replaced as a whole, and the names that follow from them. */
  private record OfRealm(
      Map<Uri, Map<String, Object>> procedures,
      Map<Uri, Map<String, Object>> topics,
      Names names) {}

  private final DocumentStore<Tool> documents;
  private final Map<Uri, OfRealm> realms = new ConcurrentHashMap<>();
  private final AtomicLong version = new AtomicLong();

  /** Follows the stored descriptions. */
  public WrittenDescriptions(DocumentContext context, AgentSettings settings) {
    ToolKind kind = new ToolKind(new Checks(settings.checkMax(), () -> {}));
    this.documents = new DocumentStore<>(kind, context, this::changed);
    documents.open();
  }

  private void changed(List<Change<Tool>> changes) {
    changes.stream().map(change -> change.latest().realm()).distinct().forEach(this::index);
    version.incrementAndGet();
  }

  private void index(Uri realm) {
    Map<Uri, Map<String, Object>> procedures = new HashMap<>();
    Map<Uri, Map<String, Object>> topics = new HashMap<>();
    for (Document<Tool> document : documents.in(realm)) {
      Tool tool = document.content();
      (tool.isTopic() ? topics : procedures).put(tool.uri(), tool.description());
    }
    if (procedures.isEmpty() && topics.isEmpty()) {
      realms.remove(realm);
    } else {
      Names names = Names.of(realm, procedures, topics);
      realms.put(realm, new OfRealm(Map.copyOf(procedures), Map.copyOf(topics), names));
    }
  }

  /** Returns a number that rises with each change. */
  public long version() {
    return version.get();
  }

  @Override
  public Map<Uri, Map<String, Object>> of(Uri realm) {
    OfRealm present = realms.get(realm);
    return present == null ? Map.of() : present.procedures;
  }

  @Override
  public Map<Uri, Map<String, Object>> topics(Uri realm) {
    OfRealm present = realms.get(realm);
    return present == null ? Map.of() : present.topics;
  }

  /** Returns the names by which agents know a realm's procedures and topics. */
  Names names(Uri realm) {
    OfRealm present = realms.get(realm);
    return present == null ? Names.of(realm, Map.of(), Map.of()) : present.names;
  }

  DocumentStore<Tool> documents() {
    return documents;
  }

  /** Returns {@code starling.tool.*}. Unlike other kinds, {@code load} returns a list of URIs. */
  List<AdminProcedure> procedures() {
    return documents.procedures(
        ofRealm("tool.load", this::load, document("descriptions"))
            .keywords(flag("strict"), flag("force"))
            .tells("tool.loaded")
            .at("POST /realms/{realm}/tools?strict&force"));
  }

  private Object load(AdminCall call) {
    List<String> uris =
        documents.editor().load(call.value(0), Request.of(call)).documents().stream()
            .map(document -> document.content().uri().text())
            .toList();
    call.about(String.join(", ", uris));
    return uris;
  }
}
