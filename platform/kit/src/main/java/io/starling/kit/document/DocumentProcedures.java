package io.starling.kit.document;

import static io.starling.administration.Argument.document;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.administration.Precondition;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.DocumentKind.Scope;
import io.starling.kit.document.Edit.Action;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The standard procedures of a kind, with their HTTP paths and audit events. */
final class DocumentProcedures<T> {

  private final DocumentStore<T> store;
  private final DocumentKind<T> kind;
  private final DocumentEditor<T> editor;
  private final DocumentHandler<T> handler;
  private final Map<String, AdminProcedure> byName = new LinkedHashMap<>();

  DocumentProcedures(DocumentStore<T> store, DocumentHandler<T> handler) {
    this.store = store;
    this.kind = store.kind();
    this.editor = store.editor();
    this.handler = handler;
  }

  /** Returns the standard procedures and a feature's own, which win if they have the same name. */
  List<AdminProcedure> with(List<AdminProcedure> own) {
    String all = kind.path();
    String one = all + "/{" + kind.key() + "}";
    String service =
        (kind.scope() == Scope.REALM ? "/realms/{realm}" : "") + "/services/" + kind.name();
    String view = DocumentShapes.view(kind, handler.viewFields());
    Argument id = text(kind.key());
    add("load", this::load, document(kind.argument()))
        .accepts(DocumentShapes.input(kind))
        .returns(DocumentShapes.loaded(kind))
        .keywords(flag("strict"), flag("force"), Precondition.ONLY_NEW, Precondition.REPLACES)
        .tells(kind.name() + ".loaded")
        .at("POST " + all, kind.key(), kind.scope() == Scope.REALM ? "" : all);
    add("check", this::check, document(kind.argument()))
        .accepts(DocumentShapes.input(kind))
        .returns("{warnings: string[]}")
        .changesNothing()
        .keywords(flag("strict"), flag("force"))
        .at("POST " + service + "_check");
    add("list", this::list)
        .returns(view + "[]")
        .inPagesBy(kind.columns().toArray(String[]::new))
        .keywords(text("name"))
        .at("GET " + all);
    add("get", this::get, id).returns(view).at("GET " + one);
    add("delete", call -> change(Action.DELETE, call), id)
        .returnsNothing()
        .keywords(flag("force"))
        .tells(kind.name() + ".deleted")
        .at("DELETE " + one);
    add("status", call -> store.status(Request.of(call)))
        .returns(DocumentShapes.status(kind, handler.statusFields()))
        .at("GET " + service + "_status");
    if (kind.isPausable()) {
      add("pause", call -> change(Action.PAUSE, call), id)
          .returnsNothing()
          .tells(kind.name() + ".paused")
          .at("PUT " + one + "/paused");
      add("resume", call -> change(Action.RESUME, call), id)
          .returnsNothing()
          .tells(kind.name() + ".resumed")
          .at("DELETE " + one + "/paused");
    }
    own.forEach(procedure -> byName.put(procedure.name(), procedure));
    Objects.requireNonNull(byName.get(kind.name() + ".status")).inPagesBy(kind.key());
    return List.copyOf(byName.values());
  }

  private AdminProcedure add(String verb, AdminProcedure.Work work, Argument... arguments) {
    String name = kind.name() + "." + verb;
    AdminProcedure procedure =
        kind.scope() == Scope.CLUSTER
            ? AdminProcedure.ofMaster(name, work, arguments)
            : AdminProcedure.ofRealm(name, work, arguments);
    String bondyName = kind.bondyNames().get(verb);
    byName.put(name, bondyName == null ? procedure : procedure.alsoInBondy(bondyName));
    return procedure;
  }

  private Object load(AdminCall call) {
    return editor.load(call.value(0), Request.of(call)).answer(kind);
  }

  private Object check(AdminCall call) {
    return Map.of("warnings", editor.check(call.value(0), Request.of(call)).warnings());
  }

  private Object list(AdminCall call) {
    Request request = Request.of(call);
    String name = call.textKeyword("name");
    return (name == null ? editor.visible(request) : editor.named(name, request))
        .stream()
            .sorted(Comparator.comparing(document -> kind.nameOf(document.id())))
            .map(document -> view(document, call))
            .toList();
  }

  private Object get(AdminCall call) {
    Map<?, ?> disabled = store.findDisabled(call.realm().uri(), call.text(0));
    if (disabled != null) {
      call.warn("this node cannot run the " + kind.noun() + "; its status gives the reason");
      return Redaction.hide(kind, disabled);
    }
    return view(editor.get(call.text(0), Request.of(call)), call);
  }

  private Map<String, @Nullable Object> view(Document<T> document, AdminCall call) {
    Map<String, @Nullable Object> view = store.redacted(document);
    view.putAll(handler.view(document, call));
    return view;
  }

  private @Nullable Object change(Action action, AdminCall call) {
    editor.change(action, call.text(0), Request.of(call)).warnings().forEach(call::warn);
    return null;
  }
}
