package io.starling.mqtt.node;

import io.starling.administration.Check;
import io.starling.administration.Explainer;
import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.persistent.Publication;
import io.starling.mqtt.persistent.SessionStore;
import io.starling.mqtt.persistent.state.Group;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.topic.Topic;
import io.starling.mqtt.topic.TopicFilter;
import io.starling.router.port.Fate;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains to {@code starling why event} what the queues of sessions and groups do with an event.
 */
public final class QueueExplainer implements Explainer {

  /** A user can have a whole fleet of sessions. */
  private static final int QUEUES_MAX = 20;

  /** A queue counts as full if it has no room for a payload of this size. */
  private static final int SAMPLE_BYTES = 1024;

  private final StoreQueries queries;

  /** Creates the explainer for a node's store. */
  public QueueExplainer(StoreThread sessions) {
    this.queries = new StoreQueries(sessions);
  }

  @Override
  public List<String> waitingFor(Uri realm, Set<String> users) {
    Map<String, Integer> queued = new TreeMap<>();
    queries
        .find(
            realm.text(),
            (_, record) -> record.owner().user() != null && users.contains(record.owner().user()),
            (mailbox, record) ->
                Map.entry(Objects.requireNonNull(record.owner().user()), mailbox.size()))
        .forEach(session -> queued.merge(session.getKey(), session.getValue(), Integer::sum));
    return queued.entrySet().stream()
        .filter(user -> user.getValue() > 0)
        .map(user -> user.getValue() + " queued MQTT messages of user " + user.getKey())
        .toList();
  }

  @Override
  public List<Queue> queues(Uri realm, Uri uri, String subscriber, Receivers receivers) {
    Topic topic = Topic.of(uri);
    if (topic == null || !queries.sessions().isRunning()) {
      return List.of();
    }
    var sample = new MqttMessage(topic, 1, false, MessageProperties.NONE, new byte[SAMPLE_BYTES]);
    int incarnation = queries.sessions().host().incarnation(realm.text());
    var publication =
        new Publication(realm.text(), incarnation, 0, sample, receivers, 0, false, null);
    return queries.ask(
        store -> {
          Forecast forecast =
              new Forecast(
                  store,
                  uri,
                  store.intake().forecast(publication),
                  session -> queries.sessions().host().mayRead(session, uri),
                  outage(store));
          return queries.stream(
                  realm.text(), (_, record) -> isNamed(record, subscriber), forecast::explain)
              .flatMap(queues -> queues)
              .sorted(Comparator.comparing(queue -> !queue.check().holds()))
              .limit(QUEUES_MAX)
              .toList();
        });
  }

  /** Returns why no queue can confirm a message at the moment, or null. */
  private @Nullable Check outage(SessionStore store) {
    if (store.failure() != null) {
      return Check.fails(
          "queue",
          "MQTT queues are not accepting messages: " + store.failure(),
          "see `starling alarm list`");
    }
    return store.isIsolated() && queries.sessions().settings().minReplicas() > 1
        ? Check.fails(
            "replicas",
            "no second node is reachable, but mqtt.sessions.min-replicas requires one",
            "start another node, or remove lost nodes as the alarm node_down describes")
        : null;
  }

  @Override
  public List<Check> onMissingSubscription(Uri realm, Uri topic, String subscriber) {
    List<Stream<Check>> inactive =
        queries.find(
            realm.text(),
            (_, record) -> isOnline(record) && isNamed(record, subscriber),
            (_, record) ->
                record.clientSubscriptions().stream()
                    .filter(stored -> !stored.isShared() && matches(stored, topic))
                    .map(stored -> inactive(record, stored)));
    return inactive.stream().flatMap(checks -> checks).limit(1).toList();
  }

  private static Check inactive(SessionRecord record, Subscription stored) {
    return Check.fails(
        "subscription",
        "the stored subscription "
            + stored.filter()
            + " of client "
            + record.owner().clientId()
            + " is inactive, because it was forbidden when the client connected",
        "grant wamp.subscribe on the topics of the filter");
  }

  private static boolean matches(Subscription subscription, Uri topic) {
    TopicFilter pattern = subscription.pattern();
    return PatternTable.<Subscription>empty()
        .put(pattern.match(), pattern.uri(), subscription)
        .matchesAny(topic);
  }

  private static boolean isNamed(SessionRecord record, String name) {
    return name.equals(record.owner().clientId())
        || name.equals(record.owner().user())
        || (isOnline(record) && name.equals(Long.toString(record.routerSession())));
  }

