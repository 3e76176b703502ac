package io.starling.node.config;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.http.ClientTls;
import io.starling.kit.session.DoorSettings;
import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The configuration sections of all installed features. */
public record FeatureSettings(
    @Key(inline = true, doc = "One section for each feature.")
        Map<FeatureProvider<?>, Record> sections) {

  /** Returns the providers in start order. */
  public List<FeatureProvider<?>> providers() {
    return sections.keySet().stream().sorted(Comparator.comparing(FeatureProvider::stage)).toList();
  }

  /** Returns the section of the given type. */
  public <S extends Record> S of(Class<S> type) {
    return sections.values().stream()
        .filter(type::isInstance)
        .map(type::cast)
        .findAny()
        .orElseThrow();
  }

  /** Returns the limits of the features' HTTP endpoints. */
  public DoorSettings doors() {
    for (Record section : sections.values()) {
      if (section instanceof DoorSettings.Owner owner) {
        return owner.doors();
      }
    }
    return Schema.defaults(DoorSettings.class);
  }

  /** Opens a feature with its section. */
  public <S extends Record> Feature open(FeatureProvider<S> provider, FeatureContext node) {
    return provider.open(of(provider.settings()), node);
  }

  /** Runs {@link FeatureProvider#check} for all features, and returns the warnings. */
  public List<String> check() {
    return providers().stream().flatMap(provider -> check(provider).stream()).toList();
  }

  private <S extends Record> List<String> check(FeatureProvider<S> provider) {
    return provider.check(of(provider.settings()));
  }

  /** Returns the {@linkplain FeatureProvider#tlsFiles TLS files} of all features. */
  Map<String, ClientTls> tlsFiles() {
    Map<String, ClientTls> files = new HashMap<>();
    providers().forEach(provider -> files.putAll(tlsFiles(provider)));
    return files;
  }

  private <S extends Record> Map<String, ClientTls> tlsFiles(FeatureProvider<S> provider) {
    return provider.tlsFiles(of(provider.settings()));
  }

  /** Returns the kinds of documents of all features. */
  public List<DocumentKind<?>> kinds() {
    return providers().stream().flatMap(provider -> provider.kinds().stream()).toList();
  }

  /** Returns the HTTP paths that features reserve. */
  public List<String> paths() {
    return providers().stream().flatMap(provider -> paths(provider).stream()).toList();
  }

  private <S extends Record> List<String> paths(FeatureProvider<S> provider) {
    return provider.paths(of(provider.settings()));
  }
}
