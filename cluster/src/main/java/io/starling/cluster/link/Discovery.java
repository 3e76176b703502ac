package io.starling.cluster.link;

import io.starling.wamp.retry.Backoff;
import io.starling.wamp.text.FailureText;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discovers other nodes continuously. It periodically resolves the configured names and those that
 * other nodes report, and dials the addresses when the {@link AddressBook} says so.
 *
 * <p>Threads: confined to the cluster's event loop. Times are nanoseconds of an arbitrary origin.
 */
final class Discovery {

  private static final Logger LOG = LoggerFactory.getLogger(Discovery.class);

  private static final Duration LOOK_UP_EVERY = Duration.ofSeconds(30);

  /** An unknown name may resolve soon, if all nodes are starting together. */
  private static final Duration LOOK_UP_AGAIN = Duration.ofSeconds(1);

  /** How long the short retry interval applies. */
  private static final long EAGER = Duration.ofMinutes(1).toNanos();

  private static final class Entry {

    private final @Nullable UUID node;
    private boolean asked;
    private boolean answered;
    private boolean known;
    private long next;
    private long eagerUntil;
    private final Backoff.Retries pauses;

    Entry(@Nullable UUID node, long now, RandomGenerator random) {
      this.node = node;
      this.next = now;
      this.eagerUntil = now + EAGER;
      this.pauses = Backoff.doubling(LOOK_UP_AGAIN, LOOK_UP_EVERY).start(random);
    }

    private void answered(boolean isKnown, long now) {
      asked = false;
      answered = true;
      known = isKnown;
      if (isKnown) {
        next = now + LOOK_UP_EVERY.toNanos();
        eagerUntil = next + EAGER;
      } else {
        boolean isEager = now - eagerUntil < 0;
        next = now + (isEager ? LOOK_UP_AGAIN : pauses.next()).toNanos();
      }
    }
  }

  private final AddressBook book;
  private final Function<String, CompletableFuture<List<InetSocketAddress>>> names;
  private final Executor executor;
  private final Consumer<InetSocketAddress> dial;
  private final RandomGenerator random;
  private final Map<String, Entry> entries = new LinkedHashMap<>();

  /**
   * Starts without names.
   *
   * @param names resolves a name
   * @param executor the cluster's event loop
   * @param dial dials an address, and reports the outcome to the book
   */
  Discovery(
      AddressBook book,
      Function<String, CompletableFuture<List<InetSocketAddress>>> names,
      Executor executor,
      Consumer<InetSocketAddress> dial,
      RandomGenerator random) {
    this.book = book;
    this.names = names;
    this.executor = executor;
    this.dial = dial;
    this.random = random;
  }

  /**
   * Adds a name to resolve and dial.
   *
   * @param node the node expected there; null if unknown
   */
  void add(String name, @Nullable UUID node, long now) {
    entries.putIfAbsent(name, new Entry(node, now, random));
  }

  /** Stops looking for a node, unless the configuration names it. */
  void forget(UUID node, long now) {
    entries
        .entrySet()
        .removeIf(
            entry -> {
              boolean gone = node.equals(entry.getValue().node);
              if (gone) {
                book.forget(entry.getKey(), now);
              }
              return gone;
            });
  }

  /** Looks the unknown names up at the next tick, because a new node may have one of them. */
  void retryUnknown(long now) {
    entries.values().stream().filter(entry -> !entry.known).forEach(entry -> entry.next = now);
  }

  /** Resolves the names and dials the addresses that are due. */
  void tick(long now) {
    entries.forEach(
        (name, entry) -> {
          if (!entry.asked && entry.next - now <= 0) {
            lookUp(name, entry);
          }
        });
    dial(now);
  }

  private void dial(long now) {
    for (InetSocketAddress address : book.due(now)) {
      try {
        dial.accept(address);
      } catch (RuntimeException notOpened) { // Such as too many open files.
        LOG.atWarn()
            .addKeyValue("address", address)
            .addKeyValue("error", FailureText.of(notOpened))
            .log("cannot connect to another node; retrying");
        book.failed(address, now);
      }
    }
  }

  private void lookUp(String name, Entry entry) {
    entry.asked = true;
    CompletableFuture<?> _ =
        names
            .apply(name)
            .whenCompleteAsync(
                (addresses, failure) -> {
                  long now = System.nanoTime();
                  entry.answered(failure == null, now);
                  if (failure == null && entries.get(name) == entry) {
                    book.found(name, addresses, entry.node, now);
                    dial(now);
                  }
                },
                executor);
  }

  /** Returns whether all names were looked up, and all their addresses tried. */
  boolean isSettled() {
    return entries.values().stream().allMatch(entry -> entry.answered) && book.isSettled();
  }

  /** Returns whether the last look-up of a name has found addresses. */
  boolean isKnown(String name) {
    Entry entry = entries.get(name);
    return entry != null && entry.known;
  }

  /** Returns whether there may be other nodes at all. */
  boolean hasOthers() {
    return book.hasOthers() || entries.values().stream().anyMatch(entry -> !entry.known);
  }

  /** Returns the configured names whose addresses have never answered. */
  List<String> leadNowhere() {
    List<String> nowhere = new ArrayList<>();
    entries.forEach(
        (name, entry) -> {
          if (entry.node == null && entry.known && book.leadsNowhere(name)) {
            nowhere.add(name);
          }
        });
    return nowhere;
  }

  /** Returns the names whose last look-up has failed. */
  List<String> unknown() {
    List<String> unknown = new ArrayList<>();
    entries.forEach(
        (name, entry) -> {
          if (entry.answered && !entry.known) {
            unknown.add(name);
          }
        });
    return unknown;
  }
}
