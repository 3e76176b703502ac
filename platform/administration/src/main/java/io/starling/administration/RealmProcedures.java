package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofMaster;
import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.array;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.number;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Changes;
import io.starling.security.directory.Findings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.DocumentException;
import io.starling.security.document.ObjectForms;
import io.starling.security.document.PasswordMaker;
import io.starling.security.document.RealmDocuments;
import io.starling.security.document.RoutingKeys;
import io.starling.security.document.SecretPasswords;
import io.starling.security.model.Group;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.User;
import io.starling.security.password.KnownPasswords;
import io.starling.security.password.MadePasswords;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.realm.*}. */
final class RealmProcedures {

  private static final String DEFINITION = "definition";
  private static final String STEP = "step";
  private static final String SECTIONS = "sections";
  private static final List<String> LISTS = List.of("groups", "users", "sources", "grants");

  private final AdminContext context;
  private final Uri masterRealm;
  private final Function<Uri, List<HistoryReader>> readers;
  private final RealmSections sections;
  private final LossGuard guard;
  private final MissingHashes hashes;
  private final UnaryOperator<String> namedSecrets;

  RealmProcedures(
      AdminContext context,
      Uri masterRealm,
      Function<Uri, List<HistoryReader>> readers,
      RealmSections sections,
      LossGuard guard,
      UnaryOperator<String> namedSecrets) {
    this.namedSecrets = namedSecrets;
    this.sections = sections;
    this.readers = readers;
    this.guard = guard;
    this.hashes = new MissingHashes(context.changes());
    this.context = context;
    this.masterRealm = masterRealm;
  }

  List<AdminProcedure> all() {
    return List.of(
        ofMaster("realm.create", this::create, object("realm"))
            .accepts("NewRealm")
            .returns("Realm")
            .tells("realm.created")
            .at("POST /realms", "uri")
            .alsoInBondy("security.create_realm"),
        ofMaster("realm.list", this::list)
            .returns("Realm[]")
            .inPages()
            .at("GET /realms")
            .alsoInBondy("security.list_realms"),
        ofMaster("realm.get", call -> Views.realm(named(call)), text("uri"))
            .returns(Views.REALM_SHAPE)
            .at("GET /realms/{realm}"),
        ofMaster("realm.issuer.list", call -> Views.issuers(named(call)), text("uri"))
            .returns(Views.ISSUER_SHAPE + "[]")
            .at("GET /realms/{realm}/issuers"),
        ofMaster("realm.update", this::update, text("uri"), object("changes"))
            .accepts("RealmChanges {...NewRealm?}")
            .returns("Realm")
            .keywords(flag("force"))
            .tells("realm.updated")
            .at("PUT /realms/{realm}")
            .alsoInBondy("security.update_realm"),
        ofMaster("realm.delete", this::delete, text("uri"))
            .returnsNothing()
            .keywords(flag("force"))
            .tells("realm.deleted")
            .at("DELETE /realms/{realm}")
            .alsoInBondy("security.delete_realm"),
        ofMaster("realm.security.enable", call -> secure(call, true), text("uri"))
            .returnsNothing()
            .tells("realm.updated")
            .at("PUT /realms/{realm}/security_enabled")
            .alsoInBondy("security.enable"),
        ofMaster("realm.security.disable", call -> secure(call, false), text("uri"))
            .returnsNothing()
            .tells("realm.updated")
            .at("DELETE /realms/{realm}/security_enabled")
            .alsoInBondy("security.disable"),
        ofMaster("realm.security.status", call -> Views.status(named(call)), text("uri"))
            .returns("string")
            .alsoInBondy("security.status"),
        ofMaster("realm.security.is_enabled", call -> named(call).isSecurityEnabled(), text("uri"))
            .returns("boolean")
            .at("GET /realms/{realm}/security_enabled")
            .alsoInBondy("security.is_enabled"),
        ofMaster(
                "realm.grants",
                call -> RightsProcedures.effectiveGrants(named(call), _ -> true),
                text("uri"))
            .returns("Grant[]")
            .inPagesBy("resources"),
        ofRealm("realm.export", this::export)
            .returns("RealmDocument | string[] | {*: any}[]")
            .keywords(flag("secrets"), text("part"))
            .inPages()
            .audited("realm.exported")
            .at("GET /realms/{realm}/export"),
        ofMaster("realm.apply", this::apply, object("realm"))
            .accepts("RealmDocument")
            .returns("Difference[]")
            .keywords(applyKeywords())
            .keywords(flag("dry_run"))
            .tells("realm.applied")
            .at("POST /services/apply"),
        ofMaster("realm.diff", this::diff, object("realm"))
            .accepts("RealmDocument")
            .returns("Difference[]")
            .keywords(applyKeywords())
            .changesNothing()
            .at("POST /services/diff"),
        ofMaster("realm.upload", this::upload, object("part"))
            .accepts("{...RealmDocument?}")
            .returnsNothing()
            .keywords(number("number")),
        ofMaster(
                "realm.differences",
                call -> context.uploads().rest(call.call().session(), Pages.limit(call)))
            .returns(RealmDifference.ITEM_SHAPE + "[]")
            .keywords(number("limit")));
  }

