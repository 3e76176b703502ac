package io.starling.events.consumer;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.events.consumer.definition.ConsumerAccess;
import io.starling.events.consumer.definition.ConsumerDocument;
import io.starling.events.consumer.definition.CreatorRights;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.definition.Definition.Creator;
import io.starling.events.consumer.definition.Definition.Protection;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.Letters;
import io.starling.events.consumer.progress.Missed;
import io.starling.events.consumer.running.Consumers;
import io.starling.events.consumer.running.DurableConsumer;
import io.starling.events.consumer.running.Snapshot;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.Edit;
import io.starling.kit.report.Subject;
import io.starling.router.history.api.Place;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.HistorySettings;
import io.starling.security.authorization.DirectoryAuthorizer;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.SecretStore;
import io.starling.settings.TextForm;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks and completes each change of a consumer, from a call or from a realm's file. */
final class ConsumerEdits implements DocumentHandler<Definition> {

  static final String TAKE_OVER = "take_over";

  private final Consumers consumers;
  private final SecurityDirectory directory;
  private final ConsumerSettings settings;
  private final ConsumerAccess access;

  ConsumerEdits(
      Consumers consumers,
      SecurityDirectory directory,
      ConsumerSettings settings,
      ConsumerAccess access) {
    this.consumers = consumers;
    this.directory = directory;
    this.settings = settings;
    this.access = access;
  }

  @Override
  public void changed(List<Change<Definition>> changes) {
    for (Change<Definition> change : changes) {
      Document<Definition> after = change.after();
      Definition known = Objects.requireNonNull(after == null ? change.before() : after).content();
      consumers.define(known.id(), after == null ? null : known);
    }
  }

  @Override
  public void prepare(Edit<Definition> edit) {
    prepareAll(List.of(edit));
  }

  @Override
  public void prepareAll(List<Edit<Definition>> edits) {
    if (edits.isEmpty()) {
      return;
    }
    SecurityDirectory realms = edits.getFirst().realms(directory);
    StartPositions starts = new StartPositions(consumers, realms);
    for (Edit<Definition> edit : edits) {
      try {
        prepare(edit, starts);
      } catch (AdminException refused) {
        throw edits.size() == 1 ? refused : refused.about("consumer " + edit.document().id());
      }
    }
  }

  StartPositions starts() {
    return new StartPositions(consumers, directory);
  }

  private void prepare(Edit<Definition> edit, StartPositions starts) {
    AdminCall call = edit.call();
    Definition next = edit.document().content();
    if (edit.action() == Edit.Action.LOAD) {
      next = loaded(edit, starts);
    } else if (call != null) {
      access.checkOperation(call, next);
    }
    if (edit.action() == Edit.Action.DELETE) {
      Subject deleted = new Subject(next.realm(), Definition.KIND, next.name()).afterDeletion();
      discard(edit, deleted, Discards.ofDeletion(consumers, next));
      abandonLetters(edit, deleted, next);
      if (!edit.isPreview()) {
        starts.abandonLetters(next);
      }
    }
    edit.store(edit.document().with(next.withPaused(edit.document().isPaused())));
  }

  private Definition loaded(Edit<Definition> edit, StartPositions starts) {
    Document<Definition> stored = edit.before();
    Definition next = stored == null ? created(edit) : edited(edit, stored.content());
    check(edit, next.document(), starts);
    boolean isUnchanged = stored != null && stored.content().equals(next);
    boolean isExported = stored == null && isFromExport(edit);
    if (!isUnchanged && !isExported && assignsUser(edit)) {
      next = next.withProtection(Protection.ASSIGNED);
    }
    CreatorRights rights = rightsOf(edit, next);
    boolean mayWait = edit.call() == null || next.creator().kind() == Creator.Kind.REMOVED;
    String refusal = mayWait ? null : rights.refusal();
    if (refusal != null) {
      throw new AdminException(AdminException.NOT_AUTHORIZED, refusal);
    }
    // Loading an unchanged consumer locks out no callers, unless an exact grant asks for that.
    if (!next.protects()
        && !isExported
        && mayProtect(edit, rights)
        && (!isUnchanged || rights.hasExactRegisterGrant())) {
      next = next.withProtection(Protection.CLAIMED);
    }
    warnAboutProtection(edit, next);
    Uri earlierTopic = stored == null ? null : stored.content().document().deadLetter();
    if (!edit.isPreview() && !Objects.equals(earlierTopic, next.document().deadLetter())) {
      if (stored != null) {
        starts.abandonLetters(stored.content());
      }
      next =
          next.withLettersStart(
              edit.call() == null ? starts.endOfAbandonedLetters(next) : starts.endOfLetters(next));
    }
    if (stored != null) {
      reportDiscards(edit, stored.content(), next.document());
      return next;
    }
    if (edit.isPreview()) {
      starts().check(next);
      return next;
    }
    return edit.call() == null
        ? starts.declared(next)
        : next.restartedAt(starts.resolve(next.realm(), next.document()));
  }

