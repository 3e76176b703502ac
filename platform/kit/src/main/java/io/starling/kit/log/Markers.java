package io.starling.kit.log;

import io.starling.store.disk.Disk;
import java.io.IOException;

/** Empty files whose names record a fact about the log in their folder. */
final class Markers {

  private Markers() {}

  /**
   * Creates a marker, and returns when it is synced. A marker that exists is synced too, because an
   * earlier attempt may have failed between the two steps.
   */
  static void add(Disk disk, String name) throws IOException {
    if (!disk.list().contains(name)) {
      disk.create(name).close();
    }
    disk.syncDirectory();
  }
}
