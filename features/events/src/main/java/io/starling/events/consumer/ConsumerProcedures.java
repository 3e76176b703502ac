package io.starling.events.consumer;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Pages;
import io.starling.events.consumer.Definition.Creator;
import io.starling.events.consumer.Report.State;
import io.starling.kit.report.Subject;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.consumer.*}. */
final class ConsumerProcedures {

  private static final String PAUSED = "paused";
  private static final String TAKE_OVER = "take_over";
  private static final String FORCE = "force";

  /** What {@code get} adds to the settings. They are ignored, so its result can be loaded again. */
  private static final Set<String> STATUS_FIELDS =
      Set.of(
          "created_by",
          "protected",
          "node",
          "behind_since",
          "missed",
          "missed_by_cause",
          "waits",
          "last_error");

  private final Consumers consumers;
  private final SecretStore store;
  private final ConsumerSettings settings;
  private final ConsumerAccess access;

  ConsumerProcedures(
      Consumers consumers, SecretStore store, ConsumerSettings settings, ConsumerAccess access) {
    this.consumers = consumers;
    this.store = store;
    this.settings = settings;
    this.access = access;
  }

  /** Returns the procedures. */
  List<AdminProcedure> all() {
    String all = "/realms/{realm}/consumers";
    String one = all + "/{name}";
    return List.of(
        ofRealm("consumer.create", this::create, object("consumer"))
            .keywords(flag(TAKE_OVER), flag(FORCE))
            .tells("consumer.created")
            .at("POST " + all, "name"),
        ofRealm("consumer.list", this::list).inPages().at("GET " + all),
        ofRealm("consumer.get", call -> view(call, named(call)), text("name")).at("GET " + one),
        ofRealm("consumer.pause", call -> setPaused(call, true), text("name"))
            .tells("consumer.paused")
            .at("PUT " + one + "/paused"),
        ofRealm("consumer.resume", call -> setPaused(call, false), text("name"))
            .tells("consumer.resumed")
            .at("DELETE " + one + "/paused"),
        ofRealm("consumer.seek", this::seek, text("name"), text("start"))
            .tells("consumer.sought")
            .at("PUT " + one + "/start"),
        ofRealm("consumer.delete", this::delete, text("name"))
            .tells("consumer.deleted")
            .at("DELETE " + one));
  }

  // ---------------------------------------------------------------------------- changing

  /** Creates a consumer, or changes the named fields of one and keeps its position. */
  private Object create(AdminCall call) {
    Definition planned = plan(call);
    DurableConsumer known = consumers.find(planned.realm(), planned.name());
    Definition before = known == null ? null : known.definition();
    if (known != null && before != null && !call.flagKeyword(FORCE)) {
      Backlog.requireKept(consumers.source(), before, known.reported(before), planned.document());
    }
    Place start = before == null ? resolveStart(call.realm(), planned.document()) : null;
    Definition saved =
        store.change(
            writing -> {
              Definition next = plan(call); // The consumer may have changed during the lookup.
              if (start != null && consumers.find(next.realm(), next.name()) == null) {
                next = next.restartedAt(start, next.made());
              }
              writing.put(next.entry());
              return next;
            });
    warnAboutProtection(call, saved);
    return view(call, saved);
  }

  /** Returns the definition that a call of {@code create} asks for, if the caller may have it. */
  private Definition plan(AdminCall call) {
    Uri realm = call.realm().uri();
    Map<String, @Nullable Object> fields = call.dict(0);
    fields.keySet().removeAll(STATUS_FIELDS);
    Object paused = fields.remove(PAUSED);
    DurableConsumer known = consumers.find(realm, String.valueOf(fields.get("name")));
    Definition before = known == null ? null : known.definition();
    Definition next =
        before == null
            ? new Definition(
                realm,
                ConsumerDocument.of(fields),
                access.creator(call),
                ConsumerAccess.role(call),
                false,
                drawMade(),
                null,
                Definition.Pause.NONE)
            : edited(call, before, fields);
    next =
        switch (paused) {
          case null -> next;
          case Boolean flag -> next.withPaused(flag);
          default -> throw AdminException.invalid("paused: expected true or false");
        };
    check(call.realm(), next.document());
    if (consumers.hasLegacyNodes() && !next.document().suitsLegacyNodes()) {
      throw AdminException.invalid(
          "backoff, delay and not_before need the current version on all nodes; finish the upgrade"
              + " first");
    }
    if (before == null || !before.creator().equals(next.creator())) {
      checkLimits(realm, next.creator(), before == null);
    }
    CreatorRights rights = consumers.rightsOf(next);
    String refusal = rights.refusal();
    if (refusal != null) {
      throw new AdminException(AdminException.NOT_AUTHORIZED, refusal);
    }
    return next.withProtection(next.protects() || rights.mayProtect());
  }

