package io.starling.kit.assignment;

/**
 * Decides whether a node's disk has room for the work of an owner. A disk that has fallen below its
 * reserve needs a quarter more to count again, so that no work moves back and forth.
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
