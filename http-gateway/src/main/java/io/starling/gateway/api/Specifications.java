package io.starling.gateway.api;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminProcedure;
import io.starling.gateway.api.PathClaims.Taken;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.openapi.OpenApi;
import io.starling.gateway.specification.KeptApi;
import io.starling.gateway.specification.Specification;
import io.starling.gateway.specification.SpecificationReader.Surroundings;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentContext;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.report.Subject;
import io.starling.security.authorization.ByName;
import io.starling.security.directory.Change.RulesChanged;
import io.starling.security.directory.Realm;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The specifications that are served. Each is an entry of the store.
 *
 * <p>Threads: safe for all. The path table is replaced as a whole, so a change does not affect
 * requests in progress.
 */
final class Specifications implements DocumentHandler<Specification> {

  private static final Logger LOG = LoggerFactory.getLogger(Specifications.class);

  /** The store entry that says that a realm could once load APIs itself. */
  private static final String TENANT_NOTE = "api-tenant";

  private record State(Map<Specification.Key, Specification> all, PathClaims claims) {
    private Stream<Specification> of(String id, Scope scope) {
      return all.values().stream().filter(it -> it.id().equals(id) && scope.contains(it.realm()));
    }
  }

  private final DocumentStore<Specification> documents;
  private final DocumentContext context;
  private final Surroundings surroundings;
  private final InstantSource clock;
  private final Consumer<Subject> deleted;

  private volatile State state = new State(Map.of(), new PathClaims());

  /**
   * Serves the stored specifications, whichever node has written them.
   *
   * @param deleted is called with each API that is deleted
   */
  Specifications(
      DocumentContext context,
      Consumer<Subject> deleted,
      Surroundings surroundings,
      InstantSource clock) {
    this.context = context;
    this.surroundings = surroundings;
    this.clock = clock;
    this.deleted = deleted;
    this.documents =
        new DocumentStore<>(new ApiKind(surroundings, this::isConfined), context, this);
    documents.open();
    context.store().alongWith(this::noteTenant);
  }

  /** Runs before the change applies, so that a tenant cannot free APIs by revoking its grant. */
  private void noteTenant(
      io.starling.security.directory.Change change, SecretStore.Writing writing) {
    if (change instanceof RulesChanged(Uri realm)
        && context.store().find(realm, TENANT_NOTE, TENANT_NOTE) == null
        && documents.in(realm).stream()
            .map(Document::content)
            .anyMatch(api -> api.reach() == Specification.Reach.UNKNOWN && isConfined(api))) {
      writing.putUnmetered(new SecretStore.Entry(realm, TENANT_NOTE, TENANT_NOTE, "true", null));
    }
  }

  @Override
  public void changed(List<Change<Specification>> changes) {
    State before = state;
    state = stateOf(documents.all());
    for (Change<Specification> change : changes) {
      if (change.after() == null) {
        deleted.accept(ApiKind.subject(change.latest().realm(), change.latest().id()));
      }
    }
    state.all.keySet().forEach(key -> warnOfRefused(key, before.claims.refused(key)));
  }

  private State stateOf(Collection<Document<Specification>> apis) {
    Map<Specification.Key, Specification> all = new LinkedHashMap<>();
    apis.forEach(api -> all.put(api.content().key(), api.content()));
    PathTable table = new PathTable(owners(all.values())::answers);
    return new State(all, PathClaims.of(all.values(), table));
  }

  private HostOwners owners(Collection<Specification> apis) {
    return new HostOwners(apis, context.masterRealm(), this::isConfined);
  }

  private boolean isConfined(Specification api) {
    return switch (api.reach()) {
      case FREE -> false;
      case CONFINED -> true;
      case UNKNOWN -> mayBeFromTenant(api);
    };
  }

  /** The realm of an API in a backup may not exist, so its grants are unknown. */
  private boolean mayBeFromTenant(Specification api) {
    Realm realm = context.realms().realm(api.realm());
    return !api.realm().equals(context.masterRealm())
        && (realm == null
            || ByName.allowsAnyone(realm, "api.load")
            || ByName.allowsAnyone(realm, "http_gateway.api.load")
            || context.store().find(api.realm(), TENANT_NOTE, TENANT_NOTE) != null);
  }

