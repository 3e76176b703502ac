package io.starling.router.broker;

import io.starling.router.diagnostics.traffic.Traffic.Measure;
import io.starling.router.history.Histories;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.NamedPublications;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.memory.NamedPublications.Named;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.router.meta.MetaEvents;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Counter;
import io.starling.router.port.Fate;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.Limits;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Retained;
import io.starling.router.port.RoutingSettings;
import io.starling.router.port.Span;
import io.starling.router.port.Told;
import io.starling.router.port.Tracer;
import io.starling.router.realm.Decision;
import io.starling.router.realm.Errors;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.TopicFilters;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles PUBLISH and the router's own events, for one realm on one loop.
 *
 * <p>Threads: belongs to one loop.
 */
final class Publications implements MetaEvents {

  private final Loop loop;
  private final Rules rules;
  private final Topics topics;
  private final RetainedEvents retained;
  private final Repetitions repetitions;
  private final Recorder recorder;
  private final DurableExclusions exclusions;
  private final IdLookup lookup;
  private final Limits limits;
  private final OutletFeed outlet;
  private final Deliveries deliveries;
  private final SlowedPublishers slowed;
  private final RetainedWrites writes;
  private final AnswerOrder answers = new AnswerOrder();

  Publications(
      Loop loop,
      Rules rules,
      Topics topics,
      RetainedEvents retained,
      Histories histories,
      NamedPublications named,
      OutletFeed outlet,
      Deliveries deliveries) {
    this.loop = loop;
    this.rules = rules;
    this.topics = topics;
    this.retained = retained;
    this.repetitions = new Repetitions(loop, named);
    this.recorder = new Recorder(loop, histories);
    this.exclusions = new DurableExclusions(recorder);
    this.lookup = new IdLookup(loop, named, repetitions, recorder);
    this.limits = loop.limits();
    this.outlet = outlet;
    this.deliveries = deliveries;
    this.slowed = new SlowedPublishers(loop);
    this.writes = new RetainedWrites(loop, topics.clusterName(), retained, histories);
  }

  /** Registers the handlers for other nodes' requests. */
  void addTo(MetaProcedures procedures) {
    repetitions.addTo(procedures);
    lookup.addTo(procedures);
    writes.addTo(procedures);
  }

  /** Skips stored writes, because their event does not prove that the value was stored. */
  CompletableFuture<?> lookUpIds(Peer publisher, List<Publish> planned) {
    RoutingSettings routing = rules.settings().routing();
    return lookup.lookUp(
        planned.stream()
            .filter(it -> isOpenToPublishers(it.topic()) && !RetainedWrites.isStored(it.options()))
            .flatMap(
                it ->
                    Stream.ofNullable(
                        Name.of(
                            publisher.principal(), it.topic(), it.options().attributes(), routing)))
            .toList());
  }

  /**
   * Handles PUBLISH.
   *
   * @param batch waits for slow subscribers instead of dropping the event; null for none
   */
  void publish(Peer publisher, Publish request, @Nullable IngressBatch batch) {
    PublishOptions options = request.options();
    if (rules.endsForPassthru(
        publisher, Role.PUBLISHER, options.passthru(), request, "PUBLISH.Options")) {
      return;
    }
    Uri refusal = refusal(publisher, request);
    if (refusal != null) {
      refuse(publisher, request, failure(refusal, request.topic()));
      return;
    }
    Publication publication = publication(publisher, request, batch);
    Name name =
        Name.of(
            publisher.principal(),
            publication.topic(),
            options.attributes(),
            rules.settings().routing());
    Named first = name == null ? null : repetitions.first(name, publication.id());
    long id = first == null ? publication.id() : first.id();
    Confirmation confirmation =
        options.acknowledge()
            ? new Confirmation(
                publisher,
                request.request(),
                id,
                answers,
                () -> {
                  if (name != null) {
                    repetitions.tellOthers(name, id);
                  }
                })
            : null;
    if (name != null && first != null && id != publication.id()) {
      tell(publisher, request, 0, Fate.REPEATED);
      restoreValue(publication, options, name, first);
      if (confirmation != null) {
        writes.confirm(request.topic(), options, true, confirmation);
      }
      repeat(publication, name, first, confirmation);
      return;
    }
    Failure failure = admit(publication, options, first, confirmation);
    if (failure != null) {
      release(name, first);
      refuse(publisher, request, failure);
      return;
    }
    count(publication);
    if (loop.isObserved(rules.settings().uri())) {
      tell(publisher, request, id, hasReceiver(request) ? Fate.RECEIVED : Fate.NO_SUBSCRIPTION);
    }
    slowed.published(publisher);
    try {
      carryOut(writes.unlessCrowded(publication), options, name, confirmation);
    } catch (RuntimeException | OutOfMemoryError bug) {
      release(name, first);
      throw bug;
    }
  }

