package io.starling.node.cluster;

import io.starling.cluster.ClusterNode;
import io.starling.kit.assignment.DiskRoom;
import io.starling.node.storage.StorageStage;

/**
 * Tells the cluster when this node's disk loses or regains its room for jobs.
 *
 * <p>Threads: one at a time.
 */
final class DiskAnnouncer {

  private final StorageStage storage;
  private final ClusterNode cluster;
  private final DiskRoom room = new DiskRoom();
  private boolean announced = true;

  DiskAnnouncer(StorageStage storage, ClusterNode cluster) {
    this.storage = storage;
    this.cluster = cluster;
  }

  void check() {
    long free = storage.path().toFile().getUsableSpace();
    boolean hasRoom = room.update(free, storage.data().reserveBytes()) && storage.hasRoom();
    if (hasRoom != announced) {
      cluster.setHasRoom(hasRoom);
      announced = hasRoom;
    }
  }
}
