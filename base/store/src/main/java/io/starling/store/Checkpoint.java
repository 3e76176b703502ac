package io.starling.store;

import static io.starling.store.FrameKinds.ENTRIES;
import static io.starling.store.FrameKinds.FACTS;

import io.starling.store.log.CheckpointFile;
import java.io.IOException;
import java.util.Iterator;

/** A snapshot of all entries that is being written, block by block. */
final class Checkpoint {

  private static final int BLOCK = 1 << 16;

  private final CheckpointFile file;
  private final Iterator<Entry> entries;
  private final BlockWriter image;

  Checkpoint(CheckpointFile file, View imaged, ValueCodec codec) throws IOException {
    this.file = file;
    this.image = new BlockWriter(codec);
    this.entries = imaged.index().iterator();
    image.facts(imaged.hlc(), imaged.clock(), imaged.incarnations());
    file.write(FACTS, image.take());
  }

  /**
   * Writes the next block. Any thread may call it, one at a time.
   *
   * @return false once the checkpoint is complete and synced
   */
  boolean step() throws IOException {
    while (entries.hasNext() && image.length() < BLOCK) {
      image.entry(entries.next());
    }
    if (image.items() > 0) {
      file.write(ENTRIES, image.take());
      return true;
    }
    file.finish();
    return false;
  }

  CheckpointFile file() {
    return file;
  }
}
