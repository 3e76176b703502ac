package io.starling.agents.remote;

import io.starling.kit.session.ServingSession;
import io.starling.router.port.Descriptions;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a server's tools as procedures. The registrations are shared, because other nodes may
 * import the same tools.
 *
 * <p>Threads: {@link #take} is confined to one thread; the rest is safe for all.
 */
final class ServedTools {

  private static final Logger LOG = LoggerFactory.getLogger(ServedTools.class);

  private final String server;
  private final ToolCalls calls;
  private final Map<Uri, RemoteTool> registered = new ConcurrentHashMap<>();
  private final Map<Uri, String> refusals = new ConcurrentHashMap<>();
  private @Nullable ServingSession session;

  ServedTools(String server, ToolCalls calls) {
    this.server = server;
    this.calls = calls;
  }

  int size() {
    return registered.size();
  }

  /** Updates the registrations to match a tool list. */
  void take(ServingSession present, Map<Uri, RemoteTool> found) {
    if (present != session) {
      session = present;
      registered.clear();
    }
    Map<Uri, RemoteTool> before = new HashMap<>(registered);
    before.forEach(
        (uri, tool) -> {
          if (!tool.equals(found.get(uri))) {
            registered.remove(uri);
            present.unregister(uri);
          }
        });
    found.forEach(
        (uri, tool) -> {
          if (registered.putIfAbsent(uri, tool) == null) {
            present.register(
                uri, options(tool), call -> calls.take(tool, call), why -> refused(uri, why));
          }
        });
  }

  private static RegisterOptions options(RemoteTool tool) {
    return RegisterOptions.DEFAULT
        .withInvoke(InvocationPolicy.ROUNDROBIN)
        .withAttributes(Map.of(Descriptions.OPTION, tool.description()));
  }

  /** The next refresh retries the registration. The reason is logged once. */
  private void refused(Uri uri, String why) {
    registered.remove(uri);
    if (!why.equals(refusals.put(uri, why))) {
      LOG.atWarn()
          .addKeyValue("server", server)
          .addKeyValue("uri", uri)
          .addKeyValue("error", why)
          .log("an MCP server's tool cannot be registered as a procedure");
    }
  }
}