  private static Argument[] applyKeywords() {
    return new Argument[] {
      flag(Pruning.PRUNE),
      flag("force"),
      number("uploaded"),
      number(STEP),
      number("limit"),
      flag(Pruning.KEEP_USERS),
      array(Pruning.KEEP_GROUPS)
    };
  }

  private Realm named(AdminCall call) {
    return existing(context.directory(), Uri.of(call.text(0)));
  }

  static Realm existing(SecurityDirectory directory, Uri uri) {
    Realm realm = directory.realm(uri);
    if (realm == null) {
      throw new AdminException("no_such_realm", "there is no realm " + uri);
    }
    return realm;
  }

  private Object list(AdminCall call) {
    return Pages.of(
        call, context.directory().realms().stream(), realm -> realm.uri().text(), Views::realm);
  }

  private @Nullable Object create(AdminCall call) {
    SecurityDirectory directory = context.directory();
    RealmContent content =
        DocumentException.withShortPaths(
            call.dict(0),
            () -> content(call, directory, call.dict(0), directory::realm, context.maker()));
    Uri uri = content.definition().uri();
    context
        .changes()
        .run(
            draft -> {
              if (draft.realm(uri) != null) {
                throw new AdminException("already_exists", "the realm " + uri + " already exists");
              }
              draft.merge(content);
            });
    return view(uri);
  }

  private @Nullable Object update(AdminCall call) {
    Uri uri = named(call).uri();
    PasswordMaker passwords = new MadePasswords(context.maker());
    Function<SecurityDirectory, RealmContent> wanted =
        directory ->
            content(
                call,
                directory,
                new PartialDocument(existing(directory, uri), call.dict(1)).overAll(),
                directory::realm,
                passwords);
    // Hash passwords first: it is slow, and would block all other changes later.
    RealmContent content =
        DocumentException.withShortPaths(call.dict(1), () -> wanted.apply(context.directory()));
    guard.checkDelays(content.definition(), List.of());
    LossGuard.Losses losses = guard.ofKeeping(named(call), content.definition().histories());
    losses.requireForce(call);
    hashes.warnOfChange(
        call,
        context.directory(),
        uri,
        () -> context.changes().run(draft -> draft.merge(wanted.apply(draft))));
    losses.reportDiscarded(call);
    return view(uri);
  }

