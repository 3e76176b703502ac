package io.starling.graphql.execution;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.starling.graphql.engine.Operation;
import io.starling.graphql.engine.Schema;
import org.jspecify.annotations.Nullable;

/** The validated operations of all schemas. Clients repeat a few queries with other variables. */
public final class OperationCache {

  private static final int ENTRY_BYTES = 512;

  private record Key(Schema schema, String query, @Nullable String operationName) {}

  private final Cache<Key, Operation> operations =
      Caffeine.newBuilder()
          .maximumWeight(Runtime.getRuntime().maxMemory() / 64)
          .<Key, Operation>weigher((_, operation) -> ENTRY_BYTES + (int) operation.size())
          .executor(Runnable::run)
          .build();

  /** Creates an empty cache, which uses at most a 64th of the heap. */
  public OperationCache() {}

  @Nullable Operation find(Schema schema, Request request) {
    return operations.getIfPresent(new Key(schema, request.query(), request.operationName()));
  }

  void add(Schema schema, Request request, Operation operation) {
    operations.put(new Key(schema, request.query(), request.operationName()), operation);
  }

  void remove(Schema schema) {
    operations.asMap().keySet().removeIf(key -> key.schema().equals(schema));
  }
}
