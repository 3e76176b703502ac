package io.starling.node;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Asks a node for a report, as its router does for another node. */
public final class AskedReport {

  private AskedReport() {}

  /** Returns null if the node lacks the report. */
  public static @Nullable CompletionStage<Object> of(Node node, String name) {
    return node.cluster.reports().report(name);
  }
}