  private boolean mayProtect(Edit<Definition> edit, CreatorRights creator) {
    return isByAdministrator(edit) || creator.mayProtect();
  }

  private boolean isByAdministrator(Edit<Definition> edit) {
    AdminCall call = edit.call();
    return call == null || access.isAdministrator(call);
  }

  /** Returns whether an administrator's document says which protection its consumer had. */
  private boolean isFromExport(Edit<Definition> edit) {
    Definition given = edit.document().content();
    return isByAdministrator(edit)
        && given.runsAsUser()
        && !given.isAssigned()
        && created(edit).equals(given);
  }

  /** An edit does not release a consumer against which another one protects the procedure. */
  private boolean assignsUser(Edit<Definition> edit) {
    Document<Definition> stored = edit.before();
    return isByAdministrator(edit)
        && edit.document().content().runsAsUser()
        && (stored == null
            || stored.content().isAssigned()
            || consumers.definitions().rivalOf(stored.content()) == null);
  }

  private CreatorRights rightsOf(Edit<Definition> edit, Definition consumer) {
    if (!edit.isPreview() || consumer.creator().kind() != Creator.Kind.USER) {
      return consumers.rightsOf(consumer);
    }
    SecurityDirectory realms = edit.realms(directory).draft(); // An authorizer stays a listener.
    return new CreatorRights(
        new DirectoryAuthorizer(realms).in(consumer.realm()),
        realms,
        consumers.definitions(),
        consumer);
  }

  private void reportDiscards(Edit<Definition> edit, Definition before, ConsumerDocument next) {
    discard(edit, before.subject(), Discards.ofTopicChange(consumers, before, next));
    if (!Objects.equals(before.document().deadLetter(), next.deadLetter())) {
      abandonLetters(edit, before.subject(), before);
    }
  }

  private void discard(Edit<Definition> edit, Subject subject, Discards discards) {
    if (!discards.isNone()) {
      edit.discards(
          discards.toString(),
          () -> consumers.discarded(subject, Missed.DISCARDED, discards.events()));
    }
  }

  private void abandonLetters(Edit<Definition> edit, Subject subject, Definition consumer) {
    Letters letters = consumers.letters(consumer);
    long count = letters == null ? 0 : letters.dead().open().size() + letters.replaying().size();
    if (count > 0) {
      edit.discards(
          count + " dead letters", () -> consumers.discarded(subject, Missed.DISCARDED, count));
    }
  }

  private Definition created(Edit<Definition> edit) {
    AdminCall call = edit.call();
    Definition declared = edit.document().content();
    boolean keepsRunAs =
        call != null
            && access.isAdministrator(call)
            && declared.runsAsUser()
            && !call.flagKeyword(TAKE_OVER);
    return call == null || keepsRunAs
        ? declared
        : declared
            .withCreator(access.creator(call), ConsumerAccess.role(call))
            .withProtection(Protection.NONE);
  }