  /** Frees the id of a publication that failed, so that its retry is not dropped as a duplicate. */
  private void release(@Nullable Name name, @Nullable Named first) {
    if (name != null && first != null) {
      repetitions.refused(name);
      first.refused();
    }
  }

  /** Offers a publication to the outlet, unless it is refused. Returns the refusal, or null. */
  private @Nullable Failure admit(
      Publication publication,
      PublishOptions options,
      @Nullable Named first,
      @Nullable Confirmation confirmation) {
    Failure refusal = writes.refusal(publication, options);
    if (refusal != null) {
      return refusal;
    }
    if (RetainedWrites.isRemoval(options)) {
      if (first != null) {
        first.elsewhere().complete(null);
      }
      return null;
    }
    if (hasRoom(publication) && outlet.offer(publication, first, confirmation)) {
      return null;
    }
    return recorder.isLeaving()
        ? Failure.LEAVING
        : failure(WampUris.UNAVAILABLE, publication.topic());
  }

  private void carryOut(
      Publication publication,
      PublishOptions options,
      @Nullable Name name,
      @Nullable Confirmation confirmation) {
    boolean isRemoval = RetainedWrites.isRemoval(options);
    boolean isStored = RetainedWrites.isStored(options);
    long position = isRemoval ? 0 : remember(publication, name, options, confirmation);
    boolean hadRoom =
        position != 0
            || isRemoval
            || Retention.isRemoval(options.attributes(), publication.payload());
    if (confirmation != null && !isStored) {
      confirm(publication.topic(), options, name, hadRoom, confirmation);
    }
    if (isRemoval) {
      writes.remove(publication);
    } else {
      deliveries.route(publication, position);
    }
    // After routing, so that other nodes get the event for their subscribers before its replica.
    if (confirmation != null && isStored) {
      confirm(publication.topic(), options, name, hadRoom, confirmation);
    }
  }

  private void confirm(
      Uri topic,
      PublishOptions options,
      @Nullable Name name,
      boolean hadRoom,
      Confirmation confirmation) {
    if (!writes.confirm(topic, options, hadRoom, confirmation) && name != null) {
      repetitions.refused(name);
    }
    confirmation.end();
  }

  /**
   * Retains a duplicate's value, because a crash can lose the value while the history keeps the
   * event and recognizes the retry. Skips long-lived ids, whose duplicates may be days old.
   */
  private void restoreValue(Publication duplicate, PublishOptions options, Name name, Named first) {
    if (options.retain()
        && !RetainedWrites.isRemoval(options)
        && !first.isWitnessed()
        && !name.isLongLived()) {
      writes.retainAgain(duplicate.with(first.id(), duplicate.retained()));
    }
  }

  private boolean hasReceiver(Publish request) {
    Uri topic = request.topic();
    return isHeard(topic)
        || outlet.wants(topic)
        || (request.options().retain() && retained.isWatched(topic));
  }

  private void tell(Peer publisher, Publish request, long id, Fate fate) {
    loop.tell(
        new Passage(
            rules.settings().uri(),
            request.topic(),
            request,
            publisher.party(),
            Party.ROUTER,
            fate,
            "",
            id));
  }

  private void count(Publication publication) {
    loop.count(Counter.PUBLICATIONS);
    loop.traffic()
        .addEvent(
            rules.settings().uri(),
            publication.topic(),
            Measure.EVENTS,
            publication.payload().size(),
            loop.now());
  }

  /** Answers a duplicate. Subscribers and histories do not get the event again. */
  private void repeat(
      Publication repetition, Name name, Named first, @Nullable Confirmation confirmation) {
    loop.count(Counter.PUBLICATIONS_REPEATED);
    outlet.retry(repetition, first, confirmation);
    if (confirmation != null) {
      confirmation.await(name.isOfBridge() ? first.elsewhereForBridge() : first.elsewhere());
      if (recorder.wants(repetition)) {
        awaitStored(repetition, first, confirmation);
      }
      confirmation.end();
    }
  }

  private boolean hasRoom(Publication publication) {
    return !recorder.wants(publication) || recorder.hasRoom(publication.topic());
  }

