package io.starling.kit.report;

/**
 * Why messages were dropped, refused, skipped or expired.
 *
 * @param label its one name in status tables, metrics and {@code why dropped}
 * @param kind how the messages are reported
 * @param text the cause in words
 * @param remedy what prevents further losses
 */
public record LossCause(String label, Kind kind, String text, String remedy) {

  /** What a cause means for the messages. */
  public enum Kind {
    /** They had no delivery guarantee. */
    LIVE,
    /** They were acknowledged as durable, so their loss raises an alarm. */
    DURABLE,
    /** A job has passed over them on purpose. They do not count as lost. */
    SKIP
  }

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
    return new LossCause(label, Kind.LIVE, text, remedy);
  }

  /** Returns a cause that affects acknowledged, durable messages. */
  public static LossCause durable(String label, String text, String remedy) {
    return new LossCause(label, Kind.DURABLE, text, remedy);
  }

  /** Returns a cause for which a job passes over messages on purpose. */
  public static LossCause skip(String label, String text, String remedy) {
    return new LossCause(label, Kind.SKIP, text, remedy);
  }

  /** Returns the skip of events whose receiver lists exclude a job. */
  public static LossCause receiverLists(String remedy) {
    return skip(
        "receiver_lists",
        "skipped, because the publisher's receiver lists exclude this receiver",
        remedy);
  }

  public boolean isDurable() {
    return kind == Kind.DURABLE;
  }

  public boolean isSkip() {
    return kind == Kind.SKIP;
  }
}
