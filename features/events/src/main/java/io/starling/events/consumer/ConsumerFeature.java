package io.starling.events.consumer;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Explainer;
import io.starling.administration.HistoryReader;
import io.starling.events.EventStorage.Name;
import io.starling.events.consumer.definition.ConsumerAccess;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.definition.HandlerGuard;
import io.starling.events.consumer.running.Consumers;
import io.starling.events.consumer.running.RouterSource;
import io.starling.events.consumer.running.Surroundings;
import io.starling.kit.Condition;
import io.starling.kit.Extensions;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.history.Erasures;
import io.starling.kit.report.Status;
import io.starling.router.Router;
import io.starling.router.history.api.Place;
import io.starling.security.authorization.ProtectedProcedures;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a node that hands events of durable histories to procedures of clients until they are
 * done.
 */
public final class ConsumerFeature implements Feature {

  private final ConsumerSettings settings;
  private final FeatureContext node;
  private final HandlerGuard guard;
  private final Consumers consumers;
  private final DocumentStore<Definition> documents;
  private final ConsumerProcedures procedures;

  /** Makes the feature of a node; it begins with {@link #start}. */
  public ConsumerFeature(ConsumerSettings settings, FeatureContext node) {
    this.settings = settings;
    this.node = node;
    this.consumers =
        new Consumers(node.cluster(), node.realms(), node.folders(), node.messaging().budget());
    this.guard = new HandlerGuard(consumers.definitions());
    ConsumerAccess access = new ConsumerAccess(consumers.grants(), node.realms().masterRealm());
    ConsumerEdits edits = new ConsumerEdits(consumers, node.realms().directory(), settings, access);
    this.documents = new DocumentStore<>(new ConsumerKind(), node.realms().documents(), edits);
    this.procedures = new ConsumerProcedures(consumers, documents, edits, access);
    documents.open();
  }

  /** Returns the positions after which a history's consumers have unprocessed events. */
  public List<Place> places(Name history) {
    return consumers.unread().places(history);
  }

  /** Returns the positions after which a history has dead letters that can still be replayed. */
  public List<Place> deadLetters(Name history) {
    return consumers.unread().deadLetters(history);
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.of(documents);
  }

  @Override
  public List<AdminProcedure> procedures() {
    return procedures.all();
  }

  @Override
  public Explainer explainer() {
    return new ConsumerExplainer(consumers);
  }

  @Override
  public Extensions extensions() {
    return Extensions.of(ProtectedProcedures.class, guard);
  }

  @Override
  public List<HistoryReader> historyReaders(Uri realm) {
    return ConsumerPosition.allIn(realm, consumers);
  }

  @Override
  public List<Status> statuses() {
    return owned().map(each -> ConsumerAlarms.status(each, consumers.snapshot(each))).toList();
  }

  private Stream<Definition> owned() {
    return consumers.owned().flatMap(consumer -> Stream.ofNullable(consumer.definition()));
  }

  @Override
  public void start(Router router) {
    start(router, new RouterSource(router));
  }

  void start(Router router, Surroundings.Source events) {
    consumers.start(router, events, Erasures.of(node.features()));
  }

  @Override
  public List<Measure> measures() {
    List<Measure> measures =
        new ArrayList<>(
            ConsumerGauges.of(
                owned()
                    .collect(
                        Collectors.toMap(Definition::id, consumers::snapshot, (one, _) -> one))));
    consumers.traffic().keySet().removeIf(this::isGone);
    consumers.traffic().forEach((realm, traffic) -> measures.addAll(traffic.measures(realm)));
    return measures;
  }

  /** A consumer can still start, or count a loss, after {@link #realmRemoved}. */
  private boolean isGone(Uri realm) {
    return node.realms().directory().realm(realm) == null
        && owned().noneMatch(consumer -> consumer.realm().equals(realm));
  }

  @Override
  public List<Condition> conditions() {
    return new ConsumerAlarms(consumers, documents, node.cluster().nodeName(), settings)
        .conditions();
  }

  @Override
  public void realmRemoved(Uri realm) {
    consumers.traffic().remove(realm);
  }

  @Override
  public void stop() {
    consumers.scheduler().stop();
  }

  @Override
  public void close() {
    consumers.scheduler().close();
  }
}
