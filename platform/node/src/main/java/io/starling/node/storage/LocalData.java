package io.starling.node.storage;

import io.starling.administration.backup.EventArchive;
import io.starling.kit.data.Damage;
import io.starling.kit.data.DataReport;
import io.starling.kit.data.Holding;
import io.starling.kit.data.StoredData;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * All {@link StoredData} of this node, by folder.
 *
 * <p>Threads: safe for all.
 */
public final class LocalData {

  private final Map<String, StoredData> all = new ConcurrentSkipListMap<>();
  private final AtomicLong reserveBytes = new AtomicLong();
  private volatile boolean isStarted;

  public void add(String folder, StoredData data) {
    all.put(folder, data);
  }

  /** See {@link io.starling.kit.DataFolders#requireFreeSpace}. */
  public void requireFreeSpace(long bytes) {
    reserveBytes.accumulateAndGet(bytes, Math::max);
  }

  /** Returns the free space below which a feature refuses data. */
  public long reserveBytes() {
    return reserveBytes.get();
  }

  /** Called when the features have started. This node's holdings are unknown before. */
  public void start() {
    isStarted = true;
  }

  /** Like {@link DataReport#hasPartialReplicas}, without asking other nodes. It blocks. */
  public boolean hasPartialReplicas() {
    try {
      return holdings().stream().anyMatch(it -> it.isSpread() || it.copies() == 1);
    } catch (IOException _) {
      return true;
    }
  }

  public List<Holding> holdings() throws IOException {
    List<Holding> holdings = new ArrayList<>();
    for (StoredData data : all.values()) {
      holdings.addAll(data.holdings());
    }
    return holdings;
  }

  public List<Damage> damage() {
    return all.values().stream().flatMap(data -> data.damage().stream()).toList();
  }

  public boolean isStarted() {
    return isStarted;
  }

  public boolean isRebuilding() {
    return all.values().stream().anyMatch(StoredData::isRebuilding);
  }

  /**
   * Hands over as much as possible, and returns why the rest has failed.
   *
   * @param progress gets the name of each folder when its turn starts
   */
  public List<String> handOver(Consumer<String> progress) {
    return attemptForAll(StoredData::handOver, progress);
  }

  /**
   * Like {@link #handOver}, but starts all folders at once. Otherwise, nodes that have waited for
   * the same peer in one folder would start the next together, and refuse each other every time.
   */
  public List<String> handOverConcurrently() {
    List<CompletableFuture<List<String>>> attempts =
        all.values().stream()
            .map(
                data ->
                    CompletableFuture.supplyAsync(
                        () -> attempt(StoredData::handOver, data), Thread::startVirtualThread))
            .toList();
    return attempts.stream().flatMap(it -> it.join().stream()).toList();
  }

  /** Like {@link #handOver}, for {@link StoredData#prepareHandOver}. */
  public List<String> prepareHandOver(Consumer<String> progress) {
    return attemptForAll(StoredData::prepareHandOver, progress);
  }

  private interface Step {
    void applyTo(StoredData data) throws IOException;
  }

  private List<String> attemptForAll(Step step, Consumer<String> progress) {
    List<String> problems = new ArrayList<>();
    all.forEach(
        (folder, data) -> {
          progress.accept(folder);
          problems.addAll(attempt(step, data));
        });
    return problems;
  }

  private static List<String> attempt(Step step, StoredData data) {
    try {
      step.applyTo(data);
      return List.of();
    } catch (IOException | RuntimeException failure) {
      return List.of(Objects.requireNonNullElse(failure.getMessage(), FailureText.of(failure)));
    }
  }

  public void suspendHandOver() {
    all.values().forEach(StoredData::suspendHandOver);
  }

  public void cancelHandOver() {
    all.values().forEach(StoredData::cancelHandOver);
  }

  public Set<String> folders() {
    return all.keySet();
  }

  public Map<String, EventArchive> archives() {
    return all.values().stream()
        .flatMap(data -> data.archives().entrySet().stream())
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  public void repair() {
    all.values().forEach(StoredData::repair);
  }
}
