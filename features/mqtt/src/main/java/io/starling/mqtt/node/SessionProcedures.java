package io.starling.mqtt.node;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Pages;
import io.starling.mqtt.persistent.Host;
import io.starling.mqtt.persistent.state.DelayedWill;
import io.starling.mqtt.persistent.state.Group;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.Progress;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.persistent.state.VersionVector;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The administration procedures {@code mqtt.session.*} and {@code mqtt.group.list}. */
public final class SessionProcedures {

  private static final String SESSIONS = "/realms/{realm}/mqtt/sessions";

  private static final String SESSION_SHAPE =
      """
      MqttSession {
        id: string, client_id: string, user: string | null, online: boolean, node: string | null,
        since: instant, expires: instant | null, subscriptions: integer,
        ...MqttQueue {queued: integer, queued_bytes: integer, oldest_age_ms: integer}
      }
      """;

  private static final String DETAILS_SHAPE =
      """
      MqttSessionDetails {
        ...MqttSession, in_flight: integer,
        filters: {filter: string, qos: integer, no_local: boolean}[],
        will: {topic: string, delay_seconds: integer} | null
      }
      """;

  private static final String GROUP_SHAPE =
      "MqttGroup {group: string, filter: string, members: integer, online: integer, ...MqttQueue}";

  /** A mailbox as it was on the store's thread. */
  private record Backlog(int messages, long bytes, long oldestAgeMillis, long inFlight) {

    static Backlog of(Host host, Mailbox mailbox) {
      StoredMessage oldest = mailbox.firstAfter(VersionVector.EMPTY);
      return new Backlog(
          mailbox.size(),
          mailbox.bytes(),
          oldest == null ? 0 : Math.max(0, host.latestMillis() - oldest.millis()),
          mailbox.progress().flights().stream()
              .filter(it -> it.step() != Progress.Step.DONE)
              .count());
    }

    void addTo(Map<String, @Nullable Object> view) {
      view.put("queued", (long) messages);
      view.put("queued_bytes", bytes);
      view.put("oldest_age_ms", oldestAgeMillis);
    }
  }

  private record Session(long id, SessionRecord record, Backlog backlog) {

    String name() {
      return HexFormat.of().toHexDigits(id);
    }
  }

  private final StoreThread sessions;
  private final StoreQueries queries;

  /** Creates the procedures for a node's store. */
  public SessionProcedures(StoreThread sessions) {
    this.sessions = sessions;
    this.queries = new StoreQueries(sessions);
  }

  /** Returns the declarations. */
  public List<AdminProcedure> all() {
    return List.of(
        ofRealm("mqtt.session.list", this::list)
            .returns(SESSION_SHAPE + "[]")
            .inPages()
            .keywords(text("user"), text("client_id"))
            .at("GET " + SESSIONS),
        ofRealm("mqtt.session.get", this::get, text("id"))
            .returns(DETAILS_SHAPE)
            .at("GET " + SESSIONS + "/{id}"),
        ofRealm("mqtt.session.delete", this::delete, text("id"))
            .returns("{id: string, client_id: string, discarded: integer}")
            .keywords(flag("force"))
            .tells("mqtt.session.deleted")
            .at("DELETE " + SESSIONS + "/{id}"),
        ofRealm("mqtt.group.list", this::groups)
            .returns(GROUP_SHAPE + "[]")
            .inPagesBy("group")
            .at("GET /realms/{realm}/mqtt/groups"));
  }

  private Object list(AdminCall call) {
    String user = call.textKeyword("user");
    String prefix = Objects.requireNonNullElse(call.textKeyword("client_id"), "");
    List<Session> found =
        find(
            call,
            (_, owner) ->
                owner.clientId().startsWith(prefix) && (user == null || user.equals(owner.user())));
    return Pages.of(call, found.stream(), Session::name, SessionProcedures::summary);
  }