  /**
   * Publishes an event from an external system. It has no publishing session.
   *
   * @param ingressBatch the event's batch
   * @return the error, or null if it was published
   */
  @Nullable Uri publish(IngressEvent event, IngressBatch ingressBatch) {
    if (!isOpenToPublishers(event.topic())) {
      return WampUris.INVALID_URI;
    }
    PublishOptions options = event.options();
    Publication publication =
        exclusions.mark(
            new Publication(
                loop.drawPublicationId(),
                event.topic(),
                null,
                false,
                options.receivers(),
                Told.of(null, -1, null, details(event.topic(), options)),
                options.retain() ? retained(options, event.payload()) : null,
                ingressBatch,
                event.payload()));
    if (!hasRoom(publication) || outlet.isStalled(event.topic())) {
      return WampUris.UNAVAILABLE;
    }
    Name name = Name.of(event, rules.settings().routing());
    Named first = name == null ? null : repetitions.first(name, publication.id());
    if (options.retain()) {
      writes.awaitOwnDisk(ingressBatch);
    }
    if (name != null && first != null && first.id() != publication.id()) {
      loop.count(Counter.PUBLICATIONS_REPEATED);
      event.onDuplicate().run();
      restoreValue(publication, options, name, first);
      outlet.await(first, ingressBatch);
      if (recorder.wants(publication)) {
        awaitStored(publication, first, null);
      }
      return null;
    }
    count(publication);
    outlet.relay(publication, ingressBatch, first);
    try {
      Publication admitted = writes.unlessCrowded(publication);
      deliveries.route(admitted, remember(admitted, name, options, null));
    } catch (RuntimeException | OutOfMemoryError bug) {
      release(name, first);
      throw bug;
    }
    return null;
  }

  /**
   * Retains a publication and adds it to its histories as needed, before any delivery.
   *
   * @param name its deduplication id, if any
   * @param confirmation waits until it is recorded, if not null
   * @return the position among the retained events, or 0 if it is not retained
   */
  private long remember(
      Publication publication,
      @Nullable Name name,
      PublishOptions options,
      @Nullable Confirmation confirmation) {
    recorder.countIfMissed(publication);
    boolean recorded = recorder.wants(publication);
    Retained how = publication.retained();
    if (!recorded && how == null) {
      return 0;
    }
    KeptEvent event = publication.kept();
    if (recorded) {
      Name stored =
          name != null && isKeptOnce(event.topic(), options)
              ? name
              : Name.label(event.topic(), options.attributes(), rules.settings().routing());
      recorder.record(stored == null ? event : event.named(stored));
      awaitStored(publication, null, confirmation);
    }
    if (how == null) {
      return 0;
    }
    long position = retain(event, how, how.millis());
    if (position != 0) {
      loop.count(Counter.EVENTS_RETAINED);
    } else if (confirmation == null && !Retention.isRemoval(event.attributes(), event.payload())) {
      writes.countLoss(publication);
    }
    return position;
  }

  /**
   * Returns whether a single history is the event's only durable destination. With several, a crash
   * may leave the event in only some, and a retry must reach the others.
   */
  private boolean isKeptOnce(Uri topic, PublishOptions options) {
    return recorder.isOnDiskOnce(topic)
        && !outlet.wants(topic)
        && !RetainedWrites.isStored(options);
  }

  /**
   * Makes a recorded event's publisher or ingress batch wait until it is on disk.
   *
   * @param first the original, if this is a duplicate
   */
  private void awaitStored(
      Publication publication, @Nullable Named first, @Nullable Confirmation confirmation) {
    IngressBatch batch = publication.intake();
    long doubtful = first == null || first.isWitnessed() ? 0 : first.id();
    if (confirmation != null) {
      confirmation.await(recorder.whenStored(publication.topic(), doubtful, confirmation.later()));
    } else if (batch != null) {
      new StoredIngress(loop, recorder, publication.topic(), doubtful, batch).await();
    }
  }

  private long retain(KeptEvent event, Retained how, long millis) {
    if (Retention.isRemoval(event.attributes(), event.payload())) {
      retained.clear(MatchPolicy.EXACT, event.topic(), how.stamp(), loop.now());
      return 0;
    }
    Change change =
        new Change(event.topic(), how.stamp(), event, TimeUnit.MILLISECONDS.toNanos(millis));
    long position = retained.put(change, loop.now());
    if (position == 0) {
      loop.count(Counter.RETENTIONS_REFUSED);
    }
    return position;
  }

  /** Delivers another node's publication to this node's subscribers. */
  void receive(Publication publication) {
    Retained how = publication.retained();
    if (how == null) {
      deliveries.receive(publication, 0, false);
      return;
    }
    long before = retained.position();
    long millis = Retention.millis(how, limits.events().retainedTime());
    long position = retain(publication.kept(), how, millis);
    if (how.isNews()) {
      deliveries.receive(publication, position, position != 0 && position <= before);
    }
  }

  private boolean isOpenToPublishers(Uri topic) {
    return rules.isOpenToClients(topic, MatchPolicy.EXACT) && !TopicFilters.isBrokerStatus(topic);
  }

  private @Nullable Uri refusal(Peer publisher, Publish request) {
    Uri topic = request.topic();
    if (!isOpenToPublishers(topic)) {
      return WampUris.INVALID_URI;
    }
    Uri denial = rules.refusal(publisher, Action.PUBLISH, topic, MatchPolicy.EXACT);
    if (denial != null) {
      return denial;
    }
    if (request.options().discloseMe() && rules.forbidsDisclosure()) {
      return WampUris.OPTION_DISALLOWED_DISCLOSE_ME;
    }
    return null;
  }

