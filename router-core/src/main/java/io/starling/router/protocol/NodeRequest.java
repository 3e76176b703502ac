package io.starling.router.protocol;

import io.starling.router.diagnostics.traffic.Busiest;
import io.starling.router.history.api.Place;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.port.LinkOrder;
import io.starling.router.protocol.RecordCodec.Dict;
import io.starling.router.protocol.RecordCodec.Keywords;
import io.starling.router.protocol.RecordCodec.Spread;
import io.starling.router.protocol.RecordCodec.Trailing;
import io.starling.router.protocol.RequestType.Declared;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A request from one router to another. These records are the wire format: {@link RecordCodec}
 * sends their components in order, so a released record can only gain optional ones.
 *
 * @param <R> the reply. A record's components are its arguments; any other value is the only one
 */
@SuppressWarnings("ArrayRecordComponent") // Requests are never compared.
public sealed interface NodeRequest<R> {

  /** Returns the name under which the request travels. */
  default Uri procedure() {
    return RequestType.of(this).name();
  }

  /** Returns the encoded request. */
  default Payload payload() {
    return RecordCodec.encode(getClass(), this);
  }

  /** A reply without content. */
  record Done() {}

  /** Reports a loop's changed sessions to their guardian. A first report replaces all others. */
  @Declared("starling.nodes.guard")
  record Guard(
      long loop, long epoch, boolean isFirst, List<Long> gone, List<GuardedSession> changed)
      implements NodeRequest<Done> {}

  /** Asks in which epochs a dead process has reported its sessions to the receiver. */
  @Declared("starling.nodes.epochs")
  record Epochs(UUID process) implements NodeRequest<List<Epochs.OfLoop>> {
    public record OfLoop(long loop, long epoch) {}
  }

  /** Asks which sessions of one of the sender's loops were declared dead. */
  @Declared("starling.nodes.revive")
  record Revive(long loop) implements NodeRequest<List<Long>> {}

  /**
   * Waits until earlier messages of its realm, or of all realms, have reached all of the receiver's
   * loops.
   */
  @Declared(LinkOrder.FLUSH_REQUEST)
  record Flush() implements NodeRequest<Done> {}

  /** Waits until the sender has the realm's events that any loop of the receiver has sent. */
  @Declared("starling.nodes.fence")
  record Fence() implements NodeRequest<Done> {}

  /** Is answered without delay, after the earlier messages of its realm. */
  @Declared("starling.nodes.ping")
  record Ping() implements NodeRequest<Done> {}

  /** Drains a session, and returns its details if the receiver has it. */
  @Declared("starling.nodes.drain")
  record DrainSession(long session) implements NodeRequest<Map<?, ?>> {}

  /** Waits until the receiver's routes are active on the other nodes. */
  @Declared("starling.nodes.spread_routes")
  record SpreadRoutes() implements NodeRequest<Done> {}

  /** Repeats the authorizer's decisions, and returns whether all were confirmed in time. */
  @Declared("starling.nodes.reauthorize")
  record Reauthorize(@Keywords Map<String, ?> scope) implements NodeRequest<Boolean> {}

  /** Waits until a callee has room, and returns how many calls it can take. */
  @Declared("starling.nodes.vacancy")
  record Vacancy(long registration, long session) implements NodeRequest<Long> {}

  /** Offers a detached callee's call back to the caller's node. It has no reply. */
  @Declared("starling.nodes.stranded")
  record Stranded(long call) implements NodeRequest<Done> {}

  /** Waits until the receiver's subscribers keep up with a batch of events. */
  @Declared("starling.nodes.keep_up")
  record KeepUp(long batch) implements NodeRequest<Done> {}

  /** Asks which events the sender missed during an outage. Match policies are in upper case. */
  @Declared("starling.nodes.gaps")
  record Gaps() implements NodeRequest<Gaps.Page> {
    public record Page(@Spread List<Missed> gaps) {}

    public record Missed(Uri realm, String match, Uri uri, long events) {}
  }

  /** Reports dropped events. It has no reply, and its match policy is in upper case. */
  @Declared(LinkOrder.DROPPED_REQUEST)
  record Dropped(String match, Uri uri) implements NodeRequest<Done> {}

