package io.starling.kit.report;

/**
 * Why messages were dropped, refused, skipped or expired.
 *
 * @param label its one name in status tables, metrics and {@code why dropped}
 * @param isDurable whether the messages were acknowledged as durable, so the loss raises an alarm
 * @param text the cause in words
 * @param remedy what prevents further losses
 */
public record LossCause(String label, boolean isDurable, String text, String remedy) {

  /** See {@link Losses#onLostDisks}. */
  public static final LossCause DISK_LOST =
      durable(
          "disk_lost",
          "the disks of all replicas were replaced or removed before the messages were copied",
          "replace one node at a time, and wait for its /ready");

  /** See {@link Losses#inDamagedFiles}. */
  public static final LossCause DAMAGED =
      durable(
          "damaged",
          "a file was damaged, and no replica has its contents",
          "check the disk of the node whose log names the file, and send the data again or restore"
              + " a backup");

  /** Returns a cause that affects messages without a delivery guarantee. */
  public static LossCause live(String label, String text, String remedy) {
    return new LossCause(label, false, text, remedy);
  }

  /** Returns a cause that affects acknowledged, durable messages. */
  public static LossCause durable(String label, String text, String remedy) {
    return new LossCause(label, true, text, remedy);
  }
}
