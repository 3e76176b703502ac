package io.starling.kit;

import io.starling.kit.data.StoredData;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.http.ClientTls;
import io.starling.settings.SectionProvider;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Declares a feature. A node finds all providers with {@link java.util.ServiceLoader}, so a feature
 * lists its provider in {@code META-INF/services/io.starling.kit.FeatureProvider}.
 *
 * <pre>
 * &#64;Key(name = "mail", doc = "Sends events by mail.")
 * public final class MailProvider implements FeatureProvider&lt;MailSettings&gt; {
 *   public Class&lt;MailSettings&gt; settings() { return MailSettings.class; }
 *
 *   public Feature open(MailSettings settings, FeatureContext node) {
 *     return new MailFeature(settings, node);
 *   }
 * }
 * </pre>
 *
 * <p>Every node and every command loads all providers, so a provider has no state. A feature with
 * large libraries loads them with {@link FeatureLibrary}, and only if it is configured.
 *
 * @param <S> the feature's section of the configuration file
 */
public interface FeatureProvider<S extends Record> extends SectionProvider<S> {

  /** Features start stage by stage, and close in reverse order. */
  enum Stage {
    /** Provides {@link Messaging#tracer} to the later stages. */
    TRACING,
    /** Provides the descriptions of procedures and topics to the later stages. */
    DESCRIPTIONS,
    /** Stores events that the later stages read or publish. */
    STORAGE,
    /** All other features. They start in the order of their names. */
    SERVICE
  }

  /**
   * Creates the feature, even if its section is not in the configuration file.
   *
   * @throws FeatureException if the feature cannot work with these settings
   */
  Feature open(S settings, FeatureContext node);

  /** Returns when the feature starts. */
  default Stage stage() {
    return Stage.SERVICE;
  }

  /**
   * Validates the files that the settings name, without a node, for {@code starling config check}.
   *
   * @return warnings
   * @throws io.starling.settings.ConfigException if a file cannot be read or has errors
   */
  default List<String> check(S settings) {
    return List.of();
  }

  /**
   * Returns the TLS files of the feature's outgoing connections, by their keys. {@code config
   * check} validates them. A node follows their content, and warns before a certificate expires.
   */
  default Map<String, ClientTls> tlsFiles(S settings) {
    return Map.of();
  }

  /**
   * Restores the feature's {@link StoredData#archives}, for {@code starling backup load}.
   *
   * @return the lines that the command prints
   */
  default List<String> restore(BackupLoad backup) throws IOException {
    return List.of();
  }

  /**
   * Keeps a realm's data in a stopped node when {@code starling backup load} replaces the realm
   * without events. The store counts that as a deletion, and gives the realm a new incarnation.
   */
  default void keep(Path data, Uri realm, int oldIncarnation, int newIncarnation)
      throws IOException {}

  /** Returns the kinds of the feature's {@link Feature#documents}, for use without a node. */
  default List<DocumentKind<?>> kinds() {
    return List.of();
  }

  /**
   * Returns the HTTP paths that the feature reserves on client listeners, with all below them.
   * Below a path that ends with a slash, HTTP APIs keep their paths, and the master realm can add
   * others.
   */
  default List<String> paths(S settings) {
    return List.of();
  }

  /** Returns every metric that {@link Feature#measures} can report. */
  default Metrics metrics() {
    return new Metrics("starling");
  }

  /** Returns the feature's subcommands of {@code starling}: picocli classes named after them. */
  default List<Class<?>> commands() {
    return List.of();
  }
}
