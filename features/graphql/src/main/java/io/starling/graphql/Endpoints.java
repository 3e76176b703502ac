package io.starling.graphql;

import io.starling.administration.AdminCall;
import io.starling.graphql.execution.Counts;
import io.starling.graphql.execution.Endpoint;
import io.starling.graphql.execution.Gateway;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.DocumentId;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.report.Subject;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored schemas, by path. A schema's path starts with its realm, or is an alias in the node's
 * configuration, so one realm cannot take the path of another.
 *
 * <p>Threads: safe for all.
 */
final class Endpoints implements DocumentHandler<SchemaKind.Stored> {

  /** A schema on this node. Its counts survive edits, but not its deletion. */
  record Served(Subject subject, Endpoint endpoint, boolean isPaused) {}

  private final GraphqlSettings settings;
  private final Map<String, String> aliases;
  private final Gateway gateway;
  private final DocumentStore<SchemaKind.Stored> store;
  private final Map<DocumentId, Served> served = new ConcurrentHashMap<>();

  Endpoints(GraphqlSettings settings, Gateway gateway) {
    this.settings = settings;
    this.aliases = settings.targets();
    this.gateway = gateway;
    this.store = new DocumentStore<>(new SchemaKind(), gateway.realms().documents(), this);
    store.open();
  }

  DocumentStore<SchemaKind.Stored> store() {
    return store;
  }

  Collection<Served> all() {
    return served.values();
  }

  /** Returns the schema at a path, or null. */
  @Nullable Served at(String path) {
    String target = aliases.get(path);
    if (target == null) {
      if (settings.path().isEmpty() || !path.startsWith(settings.path() + "/")) {
        return null;
      }
      target = path.substring(settings.path().length() + 1);
    }
    int slash = target.indexOf('/');
    String name = slash < 0 ? "" : target.substring(slash + 1);
    Uri realm = Uri.of(slash < 0 ? target : target.substring(0, slash));
    return served.get(new DocumentId(realm, name.isEmpty() ? SchemaKind.DEFAULT : name));
  }

  /** Returns the path of a schema; null if only aliases are served. */
  @Nullable String pathOf(Uri realm, String name) {
    return settings.path().isEmpty()
        ? null
        : settings.path() + "/" + realm + (name.equals(SchemaKind.DEFAULT) ? "" : "/" + name);
  }

  @Override
  public Map<String, @Nullable Object> view(Document<SchemaKind.Stored> document, AdminCall call) {
    return status(document);
  }

  @Override
  public String viewFields() {
    return "{path?: string | null}";
  }

  @Override
  public Map<String, @Nullable Object> status(Document<SchemaKind.Stored> document) {
    return Collections.singletonMap("path", pathOf(document.realm(), document.id()));
  }

  @Override
  public void prepare(Edit<SchemaKind.Stored> edit) {
    if (edit.action() == Edit.Action.LOAD && edit.document().realm().text().contains("/")) {
      throw new IllegalArgumentException("a realm whose name contains / cannot serve GraphQL");
    }
  }

  /** All schemas share an eighth of the heap. A realm gets half of what the others leave. */
  @Override
  public void verify(List<Edit<SchemaKind.Stored>> edits) {
    Map<Uri, Long> growth = new HashMap<>();
    for (Edit<SchemaKind.Stored> edit : edits) {
      long after = edit.action() == Edit.Action.DELETE ? 0 : sizeOf(edit.document());
      growth.merge(edit.document().realm(), after - sizeOf(edit.before()), Long::sum);
    }
    Collection<Document<SchemaKind.Stored>> existing = edits.getFirst().existing();
    long all = existing.stream().mapToLong(Endpoints::sizeOf).sum();
    growth.forEach(
        (realm, more) -> {
          long own =
              existing.stream()
                  .filter(it -> it.realm().equals(realm))
                  .mapToLong(Endpoints::sizeOf)
                  .sum();
          long share = (Runtime.getRuntime().maxMemory() / 8 - (all - own)) / 2;
          if (more > 0 && own + more > share) {
            throw new IllegalArgumentException(
                "the realm's schemas would need "
                    + (own + more)
                    + " bytes of memory, but the realm's share is "
                    + Math.max(0, share)
                    + " bytes; delete a schema, or give the node a larger heap");
          }
        });
  }

  /** A compiled schema refers to objects that its library shares, so it estimates its own size. */
  @Override
  public long memoryOf(Document<SchemaKind.Stored> document, long limit) {
    return sizeOf(document);
  }

  private static long sizeOf(@Nullable Document<SchemaKind.Stored> document) {
    return document == null ? 0 : document.content().schema().size();
  }

  @Override
  public void changed(List<Change<SchemaKind.Stored>> changes) {
    for (Change<SchemaKind.Stored> change : changes) {
      Document<SchemaKind.Stored> document = change.latest();
      DocumentId id = new DocumentId(document.realm(), document.id());
      Served before = served.get(id);
      if (change.after() == null) {
        Objects.requireNonNull(served.remove(id)).endpoint().delete();
        continue;
      }
      Subject subject = new Subject(id.realm(), SchemaKind.NAME, id.id());
      Counts counts = before == null ? new Counts() : before.endpoint().counts();
      Endpoint endpoint = new Endpoint(gateway, subject, document.content().schema(), counts);
      served.put(id, new Served(subject, endpoint, document.isPaused()));
      if (before != null) {
        before.endpoint().retire();
      }
    }
  }
}