  /**
   * Applies changed fields. An edit from the master realm keeps the creator, so it does not give a
   * user's consumer more permissions. Any other editor becomes the creator, and gains none either.
   */
  private Definition edited(
      AdminCall call, Definition before, Map<String, @Nullable Object> fields) {
    access.checkEdit(call, before);
    ConsumerDocument document = before.document().with(fields);
    String start = before.document().start();
    if (fields.get("start") != null && !document.start().equals(start)) {
      call.warn("start: ignored, because the consumer exists; use consumer seek to move it");
    }
    Definition next =
        before
            .withDocument(document.with(Map.of("start", start)))
            .withProtection(
                before.protects() && document.procedure().equals(before.document().procedure()));
    boolean keepsCreator =
        access.isFromMaster(call)
            && !call.flagKeyword(TAKE_OVER)
            && before.creator().kind() != Creator.Kind.REMOVED;
    return keepsCreator ? next : next.withCreator(access.creator(call), ConsumerAccess.role(call));
  }

  private static void check(Realm realm, ConsumerDocument document) {
    String mistake = document.mistake();
    if (mistake != null) {
      throw AdminException.invalid(mistake);
    }
    requireHistory(realm, document.match(), document.topic());
    if (document.deadLetter() != null) {
      requireHistory(realm, MatchPolicy.EXACT, document.deadLetter());
      if (TopicMatch.matches(document.match(), document.topic(), document.deadLetter())) {
        throw AdminException.invalid(
            "dead_letter: matches the consumer's topic, so it would get its own dead letters");
      }
    }
  }

  private void warnAboutProtection(AdminCall call, Definition saved) {
    Uri procedure = saved.document().procedure();
    String rival = consumers.definitions().rivalOf(saved);
    if (saved.protects() && rival != null) {
      call.warn(
          "consumer "
              + rival
              + " also calls "
              + procedure
              + "; a user's consumer now needs a grant on exactly that URI");
    } else if (!saved.protects() && rival == null) {
      call.warn(
          procedure
              + " is not protected against forged events, because "
              + saved.creator().name()
              + " has no grant of wamp.register on exactly that URI");
    }
  }

  /** The position names its history, so a history that is added later cannot hide its events. */
  private Place resolveStart(Realm realm, ConsumerDocument document) {
    HistorySettings history = requireHistory(realm, document.match(), document.topic());
    Place place = StartLookup.resolve(consumers.source(), realm.uri(), document);
    return place.equals(Place.START) ? place.in(history) : place;
  }

  private static long drawMade() {
    return ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
  }

  private static HistorySettings requireHistory(Realm realm, MatchPolicy match, Uri topic) {
    List<HistorySettings> durable =
        realm.effectiveRouting().histories().stream().filter(HistorySettings::durable).toList();
    HistorySettings history = Place.START.historyAmong(durable, match, topic);
    if (history == null) {
      throw new AdminException(
          "no_such_history",
          topic
              + " has no durable history; add one with: starling history set "
              + realm.uri()
              + " "
              + topic
              + " --durable");
    }
    return history;
  }

  private void checkLimits(Uri realm, Creator creator, boolean isNew) {
    Definitions all = consumers.definitions();
    if (isNew && all.count(realm) >= settings.perRealm()) {
      throw tooMany("realm " + realm, settings.perRealm(), "per-realm");
    }
    if (creator.kind() == Creator.Kind.USER && all.count(realm, creator) >= settings.perUser()) {
      throw tooMany("user " + creator.name(), settings.perUser(), "per-user");
    }
  }

