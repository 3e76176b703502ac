package io.starling.kit;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Explainer;
import io.starling.administration.HistoryReader;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.http.ClientTls;
import io.starling.kit.report.Status;
import io.starling.router.Router;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.policy.CallPolicies;
import io.starling.router.port.Descriptions;
import io.starling.router.port.DurationHistogram;
import io.starling.router.port.Outlet;
import io.starling.router.port.Services;
import io.starling.router.port.Tracer;
import io.starling.security.authentication.CookieLogins;
import io.starling.security.authorization.ProtectedProcedures;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.link.StreamProtocol;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A service that a node offers around the router, such as a bridge to another system. A node has a
 * list of features. It asks each for what it adds, starts them in order and closes them in reverse.
 * All methods have defaults, so a feature has only those that it needs:
 *
 * <pre>{@code
 * final class EventLog implements Feature {
 *   @Override
 *   public Outlet outlet() {
 *     return new LoggedEvents();
 *   }
 * }
 * }</pre>
 *
 * <p>Threads: the node creates, starts and closes a feature in one thread. The other methods are
 * safe for all.
 */
public interface Feature extends AutoCloseable {

  /**
   * The current value of one time series; see {@link Metric#of}.
   *
   * @param tags the label values by label name
   * @param value for a histogram, the sum of its durations in seconds
   * @param histogram null for counters and gauges
   */
  record Measure(
      Metric metric,
      Map<String, String> tags,
      Number value,
      @Nullable DurationHistogram histogram) {

    /** Returns the metric's name, with dots. */
    public String name() {
      return metric.name();
    }
  }

  /** Returns the outlet that forwards publications to another system. */
  default Outlet outlet() {
    return Outlet.NONE;
  }

  /**
   * Returns what only this feature implements. It is called once, when the feature has been opened.
   * The node looks up these types:
   *
   * <ul>
   *   <li>{@link Tracer} records traces.
   *   <li>{@link HistoryStorage} stores histories and retained events.
   *   <li>{@link Descriptions} describes procedures and topics.
   *   <li>{@link CallPolicies} holds the policies that the dealer applies.
   *   <li>{@link CookieLogins} accepts the cookies of browser logins.
   *   <li>{@link ProtectedProcedures} names the procedures that need a grant on their exact URI.
   * </ul>
   */
  default Extensions extensions() {
    return Extensions.NONE;
  }

  /** Returns the procedures that clients call. */
  default Services services() {
    return Services.NONE;
  }

  /** Returns the feature's documents, for {@code export}, {@code apply} and the console. */
  default List<DocumentStore<?>> documents() {
    return List.of();
  }

  /** Returns the procedures that administrators call; by default, those of its documents. */
  default List<AdminProcedure> procedures() {
    return documents().stream().flatMap(store -> store.procedures().stream()).toList();
  }

  /** Returns the feature's own checks for {@code starling why}. */
  default Explainer explainer() {
    return Explainer.NONE;
  }

  /** Returns the readers that follow a realm's durable histories from a saved position. */
  default List<HistoryReader> historyReaders(Uri realm) {
    return List.of();
  }

  /** Returns the positions of the feature's durable outgoing entries. It must not block. */
  default List<SavedPosition> savedPositions() {
    return List.of();
  }

  /** See {@link OtherFeatures#historyReadersChanged}. It must not wait for the disk. */
  default void historyReadersChanged(Uri realm) {}

  /** Adds HTTP routes to a client listener. */
  default void addTo(HttpRoutes routes) {}

  /** Adds routes to the admin listeners. */
  default void addToAdmin(HttpRoutes routes) {}

  /**
   * Returns the protocol for listeners of a type, or null if the feature does not provide that
   * type. Called once for each realm of such listeners, before {@link #start}.
   *
   * @param type as in the configuration, such as {@code mqtt}
   * @param realm that the listener's clients join
   */
  default @Nullable StreamProtocol protocol(String type, Uri realm) {
    return null;
  }

  /** Starts the feature, after the realms are loaded and before clients can connect. */
  default void start(Router router) {}

  /** Returns the current values of the {@linkplain FeatureProvider#metrics declared metrics}. */
  default List<Measure> measures() {
    return List.of();
  }

  /** Returns the state of each of the feature's jobs on this node, for {@code status}. */
  default List<Status> statuses() {
    return List.of();
  }

  /** Returns the feature's alarm conditions; called once. */
  default List<Condition> conditions() {
    return List.of();
  }

  /** Like {@link FeatureProvider#tlsFiles}, for files that documents or variables name now. */
  default Map<String, ClientTls> tlsFiles() {
    return Map.of();
  }

  /** Drops the cached logins of a user whose credentials have changed or become invalid. */
  default void credentialsChanged(String authid) {}

  /** Drops the state of a deleted realm. */
  default void realmRemoved(Uri realm) {}

  /**
   * Stops accepting work, because the node is stopping; running work continues. All features stop
   * concurrently, each on its own thread.
   */
  default void stop() {}

  /**
   * Waits for the work that was running at {@link #stop}, and interrupts what remains.
   *
   * @param patience what is left of {@code limits.drain-timeout}; can be zero
   */
  default void finish(Duration patience) {}

  /** Closes event storage, once no client is left that could publish a last will. */
  default void closeStorage() {}

  /** Closes the feature; also called after a failed start. */
  @Override
  default void close() {}
}
