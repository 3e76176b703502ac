package io.starling.events.consumer;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Pages;
import io.starling.events.consumer.Definition.Creator;
import io.starling.events.consumer.Report.State;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.Principal.Rights;
import io.starling.security.directory.Realm;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.consumer.*}. */
final class ConsumerProcedures {

  private final Consumers consumers;
  private final SecretStore store;
  private final ConsumerSettings settings;
  private final Uri masterRealm;

  ConsumerProcedures(
      Consumers consumers, SecretStore store, ConsumerSettings settings, Uri masterRealm) {
    this.consumers = consumers;
    this.store = store;
    this.settings = settings;
    this.masterRealm = masterRealm;
  }

  /** Returns the procedures. */
  List<AdminProcedure> all() {
    String all = "/realms/{realm}/consumers";
    String one = all + "/{name}";
    return List.of(
        ofRealm("consumer.create", this::create, object("consumer"))
            .tells("consumer.created")
            .at("POST " + all, "name"),
        ofRealm("consumer.list", this::list).inPages().at("GET " + all),
        ofRealm("consumer.get", call -> view(named(call)), text("name")).at("GET " + one),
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

  /** Makes a consumer, or changes what is said of one, which goes on where it is. */
  private Object create(AdminCall call) {
    ConsumerDocument document = ConsumerDocument.read(given(call.dict(0)));
    Realm realm = call.realm();
    requireHistory(realm, document.match(), document.topic());
    if (document.deadLetter() != null) {
      requireHistory(realm, MatchPolicy.EXACT, document.deadLetter());
      if (TopicMatch.matches(document.match(), document.topic(), document.deadLetter())) {
        throw new IllegalArgumentException(
            "dead_letter: the consumer would get its own dead letters, since its topic matches");
      }
    }
    Creator creator = creatorIn(call);
    Definition made =
        store.change(
            writing -> {
              DurableConsumer known = consumers.find(realm.uri(), document.name());
              Definition before = known == null ? null : known.definition();
              if (before == null || !before.creator().equals(creator)) {
                checkLimits(realm.uri(), creator, before == null);
              }
              Definition next =
                  new Definition(
                      realm.uri(),
                      document,
                      creator,
                      before == null ? drawMade() : before.made(),
                      before != null && before.isPaused());
              String refusal = consumers.rightsOf(next).refusal();
              if (refusal != null) { // Or it would keep others from calling any procedure.
                throw new AdminException(AdminException.NOT_AUTHORIZED, refusal);
              }
              writing.put(next.entry());
              return next;
            });
    consumers.awaitBegin(made);
    return view(Objects.requireNonNull(consumers.find(realm.uri(), document.name())));
  }

  private static Map<String, Object> given(Map<String, @Nullable Object> document) {
    Map<String, Object> given = new LinkedHashMap<>();
    document.forEach(
        (key, value) -> {
          if (value != null) {
            given.put(key, value);
          }
        });
    return given;
  }

  private static long drawMade() {
    return ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
  }

  private static void requireHistory(Realm realm, MatchPolicy match, Uri topic) {
    boolean isDurable =
        realm.effectiveRouting().histories().stream()
            .filter(HistorySettings::durable)
            .anyMatch(history -> TopicMatch.covers(history.match(), history.uri(), match, topic));
    if (!isDurable) {
      throw new AdminException(
          "no_such_history",
          "no durable history has the events of "
              + topic
              + "; add one with: starling history set "
              + realm.uri()
              + " "
              + topic
              + " --durable");
    }
  }

  private Creator creatorIn(AdminCall call) {
    Rights rights = call.call().principal().rights();
    if (call.call().realm().equals(masterRealm)) {
      return new Creator(Creator.Kind.ADMINISTRATOR, rights.subject());
    }
    if (rights.isVouched() || call.realm().user(rights.subject()) == null) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "only a user of the realm may, since a consumer has the user's rights");
    }
    return new Creator(Creator.Kind.USER, rights.subject());
  }

  private void checkLimits(Uri realm, Creator creator, boolean isNew) {
    List<Definition> others = consumers.definitions(realm).toList();
    long own = others.stream().filter(each -> each.creator().equals(creator)).count();
    if (isNew && others.size() >= settings.perRealm()) {
      throw tooMany("the realm " + realm, settings.perRealm(), "per-realm");
    }
    if (creator.kind() == Creator.Kind.USER && own >= settings.perUser()) {
      throw tooMany(creator.name(), settings.perUser(), "per-user");
    }
  }

  private static AdminException tooMany(String who, int most, String key) {
    return new AdminException(
        "limit_exceeded", who + " has " + most + " consumers: no more by consumers." + key);
  }

  private @Nullable Object setPaused(AdminCall call, boolean isPaused) {
    change(call, definition -> definition.withPaused(isPaused));
    return null;
  }

  private Object seek(AdminCall call) {
    Definition moved =
        change(
            call,
            definition -> {
              Map<String, Object> document = given(definition.document().write());
              document.put("start", String.valueOf(call.value(1)));
              return new Definition(
                  definition.realm(),
                  ConsumerDocument.read(document),
                  definition.creator(),
                  drawMade(),
                  definition.isPaused());
            });
    consumers.awaitBegin(moved);
    return view(named(call));
  }

  private Definition change(AdminCall call, UnaryOperator<Definition> change) {
    return store.change(
        writing -> {
          Definition next = change.apply(Objects.requireNonNull(named(call).definition()));
          writing.put(next.entry());
          return next;
        });
  }

  private @Nullable Object delete(AdminCall call) {
    store.change(
        writing -> {
          DurableConsumer consumer = named(call);
          Uri realm = consumer.id().realm();
          String name = consumer.id().name();
          writing.remove(realm, Definition.KIND, name);
          consumer
              .reports()
              .keySet()
              .forEach(node -> writing.remove(realm, Report.KIND, Report.id(name, node)));
          return true;
        });
    return null;
  }

  // ---------------------------------------------------------------------------- telling

  private DurableConsumer named(AdminCall call) {
    DurableConsumer found = consumers.find(call.realm().uri(), call.text(0));
    if (found == null) {
      throw new AdminException("no_such_consumer", "there is no consumer " + call.text(0));
    }
    return found;
  }

  private Object list(AdminCall call) {
    return Pages.ofFew(
        call,
        consumers.all().stream()
            .filter(each -> each.id().realm().equals(call.realm().uri()))
            .filter(each -> each.definition() != null)
            .sorted(Comparator.comparing(each -> each.id().name()))
            .map(this::view)
            .toList(),
        "name");
  }

  private Map<String, @Nullable Object> view(DurableConsumer consumer) {
    Definition definition = Objects.requireNonNull(consumer.definition());
    Map<String, @Nullable Object> view = definition.document().write();
    Report report = consumer.latest();
    State state = report == null ? State.NEW : report.state();
    view.put("created_by", definition.creator().name());
    view.put("paused", definition.isPaused());
    view.put("node", report == null || report.hasLeft() ? null : report.node());
    view.put(
        "behind_since",
        state.behindSince() == 0 ? null : Instant.ofEpochMilli(state.behindSince()).toString());
    view.put("missed", state.missed().total());
    view.put("missed_by_cause", state.missed().byCause());
    view.put("waits", definition.isPaused() ? "until it is resumed" : state.waits());
    view.put("last_error", state.lastError());
    return view;
  }
}
