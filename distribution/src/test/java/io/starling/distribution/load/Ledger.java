package io.starling.distribution.load;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records what publishers were promised and what readers got. It knows nothing of how the product
 * works. Events are numbered in the order in which they were sent.
 */
final class Ledger {

  /** The events that one follower, consumer or bridge is owed. */
  final class Account {
    private final String name;
    private final String topicPrefix;
    private final BitSet received = new BitSet();
    private int first = Integer.MAX_VALUE;

    private Account(String name, String topicPrefix) {
      this.name = name;
      this.topicPrefix = topicPrefix;
    }

    /** The reader is owed the events that are sent from now on, and no earlier ones. */
    void open() {
      first = topics.size();
    }

    /** The reader is owed nothing. */
    void close() {
      first = Integer.MAX_VALUE;
    }

    boolean isOpen() {
      return first != Integer.MAX_VALUE;
    }

    void received(int event) {
      received.set(event);
    }

    /** Returns the acknowledged events that the reader is owed and has not received. */
    BitSet missing() {
      BitSet missing = new BitSet();
      acknowledged.stream()
          .filter(event -> event >= first && topics.get(event).startsWith(topicPrefix))
          .forEach(missing::set);
      missing.andNot(released);
      missing.andNot(received);
      return missing;
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private final List<String> topics = new ArrayList<>();
  private final BitSet acknowledged = new BitSet();

  /** Events that an administrator has destroyed, or that were sent while no history existed. */
  private final BitSet released = new BitSet();

  private final BitSet deletedFromHistory = new BitSet();
  private final BitSet deletedWithRealm = new BitSet();
  private final Map<Integer, Long> publications = new HashMap<>();

  /** Returns a closed account for the topics that start with a prefix. */
  Account newAccount(String name, String topicPrefix) {
    return new Account(name, topicPrefix);
  }

  /** Returns the number of a new event. */
  int send(String topic) {
    topics.add(topic);
    return topics.size() - 1;
  }

  /** Returns how many events have been sent. */
  int sent() {
    return topics.size();
  }

  void acknowledge(int event, long publication) {
    acknowledged.set(event);
    publications.put(event, publication);
  }

  int acknowledged() {
    return acknowledged.cardinality();
  }

  /** No reader is owed the events that have been sent so far. */
  void releaseAll() {
    released.set(0, sent());
  }

  /** Of the events that have been sent so far, readers are owed only the given ones. */
  void releaseAllBut(BitSet kept) {
    BitSet others = new BitSet();
    others.set(0, sent());
    others.andNot(kept);
    released.or(others);
  }

  BitSet acknowledgedSoFar() {
    return (BitSet) acknowledged.clone();
  }

  /** The events acknowledged so far are about to be deleted from the history. */
  void deleteHistory() {
    deletedFromHistory.or(acknowledged);
  }

  /** The events acknowledged so far are about to be deleted everywhere. */
  void deleteRealm() {
    deleteHistory();
    deletedWithRealm.or(acknowledged);
  }

  /** The latest acknowledged event is about to be erased. Returns its publication id, or 0. */
  long eraseLatest() {
    int event = acknowledged.length() - 1;
    if (event >= 0) {
      erase(event);
    }
    return publications.getOrDefault(event, 0L);
  }

  /** Those of some events that were published to a topic have been erased. */
  void erase(String topic, BitSet events) {
    events.stream().filter(event -> topics.get(event).equals(topic)).forEach(this::erase);
  }

  private void erase(int event) {
    released.set(event);
    deletedFromHistory.set(event);
    deletedWithRealm.set(event);
  }

  BitSet deletedFromHistory() {
    return deletedFromHistory;
  }

  BitSet deletedWithRealm() {
    return deletedWithRealm;
  }
}
