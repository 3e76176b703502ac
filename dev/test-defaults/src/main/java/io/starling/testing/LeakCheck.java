package io.starling.testing;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test class that drops a Netty buffer without releasing it. {@link BufferTracker} reports
 * the buffers. This class uses no type of Netty, because JUnit also loads it in modules that do not
 * have Netty.
 */
public final class LeakCheck implements AfterAllCallback {

  private static final boolean TRACES = Boolean.getBoolean("leak-traces");
  private static final int REPORTED_TRACES = 10;
  private static final Set<Allocation> UNRELEASED = ConcurrentHashMap.newKeySet();

  /** A buffer that has leaked if it is collected before its release. */
  static final class Allocation extends WeakReference<Object> {
    private final @Nullable Throwable trace = TRACES ? new Throwable("allocated here") : null;

    private Allocation(Object buffer) {
      super(buffer);
    }

    void release() {
      UNRELEASED.remove(this);
    }
  }

  static Allocation allocated(Object buffer) {
    Allocation allocation = new Allocation(buffer);
    UNRELEASED.add(allocation);
    return allocation;
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (UNRELEASED.isEmpty() || !context.getEnclosingTestClasses().isEmpty()) {
      return;
    }
    System.gc();
    List<Allocation> leaks = UNRELEASED.stream().filter(each -> each.refersTo(null)).toList();
    // The others are still in use, for example as constants. The next class is not to blame for
    // them.
    UNRELEASED.clear();
    if (!leaks.isEmpty()) {
      throw failure(leaks);
    }
  }

  private static AssertionError failure(List<Allocation> leaks) {
    var failure =
        new AssertionError(
            leaks.size()
                + " Netty buffers were never released."
                + " With -Dleak-traces, this error shows where they were allocated.");
    if (TRACES) {
      leaks.stream().limit(REPORTED_TRACES).forEach(leak -> failure.addSuppressed(leak.trace));
    }
    return failure;
  }
}