  /** Parses a realm's document, including its objects. */
  private RealmContent content(
      AdminCall call,
      SecurityDirectory directory,
      Map<String, ? extends @Nullable Object> document,
      Function<Uri, @Nullable Realm> staying,
      PasswordMaker maker) {
    Map<String, Object> said = ObjectForms.changed(Map.of(), document, "");
    Uri uri = Uri.of(said.get("uri") instanceof String text ? text : "");
    Realm present = directory.realm(uri);
    RealmSettings before =
        present == null ? context.routing().apply(uri) : present.definition().routing();
    if (present == null) {
      RoutingKeys.write(before).forEach(said::putIfAbsent);
    }
    RealmDocuments read =
        RealmDocuments.read(
            new RealmDocuments.Document(
                said, RealmSettings.lenient(uri).withHistories(before.histories())),
            directory::realm,
            staying,
            new SecretPasswords(maker, namedSecrets));
    if (!read.warnings().isEmpty()) {
      throw AdminException.invalid(read.warnings().getFirst().toString());
    }
    read.remarks().forEach(call::remark);
    RealmContent content = read.realms().getFirst();
    if (content.definition().prototype()) {
      RoutingKeys.write(content.definition().routing())
          .forEach((key, _) -> call.warn(RealmDefinition.notInherited(uri.text(), key)));
      if (said.get("event_history") instanceof List<?> histories && !histories.isEmpty()) {
        call.warn(RealmDefinition.notInherited(uri.text(), "event_history"));
      }
    }
    return content;
  }

  /** Returns a realm with all its objects as a document that can be applied, or one part of it. */
  private Object export(AdminCall call) {
    String part = call.textKeyword("part");
    if (part != null && !part.equals(DEFINITION)) {
      return list(call, part);
    }
    if (call.call().kwargs().containsKey("limit") || call.call().kwargs().containsKey("after")) {
      throw AdminException.invalid(
          "'limit' and 'after' apply only to lists; select a list with 'part'");
    }
    Map<String, Object> document =
        ObjectForms.definition(
            call.realm().definition(),
            Findings.in(call.realm(), context.directory()::realm).names());
    for (String list : part == null ? LISTS : List.<String>of()) {
      List<?> items = list(call, list);
      if (!items.isEmpty()) {
        document.put(list, items);
      }
    }
    if (part == null) {
      document.putAll(sections.export(call));
    }
    return document;
  }

  private List<?> list(AdminCall call, String list) {
    Realm realm = call.realm();
    boolean secrets = call.flagKeyword("secrets");
    return switch (list) {
      case "groups" ->
          Pages.of(call, realm.rules().groups().values().stream(), Group::name, ObjectForms::group);
      case "users" ->
          Pages.ofOrdered(
              call,
              name ->
                  realm.usersBehind(name).stream()
                      .filter(user -> context.changes().keeps(realm.uri(), user.username())),
              User::username,
              user -> ObjectForms.user(user, secrets));
      case "sources" -> SourceProcedures.page(call, ObjectForms::source);
      case "grants" -> RightsProcedures.page(call, ObjectForms::grant);
      case SECTIONS -> List.copyOf(sections.export(call).keySet());
      default -> {
        List<?> documents = sections.page(call, list);
        if (documents == null) {
          throw AdminException.invalid(
              "part: expected " + DEFINITION + ", " + String.join(", ", LISTS) + " or " + SECTIONS);
        }
        yield documents;
      }
    };
  }

  private @Nullable Object upload(AdminCall call) {
    context.uploads().add(call.call().session(), call.dict(0), call.numberKeyword("number", 1));
    return null;
  }

  /** Returns up to {@code limit} differences, and keeps the rest for {@code realm.differences}. */
  private Object told(AdminCall call, List<Map<String, String>> differences) {
    return context.uploads().first(call.call().session(), differences, Pages.limit(call));
  }

  /** Does to a preview what {@link #apply} would do. */
  private Object diff(AdminCall call) {
    ApplyPreview preview = previewFor(call);
    SecurityDirectory draft = preview.directory();
    PasswordMaker passwords = known(context.maker().forComparison());
    Map<String, @Nullable Object> whole = uploaded(call);
    RealmDifference difference = compare(draft, call, whole, passwords);
    guard.lossesOf(List.of(difference)).warnInPreview(call);
    List<Map<String, String>> items = new ArrayList<>(difference.items());
    List<RealmSection.Difference> ofSections = rehearse(preview, call, difference, whole);
    guard.checkDelays(difference.definition(), ofSections);
    ofSections.forEach(section -> items.addAll(section.items()));
    if (call.call().kwargs().containsKey(STEP)) {
      preview.steps++;
      context.uploads().keep(call.call().session(), preview);
    }
    return told(call, items);
  }

