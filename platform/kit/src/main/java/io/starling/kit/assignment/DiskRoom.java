package io.starling.kit.assignment;

/**
 * Decides whether a node has enough disk space to own jobs. A disk that has fallen below its
 * reserve needs 125% of it to qualify again, so that jobs do not move back and forth.
 *
 * <p>Threads: one at a time.
 */
public final class DiskRoom {

  private boolean hasRoom = true;

  /** Creates the state of a disk that has room. */
  public DiskRoom() {}

  /** Takes a measurement, and returns whether the disk has room. */
  public boolean update(long freeBytes, long reserveBytes) {
    hasRoom = freeBytes >= reserveBytes + (hasRoom ? 0 : reserveBytes / 4);
    return hasRoom;
  }
}