  /**
   * An edit from the master realm or from a file keeps the creator, so it does not give a user's
   * consumer more permissions. Any other editor becomes the creator, and gains none either.
   */
  private Definition edited(Edit<Definition> edit, Definition before) {
    AdminCall call = edit.call();
    if (call != null) {
      access.checkEdit(call, before);
    }
    ConsumerDocument document = edit.document().content().document();
    Definition next =
        before
            .withDocument(document.with(Map.of("start", before.document().start())))
            .withProtection(
                document.procedure().equals(before.document().procedure())
                    ? before.protection()
                    : Protection.NONE);
    Definition editor = created(edit);
    boolean keepsCreator =
        (call == null || (access.isFromMaster(call) && !call.flagKeyword(TAKE_OVER)))
            && (editor.runsAsUser()
                ? before.runsAsUser()
                    && editor.creator().name().equals(before.creator().name())
                    && editor.role().equals(before.role())
                    && (call == null || editor.creator().equals(before.creator()))
                : before.creator().kind() != Creator.Kind.REMOVED);
    return keepsCreator ? next : next.withCreator(editor.creator(), editor.role());
  }

  /** A file must not keep the node from starting, so its consumer waits for a missing history. */
  private void check(Edit<Definition> edit, ConsumerDocument document, StartPositions starts) {
    Uri realm = edit.document().realm();
    Uri deadLetter = document.deadLetter();
    if (deadLetter != null && TopicMatch.matches(document.match(), document.topic(), deadLetter)) {
      throw AdminException.invalid(
          "dead_letter: matches the consumer's topic, so it would get its own dead letters");
    }
    try {
      starts.requireHistory(realm, document.match(), document.topic());
      checkDelay(edit, document);
      if (deadLetter != null) {
        starts.requireHistory(realm, MatchPolicy.EXACT, deadLetter);
      }
    } catch (AdminException unfit) {
      if (edit.call() != null) {
        throw unfit;
      }
      edit.warn(String.valueOf(unfit.getMessage()));
    }
  }

  private void checkDelay(Edit<Definition> edit, ConsumerDocument document) {
    Duration delay = document.delay();
    Realm realm = edit.realms(directory).realm(edit.document().realm());
    if (delay == null || realm == null) {
      return;
    }
    Acknowledged done = edit.before() == null ? null : consumers.processed(edit.before().content());
    HistorySettings history =
        (done == null ? Place.START : done.place())
            .historyAmong(
                realm.definition().histories().durable(), document.match(), document.topic());
    if (history != null && history.expiresWithin(delay)) {
      throw AdminException.invalid(
          "delay: the history "
              + history.uri()
              + " evicts events after "
              + TextForm.format(history.ageMax())
              + ", before they are due; shorten the delay, or give the history a longer time or"
              + " 'full: refuse'");
    }
  }

  private void warnAboutProtection(Edit<Definition> edit, Definition saved) {
    Uri procedure = saved.document().procedure();
    if (edit.call() != null && consumers.router().isInternalService(saved.realm(), procedure)) {
      return; // Such a service checks its callers itself.
    }
    List<String> stopped = saved.protects() ? stoppedBy(edit, saved) : List.of();
    if (!stopped.isEmpty()) {
      edit.warn(
          "these consumers of other users stop until their creators have a grant of wamp.call on"
              + " exactly "
              + procedure
              + ": "
              + String.join(", ", stopped));
    } else if (!saved.protects() && consumers.definitions().rivalOf(saved) == null) {
      edit.warn(
          procedure
              + " is not protected against forged events; grant "
              + saved.creator().name()
              + " wamp.register on exactly that URI and load the consumer again, or let an"
              + " administrator change the consumer");
    }
  }

  private List<String> stoppedBy(Edit<Definition> edit, Definition protector) {
    return consumers.definitions().in(protector.realm()).stream()
        .filter(it -> it.document().procedure().equals(protector.document().procedure()))
        .filter(it -> !it.name().equals(protector.name()))
        .filter(it -> !it.creator().equals(protector.creator()))
        .filter(it -> rightsOf(edit, it).yieldsToProtection())
        .map(Definition::name)
        .toList();
  }

  @Override
  public void verify(List<Edit<Definition>> edits) {
    for (Edit<Definition> edit : edits) {
      Definition next = edit.document().content();
      Document<Definition> before = edit.before();
      boolean wasProtecting = before != null && before.content().protects();
      if (next.protects() && !wasProtecting && !mayProtect(edit, rightsOf(edit, next))) {
        throw AdminException.invalid(
            "procedure: another consumer has just reserved this procedure to protect it against"
                + " forged events; you need a grant of wamp.call on exactly its URI");
      }
    }
    checkLimits(edits);
  }

