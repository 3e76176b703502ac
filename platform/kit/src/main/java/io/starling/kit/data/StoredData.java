package io.starling.kit.data;

import io.starling.administration.backup.EventArchive;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The data in one folder of a node. A feature gets a folder only by implementing this interface;
 * see {@link io.starling.kit.DataFolders#keep}. No method has a default, because a forgotten one
 * loses data when a machine is replaced.
 *
 * <p>Threads: safe for all. The node calls the methods after the features have started, and never
 * on an event loop.
 */
public interface StoredData {

  /**
   * Lists what this node holds now. The node combines all nodes' lists into a {@link DataReport}.
   * It may wait for the disk, for about a second.
   *
   * @throws IOException if that is not known, which the report never counts as safe
   */
  List<Holding> holdings() throws IOException;

  /**
   * Lists what this node has lost with damaged files, including what it has listed before. The node
   * reports each loss once. It is called often, and must not block.
   */
  List<Damage> damage();

  /** Returns whether this node is still fetching data that it should hold. It must not block. */
  boolean isRebuilding();

  /**
   * Starts to rebuild missing replicas on the reachable nodes, without waiting for missing members.
   * It only adds replicas, and must not block. The node calls it repeatedly while any are missing.
   */
  void repair();

  /**
   * Does the part of a {@link #handOver} during which the node still accepts everything, and waits
   * for that. It needs no cancellation. The node calls it before it sends its clients away, and
   * before it repeats a hand-over.
   *
   * @throws IOException if the hand-over would fail
   */
  void prepareHandOver() throws IOException;

  /**
   * Moves the data off this node, which is about to leave its cluster, and waits for that.
   *
   * @throws IOException if some data would be lost
   */
  void handOver() throws IOException;

  /**
   * Stops refusing other nodes' hand-overs after a {@link #handOver}, which the node will repeat.
   * The node is still stopping, so it must not resume any work. It must not block.
   */
  void suspendHandOver();

  /** Accepts data again after any {@link #handOver}, because the node stays. It must not block. */
  void cancelHandOver();

  /** Returns the sources of this data for backups, by name. */
  Map<String, EventArchive> archives();
}
