package io.starling.mqtt.persistent.state;

import java.util.ArrayList;
import java.util.List;

/**
 * Changes that are stored and replicated atomically.
 *
 * @param floor supplies the origins that the batch's {@link Change.Advance} changes omit
 * @param reached what a table has seen in full once it has applied the batch
 */
public record Batch(List<Change> changes, VersionVector floor, VersionVector reached) {

  /** Returns the messages whose contents are part of the batch, in order. */
  public List<StoredMessage> messages() {
    List<StoredMessage> messages = new ArrayList<>();
    for (Change change : changes) {
      if (change instanceof Change.Enqueue enqueue && enqueue.hasContent()) {
        messages.add(enqueue.message());
      }
    }
    return messages;
  }

  /** Returns whether the batch adds a message without its content. */
  public boolean omitsContents() {
    return changes.stream().anyMatch(it -> it instanceof Change.Enqueue add && !add.hasContent());
  }
}