  /** Announces the deduplication id of an acknowledged publication. */
  @Declared("starling.nodes.publication_name")
  record PublicationName(@Spread Name name, long publication) implements NodeRequest<Done> {}

  /** Returns a publication or 0 for each deduplication id, or nothing if they are unconfirmed. */
  @Declared("starling.nodes.stored_ids")
  record StoredIds(List<String> publishers, List<Uri> topics, List<String> ids)
      implements NodeRequest<StoredIds.Found> {
    public record Found(@Spread List<Long> publications) {}
  }

  /** Asks for a checksum of each realm's retained events. */
  @Declared("starling.nodes.realms")
  record RetainedSums() implements NodeRequest<RetainedSums.All> {
    public record All(@Spread List<OfRealm> realms) {}

    public record OfRealm(Uri realm, long sum) {}
  }

  /** Asks for the retained events that a digest lacks. They are sent before the reply. */
  @Declared("starling.nodes.missing")
  record MissingRetained(
      List<Long> digest, Optional<Uri> after, @Trailing @Nullable Long incarnation)
      implements NodeRequest<MissingRetained.Rest> {
    public record Rest(List<Tombstone> removed, Optional<Uri> next) {}

    public record Tombstone(
        Uri topic, long stamp, long millis, @Trailing @Nullable Long revision) {}
  }

  /** Clears retained events up to a stamp. With a revision, it is a writer's removal. */
  @Declared("starling.nodes.clear_retained")
  record ClearRetained(Uri uri, Options options, long stamp)
      implements NodeRequest<ClearRetained.Cleared> {
    @Dict
    public record Options(
        @Nullable MatchPolicy match, @Nullable Boolean resetRevisions, @Nullable Long revision) {}

    public record Cleared(@Trailing @Nullable Long topics) {}
  }

  /** Waits until a topic's retained state is on disk. A removal has no stamp. */
  @Declared("starling.nodes.confirm_retained")
  record ConfirmRetained(Uri topic, Written event) implements NodeRequest<Boolean> {
    @Dict
    public record Written(@Nullable Long stamp) {}
  }

  /** A subscription, and the session that reads its history. */
  record Viewer(
      long subscription,
      MatchPolicy match,
      Uri uri,
      long session,
      String authid,
      String authrole) {}

  /** Finds publications in the receiver's history. */
  @Declared("starling.nodes.positions")
  record FindPositions(
      @Spread Viewer viewer, List<Long> publications, @Keywords Map<String, ?> query)
      implements NodeRequest<List<Optional<Long>>> {}

  /** Searches the receiver's history between two positions. */
  @Declared("starling.nodes.events")
  record FindEvents(@Spread Viewer viewer, Scope scope, @Keywords Map<String, ?> query)
      implements NodeRequest<List<FoundEvent>> {
    public record Scope(
        long after,
        long before,
        @Trailing @Nullable Long userCreatedMillis,
        @Trailing @Nullable Long incarnation,
        @Trailing @Nullable List<String> bindingGroups) {}
  }

  /** Asks what the receiver's histories contain. */
  @Declared("starling.nodes.history_contents")
  record ListHistories() implements NodeRequest<List<HistoryContents>> {}

  /** Clears a history, and returns the number of its events. */
  @Declared("starling.nodes.clear_history")
  record ClearHistory(Uri uri, String match) implements NodeRequest<Long> {}

  /** Stores replicas of durable events, and returns the number of the last one on disk. */
  @Declared("starling.nodes.history_copy")
  record CopyEvents(MatchPolicy match, Uri uri, byte[] events) implements NodeRequest<Long> {}

  /**
   * Asks for a node's next {@code credit} commits of a history. If the horizon is positive, the
   * node also pushes where its events up to that stamp end. It has no reply.
   */
  @Declared("starling.nodes.history_push_request")
  record RequestPushes(MatchPolicy match, Uri uri, long credit, long horizon)
      implements NodeRequest<Done> {}

