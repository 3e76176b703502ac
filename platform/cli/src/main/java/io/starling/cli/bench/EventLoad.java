package io.starling.cli.bench;

import io.starling.client.Event;
import io.starling.client.PublishRequest;
import io.starling.client.Subscription;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.SerializerFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A load of events. Each publisher keeps a fixed number of publications in flight, until all
 * subscribers of the topic have received them. This prevents a backlog, which would hide the
 * router's real throughput.
 *
 * <p>Publisher i publishes to the topics i, i + publishers and so on in turn. If there are fewer
 * topics than publishers, publishers share them. An event's arguments are the publisher's index,
 * the publication's ticket, and a string of the requested length.
 */
public final class EventLoad extends WindowedLoad {

  /**
   * The parameters of the load.
   *
   * @param prefix the URI prefix of the topics
   * @param publishers the number of publisher sessions, at least 1
   * @param topics the number of topics, at least 1
   * @param subscribers the number of subscriber sessions per topic, at least 1
   * @param window the publications in flight per publisher
   * @param acknowledge whether publications are acknowledged
   * @param payloadBytes the length of the string
   * @param publisherFormats the publishers' serializers, used in turn; empty if the router chooses
   * @param subscriberFormats likewise for each topic's subscribers
   * @param count the number of publications; 0 for no limit
   */
  public record Settings(
      String prefix,
      int publishers,
      int topics,
      int subscribers,
      int window,
      boolean acknowledge,
      int payloadBytes,
      List<SerializerFormat> publisherFormats,
      List<SerializerFormat> subscriberFormats,
      long count) {}

  private final Settings settings;
  private final PublishOptions options;
  private final List<Publisher> publishers = new ArrayList<>();
  private final List<WampClient> subscribers = new ArrayList<>();

  /** Takes ownership of {@code sessions}. */
  public EventLoad(Settings settings, Sessions sessions) {
    super(sessions, settings.payloadBytes(), settings.count());
    this.settings = settings;
    this.options = PublishOptions.DEFAULT.withAcknowledge(settings.acknowledge());
  }

  @Override
  public String scenario() {
    return "pubsub";
  }

  @Override
  public String operations() {
    return "events";
  }

  @Override
  public int messagesPerOperation() {
    return 1;
  }

  @Override
  public Map<String, Object> settings() {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("publishers", settings.publishers());
    all.put("topics", settings.topics());
    all.put("subscribers", settings.subscribers());
    all.put("window", settings.window());
    all.put("acknowledge", settings.acknowledge());
    all.put("payload_bytes", settings.payloadBytes());
    all.put("serializers", Formats.of(publishers.stream().map(one -> one.client).toList()));
    all.put("subscriber_serializers", Formats.of(subscribers));
    return all;
  }

  @Override
  public void open() {
    for (int topic = 0; topic < settings.topics(); topic++) {
      subscribers.addAll(sessions.open(settings.subscribers(), settings.subscriberFormats()));
    }
    List<WampClient> clients = sessions.open(settings.publishers(), settings.publisherFormats());
    for (int i = 0; i < clients.size(); i++) {
      List<String> topics =
          share(i, settings.publishers(), settings.topics()).mapToObj(this::topic).toList();
      Window window = new Window(settings.window(), settings.subscribers());
      publishers.add(new Publisher(i, clients.get(i), topics, window));
    }
    subscribe();
  }

  private void subscribe() {
    List<CompletableFuture<Subscription>> asked = new ArrayList<>();
    for (int i = 0; i < subscribers.size(); i++) {
      int receiver = i % settings.subscribers();
      asked.add(
          subscribers
              .get(i)
              .subscribe(topic(i / settings.subscribers()), event -> received(event, receiver)));
    }
    asked.forEach(Sessions::await);
  }

  private String topic(int number) {
    return settings.prefix() + ".topic." + number;
  }

  private void received(Event event, int receiver) {
    List<Object> args = event.args();
    if (args.size() == 3
        && args.get(0) instanceof Number publisher
        && args.get(1) instanceof Number ticket
        && args.get(2) instanceof String received
        && received.length() == text.length()
        && publisher.intValue() >= 0
        && publisher.intValue() < publishers.size()) {
      publishers.get(publisher.intValue()).received(ticket.longValue(), receiver);
    } else {
      tally.failed(Tally.WRONG_PAYLOAD, "an event did not come from the benchmark's publisher");
    }
  }

  @Override
  public void begin() {
    running = true;
    publishers.forEach(Publisher::fill);
  }

  @Override
  public void expire(long beforeNanos) {
    for (Publisher publisher : publishers) {
      for (Window.Loss loss : publisher.window.expire(beforeNanos)) {
        tally.lost(
            loss.receivers().size(),
            publisher.name(loss.number()) + ": not received by subscribers " + loss.receivers());
        budget.ended(1);
      }
      publisher.fill();
    }
  }

  @Override
  public int underWay() {
    return publishers.stream().mapToInt(publisher -> publisher.window.size()).sum();
  }

  private final class Publisher extends Sender {
    private final List<String> topics;

    Publisher(int index, WampClient client, List<String> topics, Window window) {
      super(index, client, window);
      this.topics = topics;
    }

    /** Describes a publication in a loss report. */
    String name(long number) {
      return "publication " + number + " of publisher " + index + " to " + topic(number);
    }

    private String topic(long number) {
      return topics.get((int) (number % topics.size()));
    }

    @Override
    void send(long ticket) {
      PublishRequest request =
          new PublishRequest(
              topic(Window.number(ticket)), options, List.of(index, ticket, text), Map.of());
      CompletableFuture<?> _ =
          client.publish(request).whenComplete((_, failure) -> published(ticket, failure));
    }

    /** Ends a failed publication. A successful one stays in flight until its events arrive. */
    private void published(long ticket, @Nullable Throwable failure) {
      if (failure == null) {
        return;
      }
      boolean isOurs = window.giveUp(ticket);
      if (failure instanceof WampException error) {
        tally.failed(error);
      } else {
        if (isOurs) {
          tally.lost(settings.subscribers(), name(Window.number(ticket)) + ": the session ended");
        }
        cutOff();
      }
      if (isOurs) {
        budget.ended(1);
        fill();
      }
    }

    void received(long ticket, int receiver) {
      long arrival = window.arrived(ticket, receiver, System.nanoTime());
      if (arrival == Window.UNEXPECTED) {
        tally.unexpected();
        return;
      }
      tally.latencies().record(Window.latencyNanos(arrival));
      if (Window.isLast(arrival)) {
        budget.ended(1);
        fill();
      }
    }
  }
}
