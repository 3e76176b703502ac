package io.starling.node.host;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Closes the parts of a node, after a drain or a failed start. Push each part as soon as it exists.
 *
 * <p>The stack has layers, because the reverse order of creation would be wrong: the features and
 * the cluster exist before the transport, but need its event loops until they are closed.
 *
 * <p>Threads: belongs to the thread that starts and stops the node.
 */
public final class CloseStack implements AutoCloseable {

  /** The order of closing. Within a layer, the part that was pushed last closes first. */
  public enum Layer {
    /** Alarms and sampling, which read all other parts. */
    MONITORING,
    FEATURES,
    CLUSTER,
    TRANSPORT,
    /** It outlasts the clients, whose last wills can be durable events. */
    FEATURE_STORAGE,
    /** The store, the directory's lock, and whatever else the layers above rely on. */
    BASE
  }

  private record Part(Layer layer, Runnable close) {}

  private final List<Part> parts = new ArrayList<>();

  /** Puts a part on top of its layer. */
  public void push(Layer layer, Runnable close) {
    parts.addFirst(new Part(layer, close));
    parts.sort(Comparator.comparing(Part::layer));
  }

  /** Closes every part once. It throws the first failure, with the later ones suppressed. */
  @Override
  public void close() {
    if (!parts.isEmpty()) {
      try (CloseStack _ = this) { // Closes the remaining parts.
        parts.removeFirst().close().run();
      }
    }
  }
}
