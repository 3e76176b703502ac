package io.starling.cluster.port;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * This node's {@link Generation}, which changes when the node joins or founds a cluster.
 *
 * <p>Threads: safe for all. A change of the kind waits for the disk, at most twice per process.
 */
public final class OwnGeneration {

  /** Keeps a generation for the node's next start. */
  @FunctionalInterface
  public interface Storage {

    /** Returns once the generation is on disk. */
    void save(Generation generation) throws IOException;
  }

  private final Storage storage;
  private volatile Generation current;
  private volatile @Nullable String conflict;

  /** Starts with the generation that was saved last. */
  public OwnGeneration(Generation saved, Storage storage) {
    this.current = saved;
    this.storage = storage;
  }

  public Generation get() {
    return current;
  }

  /** Adopts the generation shared with another node; returns false if there is none. */
  public synchronized boolean join(Generation other) throws IOException {
    Generation shared = current.join(other, System.currentTimeMillis());
    if (shared == null) {
      return false;
    }
    if (shared.kind() != current.kind()) {
      storage.save(shared);
    }
    current = shared;
    return true;
  }

  /** Makes this node the founder of a cluster, unless it has joined one. */
  public synchronized void settle() throws IOException {
    if (current.kind() == Generation.Kind.EMPTY) {
      join(new Generation(Generation.Kind.ORIGINAL, 0, current.sinceMillis()));
    }
  }

  /** Returns the latest refusal between this node and another generation, or null. */
  public @Nullable String conflict() {
    return conflict;
  }

  /** Records that this node has met a node of another generation. */
  public void setConflict(String refusal) {
    conflict = refusal;
  }
}
