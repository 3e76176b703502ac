package io.starling.router.port;

import io.starling.wamp.message.TraceContext;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * Records the spans of distributed traces.
 *
 * <pre>{@code
 * Span span = tracer.begin(Span.Kind.CLIENT, "GET", came);
 * ... send(request, span.next(came)) ...
 * span.with("http.response.status_code", 200L).end(null);
 * }</pre>
 *
 * <p>Threads: safe for all; never waits.
 */
@FunctionalInterface
public interface Tracer {

  /** Records nothing. */
  Tracer NONE = (_, _, _) -> Span.NONE;

  /**
   * Begins a span.
   *
   * @param parent the parent's context; null if there is none
   */
  Span begin(Span.Kind kind, String name, @Nullable TraceContext parent);

  /** Begins the span of a call, of its hop to another node, or of its invocation. */
  default Span beginCall(Span.Kind kind, Uri realm, Uri procedure, @Nullable TraceContext parent) {
    String name = procedure.text();
    return begin(kind, name, parent)
        .with("rpc.system.name", "wamp")
        .with("rpc.method", name)
        .with(Span.REALM, realm.text());
  }
}