  private Object get(AdminCall call) {
    Session session = named(call);
    Map<String, @Nullable Object> view = summary(session);
    view.put("in_flight", session.backlog().inFlight());
    view.put(
        "filters",
        session.record().clientSubscriptions().stream().map(SessionProcedures::view).toList());
    DelayedWill will = session.record().will();
    view.put(
        "will",
        will == null
            ? null
            : Map.of("topic", will.message().topic().name(), "delay_seconds", will.delaySeconds()));
    return view;
  }

  private Object delete(AdminCall call) {
    Session session = named(call);
    String clientId = session.record().owner().clientId();
    call.about(clientId);
    int queued = session.backlog().messages();
    if (queued > 0 && !call.flagKeyword("force")) {
      throw AdminException.unforced(
          "this deletion would discard "
              + queued
              + (queued == 1 ? " queued message" : " queued messages"));
    }
    CompletableFuture<Boolean> deleted = new CompletableFuture<>();
    long discarded = queries.ask(store -> store.delete(session.id(), deleted::complete));
    if (!StoreQueries.await(deleted)) {
      call.warn(
          "not all nodes have confirmed the deletion; unreachable nodes delete the session when"
              + " they return");
    }
    return Map.of("id", session.name(), "client_id", clientId, "discarded", discarded);
  }

  private Object groups(AdminCall call) {
    String realm = call.realm().uri().text();
    if (!sessions.isRunning()) {
      return List.of();
    }
    return queries.ask(
        store ->
            store.table().groups().stream()
                .filter(group -> queries.isCurrent(group.owner(), realm))
                .sorted(Comparator.comparing(group -> group.subscription().filter()))
                .map(group -> view(group, store.table().mailbox(group.id())))
                .toList());
  }

  /** Finds a session by its id, or by a client id that only one user has. */
  private Session named(AdminCall call) {
    String name = call.text(0);
    long wanted = name.matches("[0-9a-f]{16}") ? HexFormat.fromHexDigitsToLong(name) : 0;
    List<Session> found = find(call, (id, owner) -> id == wanted || owner.clientId().equals(name));
    if (found.isEmpty()) {
      throw new AdminException("no_such_session", "there is no stored MQTT session " + name);
    }
    return found.stream()
        .filter(session -> found.size() == 1 || session.id() == wanted)
        .findAny()
        .orElseThrow(
            () ->
                AdminException.invalid(
                    found.size()
                        + " users have the client id "
                        + name
                        + "; name the session by its id from 'starling mqtt session list'"));
  }

  private List<Session> find(AdminCall call, BiPredicate<Long, Owner> which) {
    return queries.find(
        call.realm().uri().text(),
        (id, record) -> which.test(id, record.owner()),
        (mailbox, record) ->
            new Session(mailbox.id(), record, Backlog.of(sessions.host(), mailbox)));
  }

  private static Map<String, @Nullable Object> summary(Session session) {
    SessionRecord record = session.record();
    long expires = record.expiresMillis();
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("id", session.name());
    view.put("client_id", record.owner().clientId());
    view.put("user", record.owner().user());
    view.put("online", record.state() == SessionRecord.State.ONLINE);
    view.put("node", record.node());
    view.put("since", Instant.ofEpochMilli(record.sinceMillis()).toString());
    view.put(
        "expires", expires == Long.MAX_VALUE ? null : Instant.ofEpochMilli(expires).toString());
    view.put("subscriptions", (long) record.clientSubscriptions().size());
    session.backlog().addTo(view);
    return view;
  }

  private static Map<String, Object> view(Subscription subscription) {
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("filter", subscription.filter());
    view.put("qos", (long) subscription.options().qos());
    view.put("no_local", subscription.options().noLocal());
    return view;
  }

  private Map<String, @Nullable Object> view(Group group, Mailbox mailbox) {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("group", group.subscription().group());
    view.put("filter", group.subscription().topicFilter());
    view.put("members", (long) group.size());
    view.put("online", group.online().count());
    Backlog.of(sessions.host(), mailbox).addTo(view);
    return view;
  }
}
