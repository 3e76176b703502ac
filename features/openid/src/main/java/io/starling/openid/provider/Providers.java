package io.starling.openid.provider;

import io.starling.kit.FeatureLibrary;
import io.starling.kit.Messaging;
import io.starling.kit.NodeCredentials;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler.Change;
import io.starling.kit.document.DocumentId;
import io.starling.kit.report.Subject;
import io.starling.security.authentication.FairPool;
import io.starling.wamp.uri.Uri;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The providers of all realms on this node. The library is loaded, and the HTTP client is created,
 * when the first request needs them.
 *
 * <p>Threads: safe for all.
 */
public final class Providers implements AutoCloseable {

  private static final int THREADS = 8;
  private static final int QUEUE = 256;

  private final NodeCredentials credentials;
  private final Messaging messaging;
  private final InstantSource clock;
  private final Map<DocumentId, RunningProvider> running = new ConcurrentHashMap<>();
  private ProviderClient.@Nullable Shared shared;

  public Providers(NodeCredentials credentials, Messaging messaging, InstantSource clock) {
    this.credentials = credentials;
    this.messaging = messaging;
    this.clock = clock;
  }

  public @Nullable RunningProvider find(Uri realm, String name) {
    return running.get(new DocumentId(realm, name));
  }

  public @Nullable ProviderSettings settings(Uri realm, String name) {
    RunningProvider provider = find(realm, name);
    return provider == null ? null : provider.settings();
  }

  public Collection<RunningProvider> all() {
    return running.values();
  }

  /** Applies a change of a document. An edit keeps the counters and the waiting requests. */
  public void take(Change<ProviderSettings> change) {
    Document<ProviderSettings> document = change.latest();
    DocumentId id = new DocumentId(document.realm(), document.id());
    // The pool of a deleted provider answers the waiting requests, and then has no threads.
    running.compute(id, (_, _) -> change.after() == null ? null : running(document));
  }

  /** Returns a version of a document with the counters and the pool of its provider. */
  public RunningProvider running(Document<ProviderSettings> document) {
    RunningProvider before = find(document.realm(), document.id());
    return new RunningProvider(
        document.realm(),
        document.content(),
        new LazyClient(document.content()),
        before == null
            ? new ProviderHealth(new Subject(document.realm(), "openid", document.id()), clock)
            : before.health(),
        before == null ? new FairPool("openid", THREADS, QUEUE) : before.requests());
  }

  private synchronized ProviderClient.Shared shared() {
    if (shared == null) {
      shared =
          new ProviderClient.Shared(
              FeatureLibrary.load("oauth2", Messages.class, "OpenID logins"),
              new ProviderHttp(messaging.outbound(), credentials.issuerSettings()),
              credentials.tickets().verifier(),
              clock);
    }
    return shared;
  }

  @Override
  public synchronized void close() {
    running.values().forEach(provider -> provider.requests().close());
    if (shared != null) {
      shared.http().close();
    }
  }

  private final class LazyClient implements Supplier<ProviderClient> {

    private final ProviderSettings settings;
    private @Nullable ProviderClient client;

    LazyClient(ProviderSettings settings) {
      this.settings = settings;
    }

    @Override
    public synchronized ProviderClient get() {
      if (client == null) {
        client = new ProviderClient(settings, shared());
      }
      return client;
    }
  }
}
