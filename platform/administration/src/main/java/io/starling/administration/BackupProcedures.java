package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofMaster;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.number;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.administration.backup.Backup;
import io.starling.administration.backup.Backups;
import io.starling.administration.backup.EventArchive;
import io.starling.security.directory.SecurityDirectory;
import io.starling.settings.FileTrouble;
import io.starling.store.Key;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.backup.*}. */
final class BackupProcedures {

  private static final Set<String> KEYS = Set.of("filename", "realms");
  private static final String EVENTS = "events";
  private static final String USER = "user";

  private static final String STATUS_SHAPE =
      """
      BackupStatus {
        status: string, missing?: string[], created: instant, entries: integer, events: boolean,
        realms: string[]
      }
      """;

  private final AdminContext context;
  private final Backups backups;
  private final RealmSections sections;
  private final LossGuard guard;
  private final Supplier<EventArchive> archive;

  BackupProcedures(
      AdminContext context,
      Backups backups,
      RealmSections sections,
      LossGuard guard,
      Supplier<EventArchive> archive) {
    this.archive = archive;
    this.sections = sections;
    this.guard = guard;
    this.context = context;
    this.backups = backups;
  }

  List<AdminProcedure> all() {
    return List.of(
        ofMaster("backup.create", this::create, object("backup").optional())
            .accepts("{filename?: string, realms?: string[], events?: boolean}")
            .returns("CreatedBackup {...Backup, *: integer | string}")
            .audited("backup.finished")
            .withOwnTimeLimit()
            .at("POST /backups", "filename")
            .at("POST /services/create_backup")
            .alsoInBondy("export.create"),
        ofMaster("backup.list", this::list)
            .returns("Backup {filename: string, timestamp: instant, bytes: integer}[]")
            .inPagesBy("filename")
            .at("GET /backups"),
        ofMaster("backup.status", this::status, text("filename"))
            .returns(STATUS_SHAPE)
            .withOwnTimeLimit()
            .at("GET /backups/{name}")
            .at("GET /services/backup_status")
            .alsoInBondy("export.status"),
        ofMaster("backup.restore", this::restore, object("backup"))
            .accepts("{filename: string, realms?: string[] | null, user?: string}")
            .returns("Difference[]")
            .keywords(number("limit"), flag("force"), flag("dry_run"))
            .tells("backup.restore_finished")
            .withOwnTimeLimit()
            .at("POST /services/restore_backup"));
  }

