package io.starling.mqtt.persistent.state;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The messages of one origin in one queue, in ascending order. It is never left empty. */
final class Lane {

  private final long origin;
  private @Nullable StoredMessage[] messages = new StoredMessage[2];
  private int head;
  private int end;

  Lane(long origin) {
    this.origin = origin;
  }

  long origin() {
    return origin;
  }

  int size() {
    return end - head;
  }

  StoredMessage get(int index) {
    return Objects.requireNonNull(messages[head + index]);
  }

  /** Returns the index of the first message after a sequence number, or the size. */
  int indexAfter(long sequence) {
    if (size() == 0 || get(size() - 1).sequence() <= sequence) {
      return size();
    }
    int low = 0;
    int high = size() - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (get(middle).sequence() > sequence) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** Returns false if the lane has the message. Only a repair adds a message before the end. */
  boolean add(StoredMessage message) {
    int index = indexAfter(message.sequence());
    if (index > 0 && get(index - 1).sequence() == message.sequence()) {
      return false;
    }
    if (end == messages.length) {
      resize();
    }
    System.arraycopy(messages, head + index, messages, head + index + 1, size() - index);
    messages[head + index] = message;
    end++;
    return true;
  }

  StoredMessage removeFirst() {
    StoredMessage first = get(0);
    messages[head++] = null;
    if (size() > 0 && size() < messages.length / 4) {
      resize();
    }
    return first;
  }

  private void resize() {
    int size = size();
    messages = Arrays.copyOfRange(messages, head, head + size + size / 2 + 2);
    head = 0;
    end = size;
  }
}
