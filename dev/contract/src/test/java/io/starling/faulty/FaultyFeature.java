package io.starling.faulty;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminProcedure;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.Metrics;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import java.io.IOException;
import java.net.Socket;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Breaks every rule of the contract. */
final class FaultyFeature implements Feature {

  private final String node;
  private final Map<FaultyKind, DocumentStore<Map<String, Object>>> stores =
      new EnumMap<>(FaultyKind.class);
  private final CompletableFuture<Void> running = new CompletableFuture<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  FaultyFeature(FeatureContext context) {
    this.node = context.cluster().nodeName();
    for (FaultyKind fault : FaultyKind.values()) {
      stores.put(
          fault,
          new DocumentStore<>(fault.kind(), context.realms().documents(), new Handler(fault)));
      stores.get(fault).open();
    }
  }

  private final class Handler implements DocumentHandler<Map<String, Object>> {
    private final FaultyKind fault;

    Handler(FaultyKind fault) {
      this.fault = fault;
    }

    @Override
    public void changed(List<Change<Map<String, Object>>> changes) {}

    @Override
    public void prepare(Edit<Map<String, Object>> edit) {
      if (fault == FaultyKind.RESUMING_LOAD && edit.action() == Edit.Action.LOAD) {
        edit.store(edit.document().withPaused(false));
      }
    }

    @Override
    public Map<String, Object> status(Document<Map<String, Object>> document) {
      return switch (fault) {
        case URL_IN_STATUS -> Map.of("problem", "cannot reach " + document.content().get("target"));
        case LOCAL_STATUS -> Map.of("state", node.equals("a") ? "running" : "not running here");
        default -> Map.of();
      };
    }
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.copyOf(stores.values());
  }

  @Override
  public List<AdminProcedure> procedures() {
    return stores.keySet().stream().flatMap(fault -> procedures(fault).stream()).toList();
  }

  private List<AdminProcedure> procedures(FaultyKind fault) {
    DocumentStore<Map<String, Object>> store = stores.get(fault);
    String kind = store.kind().name();
    return switch (fault) {
      case LENIENT_CHECK -> store.procedures(ofRealm(kind + ".check", _ -> "ok", text("document")));
      case DECORATED_GET ->
          store.procedures(
              ofRealm(
                  kind + ".get",
                  call -> Map.of("name", call.text(0), "state", "ok"),
                  text("name")));
      case SOFT_DELETE ->
          store.procedures(
              ofRealm(kind + ".delete", _ -> null, text("name")).keywords(flag("force")));
      case GLOBAL_LIST ->
          store.procedures(
              ofRealm(kind + ".list", _ -> store.all().stream().map(Document::id).toList()));
      case FRAGILE_LIST -> store.procedures(ofRealm(kind + ".list", _ -> listOrFail(store)));
      default -> store.procedures();
    };
  }

  private static Object listOrFail(DocumentStore<?> store) {
    if (!store.problems().isEmpty()) {
      throw new IllegalArgumentException("a stored document is unreadable");
    }
    return List.of();
  }

  @Override
  public List<Status> statuses() {
    return stores.get(FaultyKind.ALWAYS_FLOWING).all().stream()
        .map(document -> new Subject(document.realm(), "always_flowing", document.id()))
        .map(subject -> new Evidence().items(1).statusOf(subject))
        .toList();
  }

  @Override
  public List<Measure> measures() {
    return List.of(new Metrics("starling.faulty").gauge("undeclared", "Always 1.").of(1));
  }

  /** Starts a thread although nothing is configured. */
  @Override
  public void start(Router router) {
    Thread.ofPlatform()
        .start(
            () -> {
              running.complete(null);
              closed.join();
            });
    running.join();
  }

  /** Never called. It bypasses the outbound policy, and has no back-off. */
  static Socket connect(String host, int port) throws IOException {
    return new Socket(host, port);
  }

  @Override
  public void close() {
    closed.complete(null);
  }
}
