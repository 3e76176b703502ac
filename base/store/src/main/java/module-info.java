/**
 * A durable store of small entries: a segmented log with checkpoints on disk, and all live entries
 * in memory. It is independent of WAMP: keys are names, values are bytes. Journals hold data that
 * need not be in memory.
 *
 * <p>Start here: {@link io.starling.store.Store}, {@link io.starling.store.Transaction}, {@link
 * io.starling.store.log.Journal}.
 */
module io.starling.store {
  requires static transitive org.jspecify;
  requires transitive io.starling.settings;
  requires org.slf4j;

  exports io.starling.store;
  exports io.starling.store.disk;
  exports io.starling.store.log;
}
