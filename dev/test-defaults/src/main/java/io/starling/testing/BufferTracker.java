package io.starling.testing;

import io.netty.util.ResourceLeakDetector;
import io.netty.util.ResourceLeakTracker;
import java.lang.ref.Reference;

/**
 * Reports every buffer to {@link LeakCheck}. The build installs it in place of Netty's detector,
 * which only logs a leak, at some later allocation, and needs a stack trace for each buffer.
 */
public final class BufferTracker<T> extends ResourceLeakDetector<T> {

  public BufferTracker(Class<?> resourceType, int samplingInterval) {
    super(resourceType, samplingInterval);
  }

  /** Netty logs an error unless this older constructor exists too. */
  public BufferTracker(Class<?> resourceType, int samplingInterval, long unusedMaxActive) {
    this(resourceType, samplingInterval);
  }

  @Override
  public ResourceLeakTracker<T> track(T buffer) {
    return new Tracked<>(LeakCheck.allocated(buffer));
  }

  @Override
  public ResourceLeakTracker<T> trackForcibly(T buffer) {
    return track(buffer);
  }

  private record Tracked<T>(LeakCheck.Allocation allocation) implements ResourceLeakTracker<T> {
    @Override
    public void record() {}

    @Override
    public void record(Object hint) {}

    @Override
    public boolean close(T buffer) {
      try {
        allocation.release();
        return true;
      } finally {
        Reference.reachabilityFence(buffer);
      }
    }
  }
}