  private Object create(AdminCall call) {
    if (call.has(0) && call.dict(0).containsKey("path")) {
      throw AdminException.invalid(
          "the backup folder is a node setting (store.backups); specify only a filename");
    }
    Map<String, @Nullable Object> asked = call.has(0) ? asked(call, EVENTS) : Map.of();
    List<String> realms = realms(asked);
    for (String realm : realms) {
      if (context.directory().realm(Uri.of(realm)) == null) {
        throw new AdminException("no_such_realm", "there is no realm " + realm);
      }
    }
    if (!(Objects.requireNonNullElse(asked.get(EVENTS), true) instanceof Boolean hasEvents)) {
      throw AdminException.invalid("events: expected true or false");
    }
    call.record("backup", asked);
    try {
      Map<String, Object> made =
          hasEvents
              ? withEvents(call, filename(asked), realms)
              : withoutEvents(call, filename(asked), realms);
      call.about(String.valueOf(made.get("filename")));
      return made;
    } catch (FileAlreadyExistsException e) {
      throw new AdminException("already_exists", "a backup with this name already exists");
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private Map<String, Object> withoutEvents(
      AdminCall call, @Nullable String filename, List<String> realms) throws IOException {
    archive.get().storeGaps().forEach(gap -> call.warn("the backup may be out of date: " + gap));
    return view(backups.create(filename, realms));
  }

  private Map<String, Object> withEvents(
      AdminCall call, @Nullable String filename, List<String> realms) throws IOException {
    Backups.WithEvents made = backups.createWithEvents(filename, realms, archive.get());
    if (!made.events().gaps().isEmpty()) {
      throw new AdminException(
          "backup_failed",
          "the backup "
              + made.file().filename()
              + " was saved, but is incomplete: "
              + String.join("; ", made.events().gaps())
              + ". Start the missing nodes and create another backup, or pass --no-events to save"
              + " only the store");
    }
    made.events().warnings().forEach(call::warn);
    Map<String, Object> view = view(made.file());
    made.events().counts().forEach(count -> view.put(count.kind(), count.number()));
    return view;
  }

  private Object list(AdminCall call) {
    try {
      return backups.list().stream().map(BackupProcedures::view).toList();
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Reads the whole backup, so that the status is verified. */
  private Object status(AdminCall call) {
    Backup backup = read(call.has(0) ? dictOrName(call) : Map.of());
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("status", backup.gaps().isEmpty() ? "whole" : "incomplete");
    if (!backup.gaps().isEmpty()) {
      view.put("missing", backup.gaps());
    }
    view.put("created", backup.created().toString());
    view.put("entries", backup.values().size());
    view.put(EVENTS, backup.hasEvents());
    view.put("realms", List.copyOf(backup.realmsWithEntries()));
    return view;
  }

  /** Restores realms with all their objects in one change. */
  private Object restore(AdminCall call) {
    if (call.flagKeyword("dry_run")) {
      call.markAsPreview();
    }
    Map<String, @Nullable Object> asked = dictOrName(call, USER);
    String user = user(asked);
    Backup backup = read(asked);
    List<String> wanted = realms(asked);
    if (wanted.isEmpty() && asked.get("realms") != null) {
      throw AdminException.invalid("realms: the list is empty; omit it to restore all realms");
    }
    Set<String> missing = new HashSet<>(wanted);
    missing.removeAll(backup.realmsWithEntries());
    if (!missing.isEmpty()) {
      throw new AdminException("no_such_realm", "the backup does not contain " + missing);
    }
    Map<Key, Map<String, byte[]>> entries = backup.entries();
    entries.keySet().removeIf(key -> !wanted.isEmpty() && !wanted.contains(key.realm()));
    Restore restore = new Restore(context, call, entries, backup.created(), user);
    call.record("backup", asked);
    entries.keySet().removeIf(key -> !restore.includesDocumentsOf(key.realm()));
    List<ArchivedDocument> documents = sections.in(entries);
    List<RealmDifference> differences = restore.compare(context.directory());
    LossGuard.Losses losses = guard.lossesOf(differences);
    if (!documents.isEmpty() && !call.flagKeyword("force")) {
      requireLoadable(call, differences, documents, losses);
    }
    ApplyPreview preview = new ApplyPreview(context.directory());
    List<Map<String, String>> items =
        new ArrayList<>(run(call, restore, losses, preview.directory()));
    if (backup.hasEvents() && items.stream().anyMatch(BackupProcedures::addsHolderOfEvents)) {
      call.warn(
          "events were not restored; to restore them, run 'starling backup load' on a stopped"
              + " node");
    }
    for (ArchivedDocument document : documents) {
      // A preview adds up the growth of its documents, and the quota counts the stored ones too.
      ApplyPreview basis = call.isPreview() ? preview : new ApplyPreview(context.directory());
      items.addAll(document.restore(basis, call));
    }
    RealmDifference.record(call, items);
    return context.uploads().first(call.call().session(), items, Pages.limit(call));
  }

  /**
   * Refuses a restore with a document that cannot be loaded. A document that only needs force is
   * skipped instead, so that an operator gets the realms back without losing its waiting events.
   */
  private void requireLoadable(
      AdminCall call,
      List<RealmDifference> differences,
      List<ArchivedDocument> documents,
      LossGuard.Losses losses) {
    ApplyPreview preview = new ApplyPreview(context.directory());
    Consumer<SecurityDirectory> change = draft -> differences.forEach(it -> it.apply(draft));
    context.changes().checkRoom(preview.directory(), preview.storeGrowth(), change);
    change.accept(preview.directory());
    List<AdminException> refusals =
        documents.stream().map(it -> it.rehearse(preview, call)).filter(Objects::nonNull).toList();
    if (refusals.stream().allMatch(AdminException::needsForce)) {
      return;
    }
    List<String> discarded = losses.descriptions();
    throw AdminException.invalid(
        "nothing was changed, because documents are refused: "
            + PartialDocument.some(refusals.stream().map(AdminException::text).toList())
            + ". --force restores everything else"
            + (discarded.isEmpty() ? "" : ", and discards " + PartialDocument.some(discarded)));
  }

  private static boolean addsHolderOfEvents(Map<String, String> item) {
    return "add".equals(item.get("action"))
        && Set.of("realm", "history").contains(item.get("kind"));
  }

  private List<Map<String, String>> run(
      AdminCall call, Restore restore, LossGuard.Losses losses, SecurityDirectory draft) {
    if (call.isPreview()) {
      losses.warnInPreview(call);
      List<Map<String, String>> items = restore.apply(draft);
      context.changes().check(draft);
      return items;
    }
    losses.requireForce(call);
    List<Map<String, String>> items = context.changes().call(restore::apply);
    losses.reportDiscarded(call);
    return items;
  }

  /** Refuses null, because a script's unset variable must not restore the whole realm. */
  private static @Nullable String user(Map<String, @Nullable Object> asked) {
    if (!asked.containsKey(USER)) {
      return null;
    }
    if (asked.get(USER) instanceof String name && realms(asked).size() == 1) {
      return name;
    }
    throw AdminException.invalid("to restore a user, name that user and exactly one realm");
  }

  private Backup read(Map<String, @Nullable Object> asked) {
    String filename = filename(asked);
    if (filename == null) {
      throw AdminException.invalid("filename is missing");
    }
    try {
      return backups.read(filename);
    } catch (NoSuchFileException _) {
      throw new AdminException(
          "no_such_backup", "this node has no backup " + filename + " in " + backups.folder());
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private static Map<String, @Nullable Object> dictOrName(AdminCall call, String... more) {
    return call.call().args().getFirst() instanceof String name
        ? Map.of("filename", name)
        : asked(call, more);
  }

  /** Returns the request, and refuses unknown keys: one may have been meant to narrow the scope. */
  private static Map<String, @Nullable Object> asked(AdminCall call, String... more) {
    Set<String> known = new TreeSet<>(KEYS);
    known.addAll(List.of(more));
    Map<String, @Nullable Object> asked = call.dict(0);
    for (String key : asked.keySet()) {
      if (!known.contains(key)) {
        throw AdminException.invalid(
            key + ": unknown key; known here: " + String.join(", ", known));
      }
    }
    return asked;
  }

  private static @Nullable String filename(Map<String, @Nullable Object> asked) {
    return switch (asked.get("filename")) {
      case null -> null;
      case String name -> name;
      default -> throw AdminException.invalid("filename: expected a string");
    };
  }

  /** Returns the requested realms; empty for all. */
  private static List<String> realms(Map<String, @Nullable Object> asked) {
    return AdminCall.texts("realms", asked.get("realms"));
  }

  private static AdminException failed(IOException e) {
    return new AdminException("backup_failed", FileTrouble.withFile(e));
  }

  private static Map<String, Object> view(Backups.BackupFile file) {
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("filename", file.filename());
    view.put("timestamp", file.made().toString());
    view.put("bytes", file.bytes());
    return view;
  }
}
