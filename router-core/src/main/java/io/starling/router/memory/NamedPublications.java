package io.starling.router.memory;

import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Principal;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The latest publications that have names of their publishers' ({@code x_id}), by which a
 * repetition is recognised for two minutes, or four at most; but see {@link BridgedPublications}.
 *
 * <p>Threads: safe for all.
 */
public final class NamedPublications {

  private static final long PERIOD_MILLIS = TimeUnit.MINUTES.toMillis(2);
  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(PERIOD_MILLIS);

  /** What is longer is remembered by its hash. */
  private static final int TEXT_MAX = 64;

  /**
   * Names a publication.
   *
   * @param publisher the authid
   * @param text chosen by the publisher
   */
  public record Name(String publisher, Uri topic, String text) {

    /**
     * Returns the name that a publication has, or null. Those of anonymous clients have none: these
     * cannot be told apart when they come again.
     */
    public static @Nullable Name of(
        Principal publisher, Uri topic, Map<String, Object> attributes) {
      if (attributes.isEmpty() || publisher.authmethod().equals("anonymous")) {
        return null;
      }
      Object id = attributes.getOrDefault("x_id", attributes.get("_id"));
      String name =
          id instanceof Long number ? number.toString() : id instanceof String it ? it : null;
      if (name == null) {
        return null;
      }
      return new Name(
          publisher.authid(),
          topic,
          name.length() <= TEXT_MAX
              ? name
              : UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString());
    }
  }

  /**
   * A publication that has a name.
   *
   * @param id of the publication
   * @param elsewhere is done when other systems have it, such as Kafka: with null, or with why they
   *     do not
   */
  public record Named(long id, CompletableFuture<@Nullable Failure> elsewhere) {}

  private final int most;
  private final BridgedPublications bridged;
  private Map<Name, Named> latest = new HashMap<>();
  private Map<Name, Named> earlier = new HashMap<>();
  private long begun;

  /**
   * Begins without any.
   *
   * @param most how many are remembered; then the earlier ones are forgotten sooner
   */
  public NamedPublications(int most, long now) {
    this.most = most;
    this.bridged = new BridgedPublications(most);
    this.begun = now;
  }

  /**
   * Remembers a publication.
   *
   * @return it, or the one that had this name before
   */
  public synchronized Named add(Name name, long publication, long now) {
    if (BridgedPublications.takes(name)) {
      return bridged.add(name, publication);
    }
    if (now - begun >= PERIOD_NANOS || latest.size() >= Math.max(1, most / 2)) {
      earlier = now - begun >= 2 * PERIOD_NANOS ? new HashMap<>() : latest;
      latest = new HashMap<>();
      begun = now;
    }
    Named before = earlier.get(name);
    return before == null
        ? latest.computeIfAbsent(name, _ -> new Named(publication, new CompletableFuture<>()))
        : before;
  }

  /** Remembers a publication that another node has taken, or this one before it was started. */
  public void recall(Name name, long publication, long now) {
    Named first = add(name, publication, now);
    if (first.id() == publication) {
      first.elsewhere().complete(null);
    }
  }

  /** Returns whether a publication of this age may be repeated still. */
  public static boolean mayBeRepeated(Name name, long ageMillis) {
    return BridgedPublications.takes(name) || ageMillis <= PERIOD_MILLIS;
  }

  /** Forgets a publication that was refused. */
  public synchronized void remove(Name name) {
    bridged.remove(name);
    latest.remove(name);
    earlier.remove(name);
  }
}