  /** A step after the first builds on the earlier ones, like the realms of a file. */
  private ApplyPreview previewFor(AdminCall call) {
    ApplyPreview earlier = context.uploads().takePreview(call.call().session());
    long step = call.numberKeyword(STEP, 1);
    if (step == 1) {
      return new ApplyPreview(context.directory());
    }
    if (earlier == null || earlier.steps != step - 1) {
      throw AdminException.invalid("step " + step + " is out of order; begin again with step 1");
    }
    return earlier;
  }

  /** Applies a realm's document to a preview, with every check that the change itself makes. */
  private List<RealmSection.Difference> rehearse(
      ApplyPreview preview,
      AdminCall call,
      RealmDifference difference,
      Map<String, @Nullable Object> whole) {
    SecurityDirectory realms = preview.directory();
    Changes changes = context.changes();
    if (!difference.items().isEmpty()) {
      changes.checkRoom(realms, preview.storeGrowth(), difference::apply);
    }
    apply(realms, call, difference, whole.keySet());
    changes.check(realms);
    return sections.compare(preview, call, whole);
  }

  private Object apply(AdminCall call) {
    if (call.flagKeyword("dry_run")) {
      call.markAsPreview();
      return diff(call);
    }
    if (call.call().kwargs().containsKey(STEP)) {
      throw AdminException.invalid("step works only together with dry_run");
    }
    ApplyPreview preview = previewFor(call);
    Map<String, @Nullable Object> whole = uploaded(call);
    PasswordMaker passwords = new MadePasswords(known(context.maker()));
    // This first comparison also hashes the passwords, which would block other changes later.
    RealmDifference difference = compare(preview.directory(), call, whole, passwords);
    LossGuard.Losses losses = guard.lossesOf(List.of(difference));
    losses.requireForce(call);
    // Without documents, one transaction makes all changes, and is its own check.
    List<RealmSection.Difference> ofSections =
        sections.without(whole).size() == whole.size()
            ? List.of()
            : rehearse(preview, call, difference, whole);
    guard.checkDelays(difference.definition(), ofSections);
    List<Map<String, String>> items =
        new ArrayList<>(
            context
                .changes()
                .call(
                    draft ->
                        apply(
                            draft, call, compare(draft, call, whole, passwords), whole.keySet())));
    losses.reportDiscarded(call);
    for (RealmSection.Difference section : ofSections) {
      section.apply().run();
      items.addAll(section.items());
    }
    RealmDifference.record(call, items);
    return told(call, items);
  }

  private Map<String, @Nullable Object> uploaded(AdminCall call) {
    return context
        .uploads()
        .take(call.call().session(), call.dict(0), call.numberKeyword("uploaded", 0));
  }

  private List<Map<String, String>> apply(
      SecurityDirectory draft, AdminCall call, RealmDifference difference, Set<String> keys) {
    hashes.warnOfChange(call, draft, difference.definition().uri(), () -> difference.apply(draft));
    call.remark(difference.findings(draft));
    if (!call.flagKeyword(Pruning.PRUNE)) {
      call.remark(difference.keptWarnings(keys));
    }
    return difference.items();
  }

  private RealmDifference compare(
      SecurityDirectory directory,
      AdminCall call,
      Map<String, @Nullable Object> whole,
      PasswordMaker passwords) {
    Pruning pruning = new Pruning(call, whole);
    RealmDifference difference =
        context.difference(
            directory,
            wanted(directory, call, sections.without(whole), pruning, passwords),
            pruning::covers,
            Set.of());
    warnOfKeptPasswords(call, whole, difference.promotedUsers());
    return difference;
  }

  /**
   * Warns of promoted users who keep their passwords. A customer may have signed up with such a
   * name before it was added to the document.
   */
  private static void warnOfKeptPasswords(
      AdminCall call, Map<String, @Nullable Object> document, Set<String> promoted) {
    List<String> names =
        PartialDocument.items(document.get("users")).stream()
            .map(Untyped::dict)
            .filter(user -> user.get("password") == null)
            .map(user -> String.valueOf(user.get("username")))
            .filter(promoted::contains)
            .toList();
    if (!names.isEmpty()) {
      call.warn(
          "existing users get new groups or grants, and keep their current passwords: "
              + PartialDocument.some(names)
              + "; if you meant a new user, choose another name");
    }
  }

