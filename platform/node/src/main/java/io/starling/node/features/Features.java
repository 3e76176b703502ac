package io.starling.node.features;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Explainer;
import io.starling.administration.HistoryReader;
import io.starling.kit.Condition;
import io.starling.kit.Extensions;
import io.starling.kit.Feature;
import io.starling.kit.FeatureProvider;
import io.starling.kit.SavedPosition;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.http.ClientTls;
import io.starling.kit.job.StopSteps;
import io.starling.kit.report.Status;
import io.starling.node.host.CloseStack;
import io.starling.router.Router;
import io.starling.router.port.Outlet;
import io.starling.router.port.Services;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.link.StreamProtocol;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The composite of all features of a node.
 *
 * <p>Threads: one thread adds features; the other methods are safe for all.
 */
public final class Features implements Feature {

  private final List<Feature> all = new CopyOnWriteArrayList<>();
  private final Map<FeatureProvider<?>, Feature> opened = new HashMap<>();
  private volatile Extensions extensions = Extensions.NONE;

  /** Takes the features in the order in which they start. */
  Features(List<Feature> first) {
    first.forEach(this::add);
  }

  /** Opens a provider's feature, unless another feature has needed it earlier. */
  Feature openOnce(FeatureProvider<?> provider, Supplier<Feature> open) {
    Feature feature = opened.get(provider);
    if (feature == null) {
      feature = open.get();
      opened.put(provider, feature);
    }
    return feature;
  }

  /** Adds a feature, which starts after the others. */
  void add(Feature feature) {
    all.add(feature);
    Extensions earlier = extensions;
    extensions = earlier.and(feature.extensions());
  }

  @Override
  public Extensions extensions() {
    return extensions;
  }

  @Override
  public Outlet outlet() {
    return Outlets.of(all.stream().map(Feature::outlet).toList());
  }

  @Override
  public Services services() {
    return all.stream()
        .map(Feature::services)
        .filter(services -> !services.equals(Services.NONE))
        .reduce(Services::and)
        .orElse(Services.NONE);
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return all.stream().flatMap(feature -> feature.documents().stream()).toList();
  }

  @Override
  public List<AdminProcedure> procedures() {
    return all.stream().flatMap(feature -> feature.procedures().stream()).toList();
  }

  @Override
  public Explainer explainer() {
    return all.stream().map(Feature::explainer).reduce(Explainer.NONE, Explainer::and);
  }

  @Override
  public List<SavedPosition> savedPositions() {
    return all.stream().flatMap(feature -> feature.savedPositions().stream()).toList();
  }

  @Override
  public List<HistoryReader> historyReaders(Uri realm) {
    return all.stream().flatMap(feature -> feature.historyReaders(realm).stream()).toList();
  }

  @Override
  public void historyReadersChanged(Uri realm) {
    all.forEach(feature -> feature.historyReadersChanged(realm));
  }

  @Override
  public void addTo(HttpRoutes routes) {
    all.forEach(feature -> feature.addTo(routes));
  }

  @Override
  public void addToAdmin(HttpRoutes routes) {
    all.forEach(feature -> feature.addToAdmin(routes));
  }

  @Override
  public @Nullable StreamProtocol protocol(String type, Uri realm) {
    return all.stream()
        .map(feature -> feature.protocol(type, realm))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  @Override
  public void start(Router router) {
    all.forEach(feature -> feature.start(router));
  }

  @Override
  public List<Measure> measures() {
    return all.stream().flatMap(feature -> feature.measures().stream()).toList();
  }

  @Override
  public List<Status> statuses() {
    return all.stream().flatMap(feature -> feature.statuses().stream()).toList();
  }

  @Override
  public List<Condition> conditions() {
    return all.stream().flatMap(feature -> feature.conditions().stream()).toList();
  }

  @Override
  public Map<String, ClientTls> tlsFiles() {
    Map<String, ClientTls> files = new HashMap<>();
    all.forEach(feature -> files.putAll(feature.tlsFiles()));
    return files;
  }

  @Override
  public void credentialsChanged(String authid) {
    all.forEach(feature -> feature.credentialsChanged(authid));
  }

  @Override
  public void realmRemoved(Uri realm) {
    all.forEach(feature -> feature.realmRemoved(realm));
  }

  @Override
  public void stop() {
    StopSteps.start(all, Feature::stop).await();
  }

  @Override
  public void finish(Duration patience) {
    long deadline = System.nanoTime() + patience.toNanos();
    for (Feature feature : all.reversed()) {
      feature.finish(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
    }
  }

  @Override
  public void closeStorage() {
    closeEach(Feature::closeStorage);
  }

  @Override
  public void close() {
    closeEach(Feature::close);
  }

  /** A feature that fails must not leave the others open while the store closes. */
  private void closeEach(Consumer<Feature> close) {
    try (CloseStack stack = new CloseStack()) {
      all.forEach(feature -> stack.push(CloseStack.Layer.FEATURES, () -> close.accept(feature)));
    }
  }
}
