package io.starling.node.admin;

import io.starling.kit.AlarmCause;
import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import io.starling.node.monitoring.ResourceMonitor;
import io.starling.node.storage.StorageStage;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The alarm conditions for a node's disk and memory. */
record NodeConditions(StorageStage storage, ResourceMonitor resourceMonitor) {

  private static final long LITTLE = 1 << 30;

  List<Condition> all() {
    return List.of(
        critical(
            "store_failed",
            storage.path().toString(),
            this::hasFailed,
            () -> "the store rejects changes: see the node's log for the cause"),
        critical(
            "disk_full",
            storage.path().toString(),
            () -> storage.isDiskFull() && !hasFailed(),
            () -> "the disk is full: changes are refused until space is freed"),
        new Condition("disk_nearly_full", Severity.WARNING, this::nearlyFull)
            .causedBy(AlarmCause.LOW_SPACE),
        critical(
                "changes_unwritten",
                storage.path().toString(),
                () -> storage.store().unwritten() > 0,
                () ->
                    "changes from other nodes are applied, but not saved to disk (unsaved changes: "
                        + storage.store().unwritten()
                        + "); check the disk")
            .causedBy(AlarmCause.OWN_DISK),
        critical(
            "memory_short",
            storage.nodeName(),
            () -> resourceMonitor.shortage() > 0,
            () ->
                "memory is low, and new sessions are refused: raise -Xmx in"
                    + " STARLING_JAVA_OPTS"));
  }

  private boolean hasFailed() {
    return storage.store().failure() != null;
  }

  private Map<String, String> nearlyFull() {
    File folder = storage.path().toFile();
    long left = folder.getUsableSpace();
    return isLittle(left, folder.getTotalSpace()) && !storage.isDiskFull()
        ? Map.of(
            storage.path().toString(),
            "the disk is nearly full: " + (left >> 20) + " MiB are left; free some space")
        : Map.of();
  }

  /** Returns whether the free space is below both 10% of the disk and 1 GiB. */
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
