package io.starling.distribution.backup;

import io.starling.administration.backup.Backup;
import io.starling.administration.backup.CombinedArchive;
import io.starling.administration.backup.EventArchive;
import io.starling.events.EventFeature;
import io.starling.events.EventRestore;
import io.starling.kit.BackupLoad;
import io.starling.kit.FeatureProvider;
import io.starling.node.config.Configuration;
import io.starling.node.host.Drill;
import io.starling.node.host.GenerationFile;
import io.starling.security.sealing.JournalSealing;
import io.starling.security.sealing.SealingCodec;
import io.starling.settings.SectionProvider;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.View;
import io.starling.store.disk.OwnerOnly;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Loads a backup file into the data directory of a stopped or new node. */
public final class BackupLoader {

  /** The flags of {@code starling backup load}. */
  public enum Choice {
    DRILL,
    FORCE,
    WITHOUT_EVENTS
  }

  /** The folders that a data directory can have although it holds no data of realms. */
  private static final Set<String> WITHOUT_DATA = Set.of("audit", "backups", "lost+found");

  private final Path file;
  private final Path data;
  private final SealingCodec codec;
  private final JournalSealing journalKeys;
  private final Consumer<String> output;
  private final Consumer<String> warnings;

  /** Prepares to load a file, with the data directory and encryption keys of a configuration. */
  public BackupLoader(
      Path file, Configuration node, Consumer<String> output, Consumer<String> warnings) {
    this.file = file;
    this.data = node.node().dataDir();
    this.codec = new SealingCodec(node.store().keyRing());
    this.journalKeys = new JournalSealing(node.store().keyRing());
    this.output = output;
    this.warnings = warnings;
  }

  /**
   * Verifies the whole file, and then loads it.
   *
   * @param only the realms to load; null for everything
   */
  public void load(@Nullable Set<String> only, Set<Choice> choices) throws IOException {
    Backup backup = Backup.read(file, codec);
    if (only != null && !backup.realmsWithEntries().containsAll(only)) {
      throw new IOException(file + " contains only the realms " + backup.realmsWithEntries());
    }
    Set<Uri> realms =
        (only == null ? backup.realmsWithEntries() : only)
            .stream().map(Uri::of).collect(Collectors.toSet());
    boolean withEvents = backup.hasEvents() && !choices.contains(Choice.WITHOUT_EVENTS);
    Files.createDirectories(data, OwnerOnly.folder());
    boolean isEmpty = isEmpty();
    markDrill(choices.contains(Choice.DRILL), isEmpty);
    try (Store store =
        Store.open(data.resolve("store"), StoreSettings.defaults().withCodec(codec))) {
      View before = store.view();
      if (!choices.contains(Choice.FORCE) && before.entries().findAny().isPresent()) {
        throw new IOException(data + " already contains realms; use --force to replace them");
      }
      // The events can be refused too, and a refused load must leave the generation as it is.
      try (EventRestore events = withEvents ? new EventRestore(data, realms, journalKeys) : null) {
        new GenerationFile(data).startRestored(backup.created());
        if (events != null) {
          loadEvents(backup, events);
        }
      }
      long restored = isEmpty ? backup.copyTo(store, only) : backup.restoreTo(store, only);
      EventFeature.keepRetained(data, realms);
      if (withEvents) {
        loadFeatures(realms, store.view());
      } else {
        keepFeatures(realms, before, store.view());
      }
      output.accept(
          restored
              + " entries from the backup of "
              + backup.created()
              + " were loaded into "
              + data);
    }
    output.accept(
        choices.contains(Choice.DRILL)
            ? "This is a drill. A node with this data directory contacts no other node or system."
            : "This starts a new generation of the cluster. Other nodes can join it only with empty"
                + " data directories.");
  }

  /** Real data never becomes a drill, and what a drill has changed never becomes real. */
  private void markDrill(boolean isDrill, boolean isEmpty) throws IOException {
    if (isDrill == Drill.isIn(data)) {
      return;
    }
    if (!isDrill) {
      throw new IOException(data + " contains a drill; for a real restore, use an empty directory");
    }
    if (!isEmpty) {
      throw new IOException(data + " is not empty; a drill needs a data directory of its own");
    }
    Drill.mark(data);
  }

  private boolean isEmpty() throws IOException {
    try (Stream<Path> files = Files.list(data)) {
      return files
          .filter(Files::isDirectory)
          .allMatch(it -> WITHOUT_DATA.contains(String.valueOf(it.getFileName())));
    }
  }

  private void loadEvents(Backup backup, EventRestore events) throws IOException {
    backup
        .gaps()
        .forEach(gap -> warnings.accept("starling: warning: the backup is incomplete: " + gap));
    readArchive(EventRestore.ARCHIVE, events::write);
    output.accept(
        events.finish() + " durable events and the retained events were loaded into " + data);
  }

  private void loadFeatures(Set<Uri> realms, View view) throws IOException {
    Map<String, Integer> incarnations =
        realms.stream().map(Uri::text).collect(Collectors.toMap(uri -> uri, view::incarnation));
    BackupLoad backup = new BackupLoad(data, incarnations, journalKeys, this::readArchive);
    for (FeatureProvider<?> provider : SectionProvider.load(FeatureProvider.class)) {
      provider.restore(backup).forEach(output);
    }
  }

  private void keepFeatures(Set<Uri> realms, View before, View after) throws IOException {
    for (FeatureProvider<?> provider : SectionProvider.load(FeatureProvider.class)) {
      for (Uri realm : realms) {
        provider.keep(
            data, realm, before.incarnation(realm.text()), after.incarnation(realm.text()));
      }
    }
  }

  private void readArchive(String name, EventArchive.Sink sink) throws IOException {
    Backup.readEvents(file, codec, CombinedArchive.select(name, sink));
  }
}
