package io.starling.node;

import io.starling.kit.AlarmCause;
import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import io.starling.node.monitoring.ResourceMonitor;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What can be wrong with the disk and the memory of a node.
 *
 * @param node its name
 * @param data the folder for what it keeps on disk
 */
record NodeConditions(
    String node, Path data, Administration administration, ResourceMonitor resourceMonitor) {

  private static final long LITTLE = 1 << 30;

  /** Returns the conditions. */
  List<Condition> all() {
    return List.of(
        critical(
            "store_failed",
            data.toString(),
            this::hasFailed,
            () -> "the store rejects changes: see the node's log for the cause"),
        critical(
            "disk_full",
            data.toString(),
            () -> DiskWatch.isFull(data, administration) && !hasFailed(),
            () -> "the disk is full: changes are refused until space is freed"),
        new Condition("disk_nearly_full", Severity.WARNING, this::nearlyFull)
            .causedBy(AlarmCause.LOW_SPACE),
        critical(
                "changes_unwritten",
                data.toString(),
                () -> administration.unwritten() > 0,
                () ->
                    "changes from other nodes are applied, but not saved to disk (unsaved changes: "
                        + administration.unwritten()
                        + "); check the disk")
            .causedBy(AlarmCause.OWN_DISK),
        critical(
            "memory_short",
            node,
            () -> resourceMonitor.shortage() > 0,
            () ->
                "memory is low, and new sessions are refused: raise -Xmx in"
                    + " STARLING_JAVA_OPTS"));
  }

  private boolean hasFailed() {
    return administration.isStoreWritable() == 0;
  }

  private Map<String, String> nearlyFull() {
    File folder = data.toFile();
    long left = folder.getUsableSpace();
    return isLittle(left, folder.getTotalSpace()) && !DiskWatch.isFull(data, administration)
        ? Map.of(
            data.toString(),
            "the disk is nearly full: " + (left >> 20) + " MiB are left; free some space")
        : Map.of();
  }

  /** Returns whether a disk has little room left: a tenth, or a GiB where that is less. */
  static boolean isLittle(long left, long total) {
    return left < Math.min(total / 10, LITTLE);
  }

  private static Condition critical(
      String name, String subject, BooleanSupplier holds, Supplier<String> text) {
    return new Condition(
        name,
        Severity.CRITICAL,
        () -> holds.getAsBoolean() ? Map.of(subject, text.get()) : Map.of());
  }
}