  private RealmContent wanted(
      SecurityDirectory directory,
      AdminCall call,
      Map<String, @Nullable Object> document,
      Pruning pruning,
      PasswordMaker passwords) {
    Realm present = directory.realm(Uri.of(String.valueOf(document.get("uri"))));
    if (present == null) {
      return content(call, directory, document, directory::realm, passwords);
    }
    RealmContent content =
        content(
            call,
            directory,
            whole(call, new PartialDocument(present, reopening(present, document)), pruning),
            uri -> pruning.isOn() && uri.equals(present.uri()) ? null : directory.realm(uri),
            passwords);
    return pruning.withKeptMemberships(content, present);
  }

  /** Reopens a realm that was closed only by its removal from the configuration. */
  private Map<String, @Nullable Object> reopening(
      Realm present, Map<String, @Nullable Object> document) {
    if (!context.changes().isClosedByRemoval(present.uri())) {
      return document;
    }
    Map<String, @Nullable Object> reopening = new LinkedHashMap<>(document);
    reopening.putIfAbsent("allow_connections", null);
    return reopening;
  }

  private static Map<String, ? extends @Nullable Object> whole(
      AdminCall call, PartialDocument document, Pruning pruning) {
    Map<String, ? extends @Nullable Object> whole =
        pruning.isOn() ? document.alone(pruning) : document.overAll();
    Stream.of(
            document.kept(),
            document.keptHistories(),
            document.keptRouting(),
            document.keptTrustLevels(pruning))
        .filter(Objects::nonNull)
        .forEach(call::remark);
    return whole;
  }

  private PasswordMaker known(PasswordMaker maker) {
    return new KnownPasswords(
        (realm, username) -> passwordsOf(context.directory().realm(realm), username), maker);
  }

  private static List<PasswordRecord> passwordsOf(@Nullable Realm realm, String username) {
    User user = realm == null ? null : realm.user(username);
    return user == null ? List.of() : user.passwords();
  }

  private @Nullable Object delete(AdminCall call) {
    Realm realm = named(call);
    if (realm.uri().equals(masterRealm)) {
      throw AdminException.invalid("the master realm cannot be deleted");
    }
    boolean force = call.flagKeyword("force");
    // A forced deletion skips most readers, because counting their events takes seconds.
    List<HistoryReader> counted =
        readers.apply(realm.uri()).stream()
            .filter(reader -> !force || reader.countsRealmDeletion())
            .toList();
    List<HistoryDependents.Effect> effects =
        new HistoryDependents(realm, counted).ofKeeping(List.of());
    LossGuard.Losses losses = guard.ofDeleting(realm, effects);
    if (!force && !realm.users().isEmpty()) {
      throw hasUsers(realm, losses.descriptions());
    }
    losses.requireForce(call);
    context
        .changes()
        .run(
            draft -> {
              if (!force && !existing(draft, realm.uri()).users().isEmpty()) {
                throw hasUsers(realm, List.of());
              }
              draft.remove(realm.uri());
              effects.forEach(HistoryDependents.Effect::countWithRealm);
            });
    losses.reportDiscarded(call);
    effects.forEach(effect -> effect.report(call));
    return null;
  }

  private static AdminException hasUsers(Realm realm, List<String> losses) {
    String clause =
        losses.isEmpty() ? "" : ", and deleting it would discard " + PartialDocument.some(losses);
    String reason = "the realm " + realm + " has users" + clause;
    return new AdminException(
        "active_users", reason + "; delete it with force=true", Remedy.force(reason));
  }

  private @Nullable Object secure(AdminCall call, boolean enabled) {
    Realm realm = named(call);
    context
        .changes()
        .run(
            draft -> {
              RealmDefinition definition = existing(draft, realm.uri()).definition();
              draft.define(definition.withSecurityEnabled(enabled));
            });
    return null;
  }

  private @Nullable Object view(Uri uri) {
    Realm realm = context.directory().realm(uri);
    return realm == null ? null : Views.realm(realm);
  }
}