  private void warnOfRefused(Specification.Key key, List<Taken> before) {
    List<String> refused = told(state.claims.refused(key), Scope.NODE);
    if (!refused.isEmpty() && !refused.equals(told(before, Scope.NODE))) {
      LOG.atWarn()
          .addKeyValue("specification", key.id())
          .addKeyValue("realm", key.realm())
          .addKeyValue("refused", String.join("; ", refused))
          .log("an API is only partly served: it conflicts with APIs loaded earlier");
    }
  }

  PathTable table() {
    return state.claims.table();
  }

  /** Returns the paths of all APIs. */
  Stream<Endpoint> endpoints() {
    return state.all.values().stream()
        .flatMap(api -> api.places().stream())
        .map(PathTable.Place::endpoint);
  }

  // ---------------------------------------------------------------------------- administration

  DocumentStore<Specification> documents() {
    return documents;
  }

  /** Returns the procedures {@code starling.api.*}. */
  List<AdminProcedure> procedures() {
    List<AdminProcedure> all =
        documents.procedures(
            ofRealm("api.info", this::info, text("id"))
                .returns("ApiInfo {...ApiView?, id: string}")
                .at("GET /api_specs/{id}/info"),
            ofRealm("api.openapi", this::openApi, text("id"))
                .returns("{openapi: string, info: {*: any}, paths: {*: any}, *: any}")
                .at("GET /api_specs/{id}/openapi"));
    all.stream()
        .filter(procedure -> procedure.name().equals("api.load"))
        .forEach(load -> load.at("POST /services/load_api_spec", "id", "/api_specs"));
    return all;
  }

  private Object info(AdminCall call) {
    Document<Specification> api = documents.editor().get(call.text(0), Request.of(call));
    Map<String, @Nullable Object> info = documents.redacted(api);
    info.putAll(view(api, call));
    info.remove("versions");
    return info;
  }

  private Object openApi(AdminCall call) {
    Specification api = documents.editor().get(call.text(0), Request.of(call)).content();
    return OpenApi.of(api, surroundings::description);
  }

  private Scope scope(Request request) {
    Scope realms = documents.editor().realmsOf(request)::test;
    return documents.editor().isFromMaster(request) ? Scope.ofNode(realms) : realms;
  }

  /**
   * A replaced API keeps its age, which decides who serves a contested path. An API without a host
   * is confined if a tenant creates or changes it, and stays so until the master realm says
   * otherwise.
   */
  @Override
  public void prepare(Edit<Specification> edit) {
    Document<Specification> before = edit.before();
    Specification api = edit.document().content();
    boolean staysConfined =
        before != null
            && isConfinedFor(edit, before.content())
            && !api.document().get().containsKey(Specification.CONFINED);
    if (api.hasNoHost() && (staysConfined || documents.editor().isChangeByTenant(edit))) {
      api = api.confined();
    }
    Instant since = before == null ? clock.instant() : before.content().since();
    KeptApi kept = api.kept(since);
    edit.store(edit.document().with(api.keptAs(kept.text(), kept)));
  }

  /**
   * Returns whether a stored API is confined. An unknown reach counts only in a call, which may
   * load a tenant's export. The configuration's own APIs are not from a tenant.
   */
  private boolean isConfinedFor(Edit<Specification> edit, Specification stored) {
    return edit.call() == null
        ? stored.reach() == Specification.Reach.CONFINED
        : isConfined(stored);
  }

  /** Refuses paths that other APIs serve, and keeps tenants within their bounds. */
  @Override
  public void verify(List<Edit<Specification>> edits) {
    Edit<Specification> first = edits.getFirst();
    if (first.action() != Edit.Action.LOAD) {
      return;
    }
    Scope scope = scope(first.request());
    List<Specification> added = edits.stream().map(edit -> edit.document().content()).toList();
    State present = stateAround(added, first);
    Set<Specification.Key> replaced = new HashSet<>();
    for (Specification api : added) {
      replaced.add(api.key());
      movedTo(api, present, scope).forEach(moved -> replaced.add(moved.key()));
    }
    PathClaims claims = present.claims.without(replaced);
    if (!scope.hasAllPaths()) {
      refuse(added.stream().flatMap(read -> masterOnlyPaths(read, present.claims)));
    }
    refuse(
        added.stream().flatMap(read -> claims.add(read).stream()).map(taken -> taken.told(scope)));
    List<Specification> existing = first.existing().stream().map(Document::content).toList();
    HostOwners owners = owners(existing);
    if (documents.editor().isFromTenant(first.request())) {
      List<Uri> realms = context.realms().realms().stream().map(Realm::uri).toList();
      TenantBounds bounds = new TenantBounds(first.request().realm(), existing, owners, realms);
      refuse(edits.stream().flatMap(bounds::faults));
    } else {
      edits.forEach(edit -> warnOfSharing(edit, owners));
    }
  }