  private void refuse(Peer publisher, Publish request, Failure failure) {
    publisher.refuse(
        rules.settings().uri(),
        request,
        Errors.of(MessageType.PUBLISH, request.request(), failure.error(), failure.payload()));
  }

  private static Failure failure(Uri error, Uri topic) {
    return new Failure(error, reason(error, topic));
  }

  private static String reason(Uri error, Uri topic) {
    if (error.equals(WampUris.INVALID_URI)) {
      return "not a valid topic for publishing: " + topic;
    }
    if (error.equals(WampUris.OPTION_DISALLOWED_DISCLOSE_ME)) {
      return "this realm does not allow publisher disclosure";
    }
    return error.equals(WampUris.UNAVAILABLE)
        ? "a history or queue for "
            + topic
            + " is full, or cannot be written or replicated;"
            + " 'starling alarm list' shows the cause"
        : Decision.message(error, Action.PUBLISH, topic);
  }

  private Publication publication(Peer publisher, Publish request, @Nullable IngressBatch batch) {
    PublishOptions options = request.options();
    Told told =
        Told.of(
            rules.discloses(
                    publisher,
                    Action.PUBLISH,
                    request.topic(),
                    rules.wantsDisclosure(options.discloseMe(), options.hidesMe()))
                ? publisher.discloser()
                : null,
            rules.trustLevel(publisher),
            options.passthru(),
            details(request.topic(), options));
    return exclusions.mark(
        new Publication(
            loop.drawPublicationId(),
            request.topic(),
            publisher,
            options.excludeMe(),
            options.receivers(),
            traced(request.topic(), told),
            options.retain() ? retained(options, request.payload()) : null,
            batch,
            request.payload()));
  }

  private Map<String, Object> details(Uri topic, PublishOptions options) {
    return writes.details(topic, options, rules.relayed(options.attributes()));
  }

  /** Records a publish span, which becomes the parent of the receivers' spans. */
  private Told traced(Uri topic, Told told) {
    if (loop.tracer().equals(Tracer.NONE)) {
      return told;
    }
    Span span =
        loop.tracer()
            .begin(Span.Kind.PRODUCER, "publish " + topic, TraceContext.of(told.attributes()))
            .with("messaging.system", "wamp")
            .with("messaging.operation.name", "publish")
            .with("messaging.destination.name", topic.text())
            .with(Span.REALM, rules.settings().uri());
    Told next = told.after(span);
    span.end(null);
    return next;
  }

  private Retained retained(PublishOptions options, Payload payload) {
    return new Retained(
        retained.stamp(loop.unixMillis()),
        Retention.isRemoval(options.attributes(), payload)
            ? Retention.REMOVAL_MILLIS
            : Retention.millis(options.attributes(), limits.events().retainedTime()),
        0,
        true);
  }

  // ---------------------------------------------------------------- events of the router's own

  @Override
  public boolean isHeard(Uri topic) {
    return topics.hasMatch(topic);
  }

  @Override
  public void publish(Uri topic, Payload payload, long excluded) {
    Receivers receivers = excluded == 0 ? Receivers.ALL : Receivers.exceptFor(excluded);
    Publication publication =
        new Publication(
            loop.drawPublicationId(),
            topic,
            null,
            false,
            OperatorTopics.contain(topic) ? OperatorTopics.NO_SESSION : receivers,
            Told.NOTHING,
            null,
            null,
            payload);
    topics.inWriteSection(() -> deliveries.postToAll(publication, 0));
  }

  /**
   * Publishes a testament of a session that has just closed. It is posted like the router's own
   * events, because it must precede the session's leave events, and because a session can end in
   * the middle of a delivery.
   */
  void execute(Peer testator, Publish testament) {
    Uri error = refusal(testator, testament);
    if (error != null) {
      loop.count(Counter.PUBLICATIONS_REFUSED);
      loop.lost(
          new Passage(
              rules.settings().uri(),
              testament.topic(),
              testament,
              testator.party(),
              Passage.Party.ROUTER,
              Fate.of(error),
              "a will or testament was not published"));
      return;
    }
    Publication publication = publication(testator, testament, null);
    if (admit(publication, testament.options(), null, null) != null) {
      loop.count(Counter.PUBLICATIONS_REFUSED);
      return;
    }
    count(publication);
    if (RetainedWrites.isRemoval(testament.options())) {
      writes.remove(publication);
      return;
    }
    Publication admitted = writes.unlessCrowded(publication);
    long position = remember(admitted, null, PublishOptions.DEFAULT, null);
    topics.inWriteSection(() -> deliveries.postToAll(admitted, position));
  }
}