  private static AdminException tooMany(String who, int limit, String key) {
    return new AdminException(
        "limit_exceeded",
        who + " has reached the limit of " + limit + " consumers (consumers." + key + ")");
  }

  private @Nullable Object setPaused(AdminCall call, boolean isPaused) {
    change(call, definition -> definition.withPaused(isPaused));
    return null;
  }

  private Object seek(AdminCall call) {
    String requested = String.valueOf(call.value(1));
    if (requested.isEmpty()) { // In a document, this would stand for the default.
      throw AdminException.invalid("start: " + Start.FORMS);
    }
    Map<String, @Nullable Object> start = Map.of("start", requested);
    ConsumerDocument document = operable(call).document().with(start);
    String excess = document.excessSize();
    if (excess != null) {
      throw AdminException.invalid(excess);
    }
    Place position = resolveStart(call.realm(), document);
    Definition moved =
        change(
            call,
            old -> old.withDocument(old.document().with(start)).restartedAt(position, drawMade()));
    return view(call, moved);
  }

  private Definition change(AdminCall call, UnaryOperator<Definition> change) {
    return store.change(
        writing -> {
          Definition next = change.apply(operable(call));
          writing.put(next.entry());
          return next;
        });
  }

  private @Nullable Object delete(AdminCall call) {
    Subject subject = operable(call).subject();
    store.change(
        writing -> {
          Uri realm = call.realm().uri();
          String name = operable(call).name();
          writing.remove(realm, Definition.KIND, name);
          DurableConsumer consumer = consumers.find(realm, name);
          Set<String> nodes = consumer == null ? Set.of() : consumer.reports().keySet();
          nodes.forEach(node -> writing.remove(realm, Report.KIND, Report.id(name, node)));
          return true;
        });
    consumers.losses().forget(subject);
    return null;
  }

  /** Returns the consumer that a call names, if the caller may pause, seek or delete it. */
  private Definition operable(AdminCall call) {
    Definition consumer = named(call);
    access.checkOperation(call, consumer);
    return consumer;
  }

  // ---------------------------------------------------------------------------- telling

  private Definition named(AdminCall call) {
    DurableConsumer found = consumers.find(call.realm().uri(), call.text(0));
    Definition definition = found == null ? null : found.definition();
    if (definition == null) {
      throw new AdminException("no_such_consumer", "there is no consumer " + call.text(0));
    }
    return definition;
  }

  private Object list(AdminCall call) {
    List<Definition> all = consumers.definitions().in(call.realm().uri());
    return Pages.ofFew(call, all.stream().map(each -> view(call, each)).toList(), "name");
  }

  private Map<String, @Nullable Object> view(AdminCall call, Definition definition) {
    Map<String, @Nullable Object> view = definition.document().write();
    DurableConsumer consumer = consumers.find(definition.realm(), definition.name());
    Report report = consumer == null ? null : consumer.latest();
    State state = report == null ? State.NEW : report.state();
    Uri procedure = definition.document().procedure();
    String error = state.lastError();
    view.put("created_by", definition.creator().name());
    view.put(
        "protected",
        call.realm().isSecurityEnabled()
            && consumers.definitions().protector(definition.realm(), procedure) != null);
    view.put(PAUSED, definition.isPaused());
    view.put(
        "node", definition.isPaused() || consumer == null ? null : consumers.owner(consumer.id()));
    view.put(
        "behind_since",
        state.behindSince() == 0 ? null : Instant.ofEpochMilli(state.behindSince()).toString());
    Map<String, Long> missed = new TreeMap<>(consumers.losses().byCause(definition.subject()));
    if (state.legacyMissed() > 0) {
      missed.merge(Missed.EXPIRED.label(), state.legacyMissed(), Long::sum);
    }
    view.put("missed", missed.values().stream().mapToLong(Long::longValue).sum());
    view.put("missed_by_cause", missed);
    view.put(
        "waits",
        switch (definition.pause()) {
          case NONE -> state.waits();
          case BY_OPERATOR -> "until it is resumed";
          case BY_WORKER -> ConsumerAlarms.PAUSED_BY_WORKER;
        });
    view.put(
        "last_error",
        error == null || access.maySeeErrorMessages(call, definition)
            ? error
            : ErrorText.withoutMessage(error));
    return view;
  }
}
