package io.starling.node.features;

import io.starling.router.port.Outlet;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A composite outlet. The publisher is answered when all outlets have confirmed an event. If one
 * has no room for it, the publication is refused, though others may have accepted it.
 */
final class Outlets implements Outlet {

  private final List<Outlet> all;

  private Outlets(List<Outlet> all) {
    this.all = all;
  }

  /** Combines outlets. A single outlet is returned unwrapped. */
  static Outlet of(List<Outlet> outlets) {
    List<Outlet> taking = outlets.stream().filter(outlet -> !outlet.equals(NONE)).toList();
    return switch (taking.size()) {
      case 0 -> NONE;
      case 1 -> taking.getFirst();
      default -> new Outlets(taking);
    };
  }

  @Override
  public boolean wants(Uri realm, Uri topic) {
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).wants(realm, topic)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean wantsRelayed(Uri realm, Uri topic) {
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).wantsRelayed(realm, topic)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public Taken take(Outgoing event, Consumer<@Nullable Failure> then) {
    List<CompletableFuture<@Nullable Failure>> awaited = new ArrayList<>();
    Taken slowest = Taken.SOON;
    for (Outlet outlet : all) {
      if (event.source() == Source.CLIENT
          ? outlet.wants(event.realm(), event.topic())
          : outlet.wantsRelayed(event.realm(), event.topic())) {
        CompletableFuture<@Nullable Failure> confirmed = new CompletableFuture<>();
        switch (outlet.take(event, confirmed::complete)) {
          case AT_ONCE -> {}
          case SOON -> awaited.add(confirmed);
          case LATER -> {
            awaited.add(confirmed);
            slowest = Taken.LATER;
          }
          case REFUSED -> {
            return Taken.REFUSED;
          }
        }
      }
    }
    if (awaited.isEmpty()) {
      return Taken.AT_ONCE;
    }
    CompletableFuture<?> _ =
        CompletableFuture.allOf(awaited.toArray(CompletableFuture[]::new))
            .thenRun(() -> then.accept(firstFailure(awaited)));
    return slowest;
  }

  /**
   * A retryable failure comes first, because another one would keep the publisher from retrying.
   */
  private static @Nullable Failure firstFailure(List<CompletableFuture<@Nullable Failure>> all) {
    return all.stream()
        .map(CompletableFuture::join)
        .filter(Objects::nonNull)
        .max(Comparator.comparing(Failure::isRetryable))
        .orElse(null);
  }
}
