package io.starling.node.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.cluster.port.Generation;
import io.starling.cluster.port.OwnGeneration;
import io.starling.node.host.GenerationFile;
import io.starling.node.host.MemberFile;
import io.starling.node.host.NodeException;
import io.starling.settings.FileTrouble;
import io.starling.store.disk.SmallFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Knows whether a member's data directory started empty, and has not met another member or received
 * its replicas yet. Files record that, so that a restart does not end the wait.
 *
 * <p>Threads: safe for all.
 */
public final class NewDisk {

  /** The marker's content. Versions without a {@code JoinGate} leave the marker empty. */
  private static final String GATED = "gated\n";

  private final Path marker;
  private final Path aloneMarker;
  private final Path data;
  private volatile OwnGeneration generation;
  private volatile boolean isGated;
  private volatile boolean isNew;
  private volatile boolean hasMetMember;

  /** Inspects a data directory, before its store is opened. */
  NewDisk(Path data, boolean isClustered) {
    this.data = data;
    this.marker = data.resolve(GenerationFile.JOINING);
    this.aloneMarker = data.resolve(GenerationFile.NEVER_LINKED);
    try {
      if (!isClustered) {
        Files.deleteIfExists(marker);
      } else if (!Files.exists(data.resolve("store"))) {
        writeMarkers();
      }
      this.isGated = Files.exists(marker) && Files.size(marker) > 0;
      this.generation = openGeneration(data, Files.exists(marker));
    } catch (IOException failure) {
      throw unwritable(failure);
    }
    this.isNew = Files.exists(marker);
    this.hasMetMember = !Files.exists(aloneMarker);
  }

  private void writeMarkers() throws IOException {
    SmallFile.write(aloneMarker, new byte[0]);
    SmallFile.write(marker, GATED.getBytes(US_ASCII));
  }

  private static NodeException unwritable(IOException failure) {
    return new NodeException(
        "the data directory cannot be written: " + FileTrouble.withFile(failure), failure);
  }

  /**
   * Takes note that the store has no realms or users. The disk then counts as new unless it was
   * restored or has been in a cluster, because the package starts a node before it is configured.
   */
  void foundUnused() {
    if (isNew || generation.get().isRestored() || MemberFile.in(data).load().length > 0) {
      return;
    }
    try {
      new GenerationFile(data).save(new Generation(Generation.Kind.EMPTY, 0, 0));
      writeMarkers();
      generation = openGeneration(data, true);
    } catch (IOException failure) {
      throw unwritable(failure);
    }
    isGated = true;
    isNew = true;
    hasMetMember = false;
  }

  private static OwnGeneration openGeneration(Path data, boolean isNew) throws IOException {
    GenerationFile file = new GenerationFile(data);
    if (!Files.exists(data.resolve("store"))) {
      file.save(isNew ? new Generation(Generation.Kind.EMPTY, 0, 0) : Generation.ORIGINAL);
    }
    OwnGeneration generation = new OwnGeneration(file.load(), file::save);
    if (!isNew && generation.get().kind() == Generation.Kind.EMPTY) {
      generation.join(Generation.ORIGINAL); // It runs alone, or its data has no generation.
    }
    return generation;
  }

  public OwnGeneration generation() {
    return generation;
  }

  public boolean isNew() {
    return isNew;
  }

  /**
   * Returns whether the disk was new at the start, and no node has served from it without a gate.
   */
  public boolean isGated() {
    return isGated;
  }

  public boolean hasMetMember() {
    return hasMetMember;
  }

  public void markMet() {
    delete(aloneMarker);
    hasMetMember = true;
  }

  public void markFilled() {
    try {
      generation.settle();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    delete(marker);
    isNew = false;
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
