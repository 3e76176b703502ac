package io.starling.client;

import io.starling.client.mapping.Mapper;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The registrations and subscriptions of an interface that {@link WampClient#serve} serves. */
public final class Service {

  /** For each method, the action that ends it once the router has accepted it. */
  private final List<CompletableFuture<Supplier<CompletableFuture<?>>>> parts;

  private Service(List<CompletableFuture<Supplier<CompletableFuture<?>>>> parts) {
    this.parts = parts;
  }

  static CompletableFuture<Service> start(
      WampClient client,
      Mapper mapper,
      Class<?> api,
      Object implementation,
      UnaryOperator<RegisterRequest> options) {
    List<ServedMethod> methods = new ArrayList<>();
    Set<String> procedures = new HashSet<>();
    for (Method method : ApiProxy.remoteMethods(api)) {
      ServedMethod served = new ServedMethod(method, implementation, mapper, options);
      if (!served.isTopic() && !procedures.add(served.uri())) {
        throw new IllegalArgumentException(
            api.getSimpleName() + " has two methods for the procedure " + served.uri());
      }
      methods.add(served);
    }
    Service service = new Service(methods.stream().map(method -> start(client, method)).toList());
    return CompletableFuture.allOf(service.parts.toArray(CompletableFuture<?>[]::new))
        .thenApply(accepted -> service)
        .exceptionallyCompose(
            refusal ->
                service
                    .stop()
                    .handle((stopped, failure) -> refusal)
                    .thenCompose(CompletableFuture::failedFuture));
  }

  private static CompletableFuture<Supplier<CompletableFuture<?>>> start(
      WampClient client, ServedMethod method) {
    return method.isTopic()
        ? client.subscribe(method.uri(), method::receive).thenApply(started -> started::unsubscribe)
        : client
            .register(method.request(), method::answer)
            .thenApply(started -> started::unregister);
  }

  /** Unregisters all procedures, and unsubscribes from all topics. */
  public CompletableFuture<Void> stop() {
    return CompletableFuture.allOf(
        parts.stream()
            .filter(part -> !part.isCompletedExceptionally())
            .map(part -> part.join().get())
            .toArray(CompletableFuture<?>[]::new));
  }
}
