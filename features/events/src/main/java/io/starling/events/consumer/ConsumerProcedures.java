package io.starling.events.consumer;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.document;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Precondition;
import io.starling.events.consumer.definition.ConsumerAccess;
import io.starling.events.consumer.definition.ConsumerDocument;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Missed;
import io.starling.events.consumer.running.Consumers;
import io.starling.events.consumer.running.Snapshot;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentEditor.Plan;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.DocumentShapes;
import io.starling.kit.document.DocumentStore;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.consumer.*}: the standard document ones, plus create and seek. */
final class ConsumerProcedures {

  private static final String PAUSED = "paused";
  private static final String FORCE = "force";

  private final Consumers consumers;
  private final DocumentStore<Definition> documents;
  private final ConsumerEdits edits;
  private final ConsumerAccess access;

  ConsumerProcedures(
      Consumers consumers,
      DocumentStore<Definition> documents,
      ConsumerEdits edits,
      ConsumerAccess access) {
    this.consumers = consumers;
    this.documents = documents;
    this.edits = edits;
    this.access = access;
  }

  List<AdminProcedure> all() {
    String all = documents.kind().path();
    List<AdminProcedure> own =
        new ArrayList<>(new RepairProcedures(consumers, access, this::named).all());
    Collections.addAll(
        own,
        ofRealm("consumer.get", this::get, text("name"))
            .returns("ConsumerView")
            .at("GET " + all + "/{name}"),
        ofRealm("consumer.create", this::create, object("consumer"))
            .accepts("ConsumerChanges {...ConsumerDocument?, name: string}")
            .returns("ConsumerView")
            .keywords(
                flag(ConsumerEdits.TAKE_OVER),
                flag(FORCE),
                Precondition.ONLY_NEW,
                Precondition.REPLACES)
            .tells("consumer.created")
            .at("POST " + all, "name"),
        ofRealm("consumer.load", this::load, document("consumer"))
            .accepts(DocumentShapes.input(documents.kind()))
            .returns(DocumentShapes.loaded(documents.kind()))
            .keywords(flag("strict"), flag(FORCE), Precondition.ONLY_NEW, Precondition.REPLACES)
            .tells("consumer.loaded")
            .at("PUT " + all),
        ofRealm("consumer.seek", this::seek, text("name"), text("start"))
            .returns("ConsumerView")
            .keywords(flag(FORCE))
            .tells("consumer.sought")
            .at("PUT " + all + "/{name}/start"));
    return documents.procedures(own.toArray(AdminProcedure[]::new));
  }

  /** Replaces the standard procedure only because {@code create} has its HTTP path. */
  private Object load(AdminCall call) {
    return documents.editor().load(call.value(0), Request.of(call)).answer(documents.kind());
  }

  /** Creates a consumer, or changes the named fields of one and keeps its position. */
  private Object create(AdminCall call) {
    Map<String, @Nullable Object> fields = call.dict(0);
    fields.keySet().removeAll(ConsumerView.KEYS);
    Map<String, @Nullable Object> others = new HashMap<>();
    for (String key :
        List.of(
            PAUSED,
            ConsumerKind.RUN_AS,
            ConsumerKind.RUN_AS_ROLE,
            ConsumerKind.RUN_AS_DELETED,
            ConsumerKind.PROTECTION)) {
      others.put(key, fields.remove(key));
    }
    String name = String.valueOf(fields.get("name"));
    Document<Definition> before = documents.find(call.realm().uri(), name);
    // Before parsing, which would report the missing keys of a deleted consumer.
    Precondition.check(call, "consumer", name, before != null);
    if (before != null) {
      access.checkEdit(call, before.content());
      if (fields.get("start") != null) {
        call.warn(
            "start: ignored, because the consumer exists; use 'starling consumer seek' to change"
                + " its position");
      }
      fields = before.content().document().with(fields).write();
    }
    fields.putAll(others);
    Plan<Definition> plan = documents.editor().load(fields, Request.of(call));
    plan.warnings().forEach(call::warn);
    Definition saved = plan.documents().getFirst().content();
    return view(saved, consumers.snapshot(saved), call);
  }

  private Object seek(AdminCall call) {
    String requested = String.valueOf(call.value(1));
    if (requested.isEmpty()) { // In a document, this would stand for the default.
      throw AdminException.invalid("start: " + Start.FORMS);
    }
    Map<String, @Nullable Object> start = Map.of("start", requested);
    Definition before = operable(call);
    ConsumerDocument document = before.document().with(start);
    String excess = document.excessSize();
    if (excess != null) {
      throw AdminException.invalid(excess);
    }
    Place position = edits.starts().resolve(before.realm(), document);
    Discards discards = Discards.ofSeek(consumers, before, position);
    if (!discards.isNone() && !call.flagKeyword(FORCE)) {
      throw AdminException.unforced("this seek would discard " + discards);
    }
    consumers.losses().flush(); // It saves the old position if its history was just removed.
    Definition moved =
        consumers
            .store()
            .change(
                writing -> {
                  Definition old = operable(call);
                  Definition next =
                      old.withDocument(old.document().with(start)).restartedAt(position);
                  writing.put(next.entry());
                  consumers.discarded(old.subject(), Missed.DISCARDED, discards.events());
                  return next;
                });
    if (!discards.isNone()) {
      call.warn("discarded " + discards);
    }
    if (document.deadLetter() != null && document.firstEvent() instanceof Start.AfterPublication) {
      call.warn(
          "the consumer continues after that publication, and repeats all later events; to retry a"
              + " dead letter, use 'starling consumer dead-letters replay'");
    }
    return view(moved, consumers.count(moved), call);
  }

  /** Returns the consumer that a call names, if the caller may run this procedure on it. */
  private Definition operable(AdminCall call) {
    Definition consumer = named(call);
    access.checkOperation(call, consumer);
    return consumer;
  }

  private Definition named(AdminCall call) {
    Document<Definition> found = documents.find(call.realm().uri(), call.text(0));
    if (found == null) {
      throw new AdminException("no_such_consumer", "there is no consumer " + call.text(0));
    }
    return found.content();
  }

  /** Unlike {@code list}, it counts the backlog now. */
  private Object get(AdminCall call) {
    Definition consumer = named(call);
    return view(consumer, consumers.count(consumer), call);
  }

  private Map<String, @Nullable Object> view(
      Definition consumer, Snapshot numbers, AdminCall call) {
    Map<String, @Nullable Object> view = documents.kind().write(consumer);
    view.putAll(edits.view(consumer, numbers, call));
    return view;
  }
}