  /** Carries committed events. The sender has no later ones up to the horizon. It has no reply. */
  @Declared("starling.nodes.history_push")
  record PushEvents(MatchPolicy match, Uri uri, byte[] runs, long horizon)
      implements NodeRequest<Done> {}

  /** Reports that the sender pushes no more events until the next request. It has no reply. */
  @Declared("starling.nodes.history_push_end")
  record EndPushes(MatchPolicy match, Uri uri) implements NodeRequest<Done> {}

  /** A durable history, a position in it, and about how many bytes to read from each log. */
  record PartRange(MatchPolicy match, Uri uri, Place position, long bytes) {}

  /** Events of other topics may be left out. A sender with marks also handles runs that rewind. */
  @Dict
  record PartOptions(
      @Nullable Long count,
      @Nullable MatchPolicy match,
      @Nullable Uri topic,
      @Nullable Boolean withMarks) {}

  /** Events in their format on disk, and whether their node announces its first event. */
  record HistoryPart(byte[] runs, @Trailing @Nullable Boolean announcesEvents) {}

  /** Reads the durable events after a position. */
  @Declared("starling.nodes.history_part")
  record ReadAfter(@Spread PartRange range, @Keywords PartOptions options)
      implements NodeRequest<HistoryPart> {}

  /** Reads a number of durable events before a position. */
  @Declared("starling.nodes.history_part_before")
  record ReadBefore(@Spread PartRange range, @Keywords PartOptions options)
      implements NodeRequest<HistoryPart> {}

  /** Finds the position after a publication in a durable history. */
  @Declared("starling.nodes.history_place")
  record FindPlace(MatchPolicy match, Uri uri, long publication)
      implements NodeRequest<Optional<Place>> {}

  /** Finds the end of a position's history, which was removed from its realm. */
  @Declared("starling.nodes.removed_history_end")
  record FindRemovedEnd(Place position) implements NodeRequest<Place> {}

  /** Returns a history's version once it differs from the known one, or when the time is up. */
  @Declared("starling.nodes.history_watch")
  record WatchHistory(MatchPolicy match, Uri uri, long known, long holdMillis)
      implements NodeRequest<Long> {}

  /** Lists a procedure's callees. The facts of each are its state, and then its refusal. */
  @Declared("starling.nodes.callees")
  record ListCallees(Uri uri) implements NodeRequest<List<ListCallees.Prospect>> {
    public record Prospect(long session, @Spread List<?> facts) {}
  }

  /** Lists the subscriptions of a user, session or MQTT client. */
  @Declared("starling.nodes.subscribers")
  record ListSubscribers(Uri topic, String client) implements NodeRequest<List<?>> {}

  /** Lists the realms that a user, session or MQTT client has joined. */
  @Declared("starling.nodes.realms_joined")
  record RealmsJoined(String client) implements NodeRequest<List<String>> {}

  /** Returns a session's age and routes if the receiver has it. */
  @Declared("starling.nodes.session")
  record InspectSession(long session, @Keywords Map<String, ?> options)
      implements NodeRequest<Map<?, ?>> {}

  /** Ranks the traffic of one realm, or of all. */
  @Declared("starling.traffic")
  record RankTraffic(@Trailing @Nullable Uri realm, @Keywords Map<String, ?> options)
      implements NodeRequest<List<RankTraffic.Row>> {
    public record Row(@Spread Busiest.Label label, @Spread List<Long> sums) {}
  }

  /** Fetches the new lines of a trace, which starts with the first request. */
  @Declared("starling.nodes.trace")
  record FetchTrace(@Keywords Map<String, ?> filter) implements NodeRequest<List<?>> {}

  /** Lists recently lost messages. */
  @Declared("starling.nodes.losses")
  record ListLosses() implements NodeRequest<List<?>> {}

  /** Lists recently refused logins. */
  @Declared("starling.nodes.refused_logins")
  record ListRefusedLogins() implements NodeRequest<List<?>> {}

  /** Fetches the report of the node or of a feature that the keyword "name" selects. */
  @Declared("starling.nodes.report")
  record FetchReport(@Keywords Map<String, ?> selection) implements NodeRequest<Object> {}
}
