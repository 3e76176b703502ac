package io.starling.router.session;

import io.starling.router.heap.HeapSize;
import io.starling.router.memory.ValueSize;
import io.starling.router.port.EventLimits;
import io.starling.router.port.Resource;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Decision;
import io.starling.router.realm.TestamentConsent;
import io.starling.wamp.message.Publish;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The events to publish when a session ends or loses its transport (WAMP, "Testament Meta
 * Procedures").
 *
 * <p>Threads: belongs to the session's home loop.
 */
final class Testaments {

  /**
   * When a testament is published: when the session is detached, or when it ends. The end publishes
   * the remaining testaments of both scopes.
   */
  enum Scope {
    DETACHED,
    DESTROYED;

    /** Returns the named scope, or null if it is unknown. A null name means {@code destroyed}. */
    static @Nullable Scope of(@Nullable String name) {
      return switch (name) {
        case null -> DESTROYED;
        case "destroyed" -> DESTROYED;
        case "detached" -> DETACHED;
        default -> null;
      };
    }
  }

  private static final int OVERHEAD_BYTES = 128;

  private final Allowance allowance;
  private final Map<Scope, List<Publish>> byScope = new EnumMap<>(Scope.class);
  private int size;
  private long bytes;

  Testaments(Allowance allowance) {
    this.allowance = allowance;
  }

  boolean hasRoom(Publish testament, EventLimits limits) {
    return size < limits.testaments() && bytes + bytes(testament) <= limits.testamentBytes();
  }

  /** Charges a testament to the routing memory. Returns false if there is not enough. */
  boolean add(Scope scope, Publish testament) {
    if (!allowance.takeMemory(Resource.SUBSCRIPTIONS, memory(testament))) {
      return false;
    }
    byScope.computeIfAbsent(scope, of -> new ArrayList<>(1)).add(testament);
    size++;
    bytes += bytes(testament);
    return true;
  }

  /** Discards the testaments of a scope, and returns their number. */
  int flush(Scope scope) {
    List<Publish> flushed = byScope.remove(scope);
    if (flushed == null) {
      return 0;
    }
    size -= flushed.size();
    for (Publish testament : flushed) {
      bytes -= bytes(testament);
      allowance.letGo(memory(testament));
    }
    return flushed.size();
  }

  /** Records an authorizer's decision, and returns whether it has changed any testament. */
  boolean decided(AccessRequest request, Decision decision) {
    boolean hasChanged = false;
    for (List<Publish> scope : byScope.values()) {
      for (int i = 0; i < scope.size(); i++) {
        Publish before = scope.get(i);
        if (request.equals(AccessRequest.of(before.topic(), before.options()))) {
          scope.set(i, TestamentConsent.with(before, decision));
          hasChanged |= scope.get(i).request() != before.request();
        }
      }
    }
    return hasChanged;
  }

  boolean hasConsent(AccessRequest request) {
    return byScope.values().stream()
        .flatMap(List::stream)
        .filter(it -> request.equals(AccessRequest.of(it.topic(), it.options())))
        .anyMatch(it -> TestamentConsent.of(it).refusal() == null);
  }

  /** Discards all testaments, and releases their memory. */
  void clear() {
    for (Scope scope : Scope.values()) {
      flush(scope);
    }
  }

  /** Removes the testaments of a scope, and visits them in insertion order. */
  void take(Scope scope, Consumer<Publish> executor) {
    List<Publish> due = byScope.get(scope);
    if (due != null) {
      flush(scope);
      due.forEach(executor);
    }
  }

  /** Visits all testaments: {@code detached} first, and each scope in insertion order. */
  void forEach(Consumer<Publish> executor) {
    byScope.values().forEach(scope -> scope.forEach(executor));
  }

  /** Options count twice, because an adapter such as MQTT's also keeps them in its own form. */
  private static long memory(Publish testament) {
    return OVERHEAD_BYTES + HeapSize.of(testament) + HeapSize.of(testament.options());
  }

  static long bytes(Publish testament) {
    return ValueSize.of(testament.payload()) + testament.topic().byteLength();
  }
}
