package io.starling.distribution.backup;

import io.starling.administration.backup.Backup;
import io.starling.administration.backup.CombinedArchive;
import io.starling.administration.backup.EventArchive;
import io.starling.events.EventFeature;
import io.starling.events.EventRestore;
import io.starling.kit.BackupLoad;
import io.starling.kit.FeatureProvider;
import io.starling.node.config.Configuration;
import io.starling.node.host.DataDirectory;
import io.starling.node.host.DepartureFile;
import io.starling.node.host.Drill;
import io.starling.node.host.GenerationFile;
import io.starling.node.host.UnfinishedLoad;
import io.starling.security.sealing.JournalSealing;
import io.starling.security.sealing.SealingCodec;
import io.starling.settings.SectionProvider;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.View;
import io.starling.store.disk.FileFolder;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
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
    WITHOUT_EVENTS;

    String option() {
      return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** The folders that a data directory can have although it holds no data of realms. */
  private static final Set<String> WITHOUT_DATA = Set.of("audit", "backups", "lost+found");

  /** A verified backup, and what to load of it. */
  private record Request(Backup backup, @Nullable Set<String> only, Set<Choice> choices) {

    Set<String> realmNames() {
      return new TreeSet<>(only == null ? backup.realmsWithEntries() : only);
    }

    Set<Uri> realms() {
      return realmNames().stream().map(Uri::of).collect(Collectors.toSet());
    }

    boolean withEvents() {
      return backup.hasEvents() && !choices.contains(Choice.WITHOUT_EVENTS);
    }

    boolean isDrill() {
      return choices.contains(Choice.DRILL);
    }

    String content() {
      return List.of(backup.created(), realmNames(), withEvents(), isDrill()).toString();
    }

    String command(Path file) {
      StringBuilder line = new StringBuilder("starling backup load " + file.toAbsolutePath());
      choices.stream().sorted().forEach(choice -> line.append(' ').append(choice.option()));
      if (only != null) {
        only.forEach(realm -> line.append(" --realm ").append(realm));
      }
      return line.toString();
    }

    Map<String, Integer> incarnationsIn(View view) {
      return realmNames().stream().collect(Collectors.toMap(uri -> uri, view::incarnation));
    }
  }

  private static final String STORE = "store";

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
   * Verifies the whole file, and then loads it. The same call finishes an interrupted load.
   *
   * @param only the realms to load; null for everything
   */
  public void load(@Nullable Set<String> only, Set<Choice> choices) throws IOException {
    Backup backup = Backup.read(file, codec);
    if (only != null && !backup.realmsWithEntries().containsAll(only)) {
      throw new IOException(file + " contains only the realms " + backup.realmsWithEntries());
    }
    Request request = new Request(backup, only, choices);
    try (DataDirectory _ = DataDirectory.open(data)) {
      long entries = write(request, begin(request));
      UnfinishedLoad.finish(data);
      output.accept(
          entries
              + " entries from the backup of "
              + backup.created()
              + " were loaded into "
              + data);
    }
    output.accept(
        request.isDrill()
            ? "This is a drill. A node with this data directory contacts no other node or system."
            : "This starts a new generation of the cluster. Other nodes can join it only with empty"
                + " data directories.");
  }

  /** Makes every check that can refuse the load, and only then marks the directory. */
  private UnfinishedLoad begin(Request request) throws IOException {
    UnfinishedLoad interrupted = UnfinishedLoad.in(data);
    if (interrupted != null) {
      if (!interrupted.content().equals(request.content())) {
        throw new IOException(interrupted.advice(data));
      }
      return interrupted;
    }
    boolean isEmpty = isEmpty();
    checkDrill(request.isDrill(), isEmpty);
    Map<String, Integer> incarnations = isEmpty ? Map.of() : checkReplacement(request);
    UnfinishedLoad load =
        new UnfinishedLoad(request.command(file), request.content(), isEmpty, incarnations);
    load.begin(data);
    return load;
  }

  /** Refuses to overwrite data by accident, and returns the realms' present incarnations. */
  private Map<String, Integer> checkReplacement(Request request) throws IOException {
    try (Store store = openStore()) {
      View view = store.view();
      if (!request.choices.contains(Choice.FORCE) && view.entries().findAny().isPresent()) {
        throw new IOException(data + " already contains realms; use --force to replace them");
      }
      if (request.withEvents()) {
        EventRestore.requireAbsent(data, request.realms());
      }
      return request.incarnationsIn(view);
    }
  }

  /** Returns the number of loaded entries. Each step must be safe to repeat. */
  private long write(Request request, UnfinishedLoad load) throws IOException {
    Backup backup = request.backup;
    if (request.isDrill()) {
      Drill.mark(data);
    }
    if (load.wasEmpty()) {
      FileFolder.deleteOrThrow(data.resolve(STORE));
    }
    new GenerationFile(data).startRestored(backup.created());
    DepartureFile.discard(data); // The next start would set the loaded data aside.
    try (Store store = openStore()) {
      long entries =
          load.wasEmpty()
              ? backup.copyTo(store, request.only)
              : backup.restoreTo(store, request.only);
      Map<String, Integer> incarnations = request.incarnationsIn(store.view());
      if (request.withEvents()) {
        loadEvents(request);
        loadFeatures(
            new BackupLoad(
                data,
                load.wasEmpty(),
                incarnations,
                journalKeys,
                (name, sink) -> readArchive(backup, name, sink)));
      } else {
        keepFeatures(load.incarnations(), store.view());
      }
      EventFeature.keepRetained(data, request.realms());
      return entries;
    }
  }

  private Store openStore() throws IOException {
    return Store.open(data.resolve(STORE), StoreSettings.defaults().withCodec(codec));
  }

  /** Real data never becomes a drill, and what a drill has changed never becomes real. */
  private void checkDrill(boolean isDrill, boolean isEmpty) throws IOException {
    if (isDrill == Drill.isIn(data)) {
      return;
    }
    if (!isDrill) {
      throw new IOException(data + " contains a drill; for a real restore, use an empty directory");
    }
    if (!isEmpty) {
      throw new IOException(data + " is not empty; a drill needs a data directory of its own");
    }
  }

  private boolean isEmpty() throws IOException {
    try (Stream<Path> files = Files.list(data)) {
      return files
          .filter(Files::isDirectory)
          .allMatch(it -> WITHOUT_DATA.contains(String.valueOf(it.getFileName())));
    }
  }

  private void loadEvents(Request request) throws IOException {
    request
        .backup
        .gaps()
        .forEach(gap -> warnings.accept("starling: warning: the backup is incomplete: " + gap));
    try (EventRestore events = new EventRestore(data, request.realms(), journalKeys)) {
      readArchive(request.backup, EventRestore.ARCHIVE, events::write);
      output.accept(
          events.events() + " durable events and the retained events were loaded into " + data);
    }
  }

  private void loadFeatures(BackupLoad backup) throws IOException {
    for (FeatureProvider<?> provider : SectionProvider.load(FeatureProvider.class)) {
      provider.restore(backup).forEach(output);
    }
  }

  /** An interrupted attempt can have left the data at any incarnation since the first one. */
  private void keepFeatures(Map<String, Integer> before, View after) throws IOException {
    for (FeatureProvider<?> provider : SectionProvider.load(FeatureProvider.class)) {
      for (Map.Entry<String, Integer> realm : before.entrySet()) {
        int present = after.incarnation(realm.getKey());
        for (int earlier = realm.getValue(); earlier < present; earlier++) {
          provider.keep(data, Uri.of(realm.getKey()), earlier, present);
        }
      }
    }
  }

  /** Reading an archive takes a pass over the whole file, so an absent one is skipped. */
  private void readArchive(Backup backup, String name, EventArchive.Sink sink) throws IOException {
    if (backup.archives().contains(name)) {
      Backup.readEvents(file, codec, CombinedArchive.select(name, sink));
    }
  }
}
