package io.starling.distribution.cli;

import io.starling.administration.backup.Backup;
import io.starling.administration.backup.CombinedArchive;
import io.starling.cli.AdminOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.ExitCode;
import io.starling.cli.Rows;
import io.starling.cli.Terminal;
import io.starling.events.EventFeature;
import io.starling.events.EventRestore;
import io.starling.kit.BackupLoad;
import io.starling.kit.FeatureProvider;
import io.starling.node.cli.ConfigurationOptions;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.StorageSettings;
import io.starling.security.sealing.JournalSealing;
import io.starling.security.sealing.SealingCodec;
import io.starling.settings.FileTrouble;
import io.starling.settings.SectionProvider;
import io.starling.store.Store;
import io.starling.store.View;
import io.starling.store.disk.OwnerOnly;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling backup}. */
@Command(name = "backup", description = "Creates and restores backups of realms.")
final class BackupCommand {
  private final Terminal terminal;

  BackupCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Command(name = "create", description = "Creates a backup in a running node's backup folder.")
  int create(
      @Mixin AdminOptions admin,
      @Option(
              names = "--realm",
              paramLabel = "URI",
              description = "Includes only this realm. Repeatable.")
          @Nullable List<String> realms,
      @Option(
              names = "--events",
              description =
                  "Includes the durable and retained events and the MQTT sessions of the whole"
                      + " cluster.")
          boolean events,
      @Parameters(
              paramLabel = "NAME",
              arity = "0..1",
              description = "The backup's file name. The default contains the current time.")
          @Nullable String name) {
    return admin.run(
        "backup.create",
        List.of(
            AdminOptions.given(
                "filename", name, "realms", realms, "events", events ? true : null)));
  }

  @Command(name = "list", description = "Lists the backups of a running node.")
  int list(@Mixin AdminOptions admin) {
    return admin.run("backup.list", List.of(), "filename", "timestamp", "bytes");
  }

  @Command(name = "status", description = "Verifies that a backup on a running node is complete.")
  int status(@Mixin AdminOptions admin, @Parameters(paramLabel = "NAME") String name) {
    try (AdminOptions.Session session = admin.session()) {
      Object status = session.call("backup.status", List.of(name), Map.of());
      admin.print(status);
      return status instanceof Map<?, ?> known && known.containsKey("missing")
          ? ExitCode.FAILED
          : ExitCode.DONE;
    }
  }

  @Command(
      name = "restore",
      description =
          "Restores realms on a running node in one step, and prints the changes. This"
              + " includes their users, groups, grants and sources.")
  int restore(
      @Mixin AdminOptions admin,
      @Option(
              names = "--realm",
              paramLabel = "URI",
              description = "Includes only this realm. Repeatable.")
          @Nullable List<String> realms,
      @Parameters(paramLabel = "NAME") String name) {
    Rows rows = admin.rows("realm", "action", "kind", "name");
    try (AdminOptions.Session session = admin.session()) {
      session.differences(
          "backup.restore",
          List.of(AdminOptions.given("filename", name, "realms", realms)),
          Map.of(),
          text -> text,
          rows::add);
    }
    rows.end();
    return ExitCode.DONE;
  }

  @Command(
      name = "load",
      description =
          "Loads a whole backup, with tickets, signing keys and any events, into the data directory"
              + " of a stopped or new node.")
  int load(
      @Mixin ConfigurationOptions configuration,
      @Option(
              names = "--realm",
              paramLabel = "URI",
              description = "Includes only this realm. Repeatable.")
          @Nullable List<String> realms,
      @Option(
              names = "--force",
              description = "Replaces realms that already exist in the data directory.")
          boolean force,
      @Option(
              names = "--without-events",
              description =
                  "Leaves the backup's events out, and keeps those in the data directory.")
          boolean withoutEvents,
      @Parameters(paramLabel = "FILE") Path file) {
    EffectiveConfiguration effective = configuration.load();
    StorageSettings settings = effective.configuration().store();
    SealingCodec codec = new SealingCodec(settings.keyRing());
    Path data = effective.configuration().node().dataDir();
    try {
      Backup backup = Backup.read(file, codec);
      Set<String> only = realms == null ? null : new TreeSet<>(realms);
      if (only != null && !backup.realmsWithEntries().containsAll(only)) {
        throw new CommandFailure(
            "starling: " + file + " contains only the realms " + backup.realmsWithEntries());
      }
      Files.createDirectories(data, OwnerOnly.folder());
      try (Store store =
          Store.open(
              data.resolve("store"), io.starling.store.StoreSettings.defaults().withCodec(codec))) {
        if (!force && store.view().entries().findAny().isPresent()) {
          throw new CommandFailure(
              "starling: " + data + " already contains realms; use --force to replace them");
        }
        Set<Uri> replaced =
            (only == null ? backup.realmsWithEntries() : only)
                .stream().map(Uri::of).collect(Collectors.toSet());
        if (backup.hasEvents() && !withoutEvents) {
          backup
              .gaps()
              .forEach(
                  gap -> terminal.complain("starling: warning: the backup is incomplete: " + gap));
          loadEvents(file, settings, data, replaced);
        }
        View before = store.view();
        long restored = backup.restoreTo(store, only);
        EventFeature.keepRetained(data, replaced);
        if (backup.hasEvents() && !withoutEvents) {
          Map<String, Integer> incarnations =
              replaced.stream()
                  .map(Uri::text)
                  .collect(Collectors.toMap(uri -> uri, store.view()::incarnation));
          loadFeatures(
              new BackupLoad(
                  data,
                  incarnations,
                  new JournalSealing(settings.keyRing()),
                  archives(file, settings)));
        } else {
          keepFeatures(data, replaced, before, store.view());
        }
        terminal.print(
            restored
                + " entries from the backup of "
                + backup.created()
                + " were loaded into "
                + data);
      }
    } catch (IOException e) {
      throw new CommandFailure("starling: " + FileTrouble.withFile(e));
    }
    return ExitCode.DONE;
  }

  private void loadEvents(Path file, StorageSettings settings, Path data, Set<Uri> realms)
      throws IOException {
    try (EventRestore events =
        new EventRestore(data, realms, new JournalSealing(settings.keyRing()))) {
      archives(file, settings).read(EventRestore.ARCHIVE, events::write);
      terminal.print(
          events.finish() + " durable events and the retained events were loaded into " + data);
    }
  }

  private void loadFeatures(BackupLoad backup) throws IOException {
    for (FeatureProvider<?> provider : SectionProvider.load(FeatureProvider.class)) {
      provider.restore(backup).forEach(terminal::print);
    }
  }

  private static void keepFeatures(Path data, Set<Uri> realms, View before, View after)
      throws IOException {
    for (FeatureProvider<?> provider : SectionProvider.load(FeatureProvider.class)) {
      for (Uri realm : realms) {
        provider.keep(
            data, realm, before.incarnation(realm.text()), after.incarnation(realm.text()));
      }
    }
  }

  private static BackupLoad.Reader archives(Path file, StorageSettings settings) {
    return (name, sink) ->
        Backup.readEvents(
            file, new SealingCodec(settings.keyRing()), CombinedArchive.select(name, sink));
  }
}
