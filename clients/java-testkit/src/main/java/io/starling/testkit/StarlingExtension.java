package io.starling.testkit;

import io.starling.client.WampClient;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The JUnit extension for {@link StarlingTest}. A router is stored in the annotated context, and a
 * client in the context that requested it. When a context ends, JUnit closes its stored values in
 * reverse order.
 */
public final class StarlingExtension implements ParameterResolver {

  private static final Namespace NAMESPACE = Namespace.create(StarlingExtension.class);

  /** Called by JUnit. */
  public StarlingExtension() {}

  /** The router of a context with its realms. */
  private record Started(EmbeddedRouter router, List<String> realms) implements AutoCloseable {

    @Override
    public void close() {
      router.close();
    }
  }

  /** Makes a constructor's injected parameters last as long as the test method. */
  @Override
  public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
    return ExtensionContextScope.TEST_METHOD;
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == WampClient.class
        || type == EmbeddedRouter.class
        || type == URI.class
        || (type == String.class && parameter.isAnnotated(RouterUrl.class));
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Started started = started(context);
    Class<?> type = parameter.getParameter().getType();
    if (type == EmbeddedRouter.class) {
      return started.router();
    }
    if (type == WampClient.class) {
      return connect(started, parameter.findAnnotation(Joined.class), context);
    }
    URI url =
        started
            .router()
            .url(
                parameter
                    .findAnnotation(RouterUrl.class)
                    .map(RouterUrl::value)
                    .orElse(RouterTransport.WEBSOCKET));
    return type == URI.class ? url : url.toString();
  }

  private static WampClient connect(
      Started started, Optional<Joined> joined, ExtensionContext context) {
    String realm =
        joined
            .map(Joined::realm)
            .filter(name -> !name.isEmpty())
            .orElse(started.realms().getFirst());
    RouterTransport over = joined.map(Joined::over).orElse(RouterTransport.WEBSOCKET);
    WampClient client = EmbeddedRouter.join(started.router().config(realm, over).build());
    store(context).put(client, client);
    return client;
  }

  /** Returns the router of the nearest annotated context. */
  private static Started started(ExtensionContext context) {
    for (Optional<ExtensionContext> at = Optional.of(context);
        at.isPresent();
        at = at.get().getParent()) {
      Optional<StarlingTest> annotation =
          AnnotationSupport.findAnnotation(at.get().getElement(), StarlingTest.class);
      if (annotation.isPresent()) {
        // A store inherits the keys of its ancestors, so each context needs its own key.
        String key = at.get().getUniqueId();
        return store(at.get())
            .computeIfAbsent(key, absent -> start(annotation.get()), Started.class);
      }
    }
    throw new ParameterResolutionException(
        "neither this class nor an enclosing class has @StarlingTest");
  }

  private static Started start(StarlingTest test) {
    if (test.realms().length == 0) {
      throw new ParameterResolutionException("@StarlingTest needs at least one realm");
    }
    return new Started(EmbeddedRouter.start(test.realms()), List.of(test.realms()));
  }

  private static Store store(ExtensionContext context) {
    return context.getStore(NAMESPACE);
  }
}
