package io.starling.store;

import static io.starling.store.FrameKinds.ENTRIES;
import static io.starling.store.FrameKinds.FACTS;
import static io.starling.store.FrameKinds.FIRST_PART;
import static io.starling.store.FrameKinds.LAST_PART;
import static io.starling.store.FrameKinds.MERGE;
import static io.starling.store.FrameKinds.NEXT_PART;
import static io.starling.store.FrameKinds.REPLACEMENT;
import static io.starling.store.FrameKinds.TRANSACTION;

import io.starling.store.log.Frame;
import io.starling.store.log.Replay;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Rebuilds the entries from the latest checkpoint and the log when a store opens. */
final class Loading implements Replay {

  private final StoreSettings settings;
  private final long now;
  private final BlockReader blocks;
  private Forgetting forgetting;
  private Index.Builder index = new Index.Builder();
  private Clock.Builder clock = new Clock.Builder(Clock.EMPTY);
  private Map<String, Integer> incarnations = new HashMap<>();
  private long hlc;
  private long logBytes;
  private @Nullable Authors authors;
  private @Nullable Draft draft;

  /** The writes of a transaction whose last part is not yet read, and its first record's number. */
  private List<Write> writes = new ArrayList<>();

  private long number;

  Loading(StoreSettings settings, long now) {
    this.settings = settings;
    this.now = now;
    this.blocks = new BlockReader(settings.codec(), settings.conflicts());
    this.forgetting = new Forgetting(settings);
  }

  @Override
  public void begin(UUID node, int generation) {
    authors = Authors.of(new Actor(node, generation), settings.shared(), node);
    index = new Index.Builder();
    clock = new Clock.Builder(Clock.EMPTY);
    incarnations = new HashMap<>();
    forgetting = new Forgetting(settings);
    hlc = 0;
  }

  @Override
  public void checkpoint(Frame frame) throws IOException {
    int items = blocks.begin(frame.payload());
    switch (frame.kind()) {
      case FACTS -> hlc = blocks.facts(clock, incarnations);
      case ENTRIES -> {
        for (int i = 0; i < items; i++) {
          Entry entry = blocks.entry();
          forgetting.note(entry);
          index.add(entry);
        }
      }
      default -> throw new IOException("a checkpoint has a frame of unknown kind " + frame.kind());
    }
    blocks.end();
  }

  @Override
  public void checkpointEnd() {
    View loaded = new View(0, index.build(), clock.build(), incarnations, hlc);
    draft = new Draft(settings, Objects.requireNonNull(authors), forgetting, loaded);
  }

  @Override
  public void record(Frame frame) throws IOException {
    if (frame.kind() == MERGE || frame.kind() == REPLACEMENT) {
      merge(frame);
      return;
    }
    switch (frame.kind()) {
      case TRANSACTION, FIRST_PART -> {
        writes = new ArrayList<>(); // Drops a transaction that a power cut left incomplete.
        number = frame.number();
      }
      case NEXT_PART, LAST_PART -> {}
      default ->
          throw new IOException("record " + frame.number() + " is of unknown kind " + frame.kind());
    }
    logBytes += frame.payload().remaining();
    for (int rest = blocks.begin(frame.payload()); rest > 0; rest--) {
      writes.add(blocks.write());
    }
    blocks.end();
    if (frame.kind() == TRANSACTION || frame.kind() == LAST_PART) {
      Objects.requireNonNull(draft).replay(writes, number, now);
      writes = new ArrayList<>();
    }
  }

  private void merge(Frame frame) throws IOException {
    writes = new ArrayList<>();
    logBytes += frame.payload().remaining();
    int items = blocks.begin(frame.payload());
    Clock complete = blocks.clock(new HashMap<>());
    Delta delta = blocks.delta(items - 1);
    blocks.end();
    Request.Merge merge = Request.Merge.replayed(delta, frame.kind() == REPLACEMENT, complete);
    Objects.requireNonNull(draft).merge(merge, frame.number(), now);
  }

  View view(long last) {
    return Objects.requireNonNull(draft).view(last);
  }

  Forgetting forgetting() {
    return forgetting;
  }

  /** Returns the size of the records after the checkpoint. */
  long logBytes() {
    return logBytes;
  }
}
