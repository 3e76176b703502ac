package io.starling.mqtt.persistent.state;

/**
 * How far a queue is done: the last delivered message of each origin.
 *
 * @param floor the position of most origins. It has an entry for each start of each node, so all
 *     queues of a snapshot's page share one instance
 * @param exceptions the origins at which this queue is ahead of the floor or behind it
 */
record DonePosition(VersionVector floor, VersionVector exceptions) {

  static final DonePosition NONE = new DonePosition(VersionVector.EMPTY, VersionVector.EMPTY);

  long get(long origin) {
    return exceptions.has(origin) ? exceptions.get(origin) : floor.get(origin);
  }
}