  private static boolean isOnline(SessionRecord record) {
    return record.state() == SessionRecord.State.ONLINE;
  }

  /**
   * The store's decision on one event.
   *
   * @param hasRoom by the id of each session and group that the event matches
   * @param mayRead whether a session's grants let the event pass its filtered subscriptions
   * @param outage why no queue can confirm it, or null
   */
  private record Forecast(
      SessionStore store,
      Uri topic,
      Map<Long, Boolean> hasRoom,
      Predicate<Mailbox> mayRead,
      @Nullable Check outage) {

    /** The router explains a connected client's own subscriptions, unless its queue fails. */
    Stream<Queue> explain(Mailbox mailbox, SessionRecord record) {
      List<Subscription> matching =
          record.clientSubscriptions().stream().filter(it -> matches(it, topic)).toList();
      Stream<Queue> groups =
          matching.stream()
              .filter(Subscription::isShared)
              .map(shared -> ofGroup(mailbox, record, shared));
      Subscription own =
          matching.stream()
              .filter(subscription -> !subscription.isShared())
              .max(Comparator.comparingInt(subscription -> subscription.options().qos()))
              .orElse(null);
      boolean isExplained =
          isOnline(record)
              ? !hasRoom.containsKey(mailbox.id()) || (hasRoom.get(mailbox.id()) && outage == null)
              : own == null && !matching.isEmpty();
      return isExplained
          ? groups
          : Stream.concat(Stream.of(ofSession(mailbox, record, own)), groups);
    }

    private Queue ofSession(Mailbox mailbox, SessionRecord record, @Nullable Subscription own) {
      String client = describe(record);
      Check check;
      if (own == null) {
        String filters =
            record.clientSubscriptions().stream()
                .map(Subscription::filter)
                .collect(Collectors.joining(", "));
        String text = client + " has subscribed to " + (filters.isEmpty() ? "nothing" : filters);
        check = Check.fails("subscription", text, Fate.NO_SUBSCRIPTION);
      } else if (!mayRead.test(mailbox)) {
        check = withheld(record, own);
      } else if (own.options().qos() == 0) {
        check =
            Check.fails(
                "subscription",
                client + " has subscribed to " + own.filter() + " with QoS 0, which is not queued",
                "subscribe with QoS 1 or 2");
      } else {
        check =
            admission(
                mailbox,
                client,
                client
                    + " has a persistent session with "
                    + own.filter()
                    + ", which queues QoS 1 and 2 messages");
      }
      return queue(record, check, "is queued for", isOnline(record) ? record.routerSession() : 0);
    }

    private Queue ofGroup(Mailbox member, SessionRecord record, Subscription shared) {
      long id = record.owner().groupId(shared);
      Group group = Objects.requireNonNull(store.table().group(id));
      String text =
          describe(record)
              + " is in the group "
              + shared.filter()
              + ", in which one online member gets each message; members online: "
              + group.online().count()
              + " of "
              + group.size();
      Check check =
          mayRead.test(member)
              ? admission(store.table().mailbox(id), "the group " + shared.filter(), text)
              : withheld(record, shared);
      return queue(record, check, "goes to one member of the group of", 0);
    }

    private static Check withheld(SessionRecord record, Subscription filtered) {
      String text = describe(record) + " has subscribed to " + filtered.filter();
      return Check.fails("right", text + ", but may not receive the topic", Fate.NOT_AUTHORIZED);
    }

    private Check admission(Mailbox mailbox, String owner, String success) {
      Boolean fits = hasRoom.get(mailbox.id());
      if (fits == null) {
        return Check.fails(
            "lists", owner + " is excluded by the publication's receiver lists", Fate.NOT_LISTED);
      }
      if (outage != null) {
        return outage;
      }
      String length = "; messages in the queue: " + mailbox.size();
      return fits
          ? Check.passes("queue", success + length)
          : Check.fails(
              "queue",
              "the queue of " + owner + " has no room for a message of 1 KiB" + length,
              "let a client read the queue, or raise the limits in mqtt.sessions");
    }

    private static Queue queue(SessionRecord record, Check check, String arrival, long session) {
      return new Queue(
          Objects.requireNonNullElse(record.owner().user(), "anonymous"), session, check, arrival);
    }

    private static String describe(SessionRecord record) {
      return (isOnline(record) ? "client " : "the offline client ") + record.owner().clientId();
    }
  }
}
