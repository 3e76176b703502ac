package io.starling.security.directory;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Changes a directory, and stores nothing. */
public record MemoryChanges(SecurityDirectory directory) implements Changes {

  @Override
  public <T extends @Nullable Object> T call(Function<SecurityDirectory, T> change) {
    return change.apply(directory);
  }
}
