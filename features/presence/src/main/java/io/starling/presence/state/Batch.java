package io.starling.presence.state;

import java.util.List;

/**
 * The changes of a room that its watchers receive as one event.
 *
 * @param version greater than in any earlier batch or page of this node
 * @param previous the version of the room's previous batch; 0 if the room was empty
 */
public record Batch(
    RoomId room,
    long version,
    long previous,
    List<User> joined,
    List<User> updated,
    List<String> left) {

  int changes() {
    return joined.size() + updated.size() + left.size();
  }
}