  @Override
  public void commit(List<Edit<Definition>> edits, SecretStore.Writing writing) {
    for (Edit<Definition> edit : edits) {
      if (edit.action() == Edit.Action.DELETE) {
        consumers.removeProgress(edit.document().content(), writing);
      }
      if (mayRepair(edit)) {
        consumers.retryNow(edit.document().content(), writing);
      }
    }
  }

  /** Returns whether an edit may be the repair that failed events are waiting for. */
  private boolean mayRepair(Edit<Definition> edit) {
    Document<Definition> before = edit.before();
    Definition next = edit.document().content();
    return switch (edit.action()) {
      case RESUME -> true;
      case LOAD -> before != null && !before.content().equals(next) && consumers.retrying(next) > 0;
      case PAUSE, DELETE -> false;
    };
  }

  @Override
  public List<Document<Definition>> detachedFrom(Uri realm, String username) {
    return consumers
        .definitions()
        .createdBy(realm, new Creator(Creator.Kind.USER, username))
        .stream()
        .map(it -> new Document<>(realm, it.name(), it.withoutCreator(), it.isPaused()))
        .toList();
  }

  @Override
  public void calleeChanged(Document<Definition> document) {
    DurableConsumer consumer = consumers.find(document.realm(), document.id());
    if (consumer != null && consumer.local().isOwned()) {
      consumer.local().calleeChanged();
      consumers.scheduler().storeChanged(consumer);
    }
  }

  /** Only an edit that gives a realm or a user one more consumer can exceed a limit. */
  private void checkLimits(List<Edit<Definition>> edits) {
    Set<Creator> gaining = new HashSet<>();
    for (Edit<Definition> edit : edits) {
      Creator creator = edit.document().content().creator();
      Document<Definition> before = edit.before();
      if (before == null || !before.content().creator().equals(creator)) {
        gaining.add(creator);
      }
    }
    if (gaining.isEmpty()) {
      return;
    }
    Uri realm = edits.getFirst().document().realm();
    List<Document<Definition>> all = Edit.resultIn(realm, edits);
    if (all.size() > settings.perRealm() && edits.stream().anyMatch(it -> it.before() == null)) {
      throw tooMany("realm " + realm, settings.perRealm(), "per-realm");
    }
    for (Creator creator : gaining) {
      if (creator.kind() == Creator.Kind.USER
          && all.stream().filter(it -> it.content().creator().equals(creator)).count()
              > settings.perUser()) {
        throw tooMany("user " + creator.name(), settings.perUser(), "per-user");
      }
    }
  }

  private static AdminException tooMany(String who, int limit, String key) {
    return new AdminException(
        "limit_exceeded",
        who + " has reached the limit of " + limit + " consumers (consumers." + key + ")");
  }

  @Override
  public Map<String, @Nullable Object> status(Document<Definition> document) {
    return ConsumerView.status(
        consumers, document.content(), consumers.snapshot(document.content()));
  }

  @Override
  public String statusFields() {
    return ConsumerView.SHAPE;
  }

  @Override
  public Map<String, @Nullable Object> view(Document<Definition> document, AdminCall call) {
    return view(document.content(), consumers.snapshot(document.content()), call);
  }

  @Override
  public String viewFields() {
    return "{match: string, created_by: string, protected: boolean, ...ConsumerProgress}";
  }

  Map<String, @Nullable Object> view(Definition consumer, Snapshot numbers, AdminCall call) {
    Uri procedure = consumer.document().procedure();
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("created_by", consumer.creator().name());
    view.put(
        "protected",
        call.realm().isSecurityEnabled()
            && consumers.definitions().protector(consumer.realm(), procedure) != null);
    view.putAll(ConsumerView.of(consumers, consumer, numbers));
    if (numbers.state().lastError() != null && access.maySeeErrorMessages(call, consumer)) {
      view.put("last_error", numbers.state().lastError());
    }
    return view;
  }
}