  private void warnOfSharing(Edit<Specification> edit, HostOwners owners) {
    Specification api = edit.document().content();
    for (String host : api.hosts()) {
      owners.of(host).stream()
          .filter(owner -> !List.of(owner, api.realm()).contains(context.masterRealm()))
          .filter(_ -> !owners.isNamedBy(api.realm(), host))
          .forEach(owner -> edit.warn("the host " + host + " belongs to the realm " + owner));
    }
  }

  /**
   * Returns the state with only the APIs that can conflict with the added ones. If a path is
   * contested, it includes all APIs, because any of them can decide who serves that path.
   */
  private State stateAround(List<Specification> added, Edit<Specification> edit) {
    if (!state.claims.isUncontested()) {
      return edit.isPreview() ? stateOf(edit.existing()) : state;
    }
    PathRegion region = PathRegion.around(added);
    return stateOf(edit.existing().stream().filter(it -> region.touches(it.content())).toList());
  }

  @Override
  public void commit(List<Edit<Specification>> edits, SecretStore.Writing writing) {
    for (Edit<Specification> edit : edits) {
      if (edit.action() == Edit.Action.LOAD) {
        movedTo(edit.document().content(), state, scope(edit.request()))
            .forEach(it -> writing.remove(it.realm(), documents.kind().storeType(), it.id()));
      }
    }
  }

  private static void refuse(Stream<String> faults) {
    List<String> first = faults.limit(20).toList();
    if (!first.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", first));
    }
  }

  /**
   * Returns other realms' APIs with the same id and overlapping paths: the API has changed realms.
   */
  private static List<Specification> movedTo(Specification read, State present, Scope scope) {
    return present
        .of(read.id(), scope)
        .filter(other -> !other.realm().equals(read.realm()))
        .filter(PathRegion.around(List.of(read))::touches)
        .filter(other -> !PathClaims.of(List.of(other)).add(read).isEmpty())
        .toList();
  }

  /** Returns an error for each new path that could block other realms. */
  private Stream<String> masterOnlyPaths(Specification read, PathClaims present) {
    return read.places().stream()
        .map(PathTable.Place::pattern)
        .filter(path -> !path.beginsWithWord() || surroundings.isShared(path.toString()))
        .filter(path -> !read.hosts().stream().allMatch(it -> present.has(read.key(), it, path)))
        .map(
            path ->
                "the path "
                    + path
                    + (path.beginsWithWord()
                        ? " may belong to another realm"
                        : " must begin with a fixed segment, such as /shop")
                    + "; only administrators of the master realm may load "
                    + (path.beginsWithWord() ? "it" : "paths that do not"));
  }

  private static List<String> told(List<Taken> taken, Scope scope) {
    return taken.stream().map(path -> path.told(scope)).toList();
  }

  /** Returns an API's paths that other APIs serve. */
  List<String> refused(Specification api, Request request) {
    return told(state.claims.refused(api.key()), scope(request));
  }

  @Override
  public Map<String, @Nullable Object> view(Document<Specification> api, AdminCall call) {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    List<String> refused = refused(api.content(), Request.of(call));
    if (!refused.isEmpty()) {
      view.put(Specification.REFUSED, refused);
    }
    if (api.content().places().isEmpty()) {
      view.put(ApiKind.INACTIVE, true);
    }
    return view;
  }

  @Override
  public String viewFields() {
    return "{id: string, realm_uri: string, refused?: string[], inactive?: boolean}";
  }

  @Override
  public Map<String, @Nullable Object> status(Document<Specification> api) {
    int refused = state.claims.refused(api.content().key()).size();
    Map<String, @Nullable Object> status = new LinkedHashMap<>();
    status.put("paths", api.content().places().size());
    status.put(
        "problem",
        refused == 0 ? null : refused + " of this API's paths are already served by other APIs");
    return status;
  }

  @Override
  public String statusFields() {
    return "{paths: integer}";
  }
}
