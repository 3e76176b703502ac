package io.starling.client;

import static io.starling.client.RouterValues.field;

import io.starling.client.mapping.ReceivedArguments;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.uri.MatchPolicy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Consecutive events of a durable topic; see {@link WampClient#history}. Immutable. */
public final class HistoryPage {

  record Query(ClientCore core, String topic, MatchPolicy match, int last) {

    CompletableFuture<HistoryPage> read(String before) {
      Map<String, Object> keywords =
          Map.of("match", match.wireName(), "last", last, "before", before);
      CallRequest request =
          CallRequest.to("starling.topic.history").withArgs(topic).withKwargs(keywords);
      PendingCall call = core.verbs().call(request.withIdempotent());
      return call.result().thenApply(it -> new HistoryPage(this, (Map<?, ?>) it.args().getFirst()));
    }
  }

  private final Query query;
  private final Map<?, ?> page;
  private final List<StoredEvent> events;
  private final boolean isIncomplete;

  private HistoryPage(Query query, Map<?, ?> page) {
    this.query = query;
    this.page = page;
    List<Map<?, ?>> all = field(page, "events");
    // Null stands for arguments that this client's serializer cannot carry.
    this.events = all.stream().filter(it -> !it.containsValue(null)).map(this::event).toList();
    this.isIncomplete = events.size() < all.size() || Boolean.TRUE.equals(page.get("incomplete"));
  }

  private StoredEvent event(Map<?, ?> stored) {
    List<Object> args = RouterValues.args(stored);
    Map<String, Object> kwargs = RouterValues.kwargs(stored);
    return new StoredEvent(
        field(stored, "topic"),
        field(stored, "publication"),
        field(stored, "position"),
        field(stored, "details"),
        new ReceivedArguments(Payload.of(args, kwargs), query.core.mapper()),
        kwargs);
  }

  /** Returns the events, oldest first. */
  public List<StoredEvent> events() {
    return events;
  }

  /** Returns the position before the first event. */
  public String before() {
    return field(page, "before");
  }

  /** Returns the position after the last event. */
  public String after() {
    return field(page, "after");
  }

  /** Returns whether there are events before this page. */
  public boolean hasOlder() {
    return field(page, "has_older");
  }

  /** Returns whether events may be missing, for example because a node is unreachable. */
  public boolean isIncomplete() {
    return isIncomplete;
  }

  /** Reads the page before this one. */
  public CompletableFuture<HistoryPage> older() {
    return query.read(before());
  }

  /** Subscribes to all events after this page, including the client's own. */
  public CompletableFuture<Subscription> follow(EventHandler handler) {
    Map<String, Object> own =
        Map.of(SubscribeOptions.SEPARATE, true, SubscribeOptions.INCLUDE_OWN, true);
    SubscribeRequest request =
        SubscribeRequest.to(query.topic).withMatch(query.match).withAttributes(own);
    return query.core.verbs().subscribe(request.withAfter(after()), handler);
  }
}
