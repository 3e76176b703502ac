package io.starling.gateway.specification;

import io.starling.gateway.endpoint.PathPattern;
import io.starling.gateway.endpoint.PathTable;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A valid, compiled API.
 *
 * @param id unique in its realm
 * @param realm the realm whose procedures it calls
 * @param since when it was first loaded
 * @param document returns the source document, which is rarely needed and so is decoded on demand
 * @param hosts the hosts that it serves
 * @param reach whether it answers on the hosts of other realms
 * @param bases the base paths of its active versions that begin with a fixed segment
 * @param places its routes
 */
public record Specification(
    String id,
    Uri realm,
    Instant since,
    Supplier<Map<String, @Nullable Object>> document,
    List<String> hosts,
    Reach reach,
    List<PathPattern> bases,
    List<PathTable.Place> places) {

  /** The key that lists an API's paths that other APIs serve. */
  public static final String REFUSED = "refused";

  /** The key of {@link Reach#CONFINED}. */
  public static final String CONFINED = "confined";

  /** Whether an API without a host answers on the hosts of other realms. */
  public enum Reach {
    /** It does, or it has a host. */
    FREE,
    CONFINED,
    /** It was stored by a release that did not record who loads an API. */
    UNKNOWN
  }

  /** Identifies an API. */
  public record Key(String id, Uri realm) {}

  public Key key() {
    return new Key(id, realm);
  }

  /** Returns whether it is for all hosts. */
  public boolean hasNoHost() {
    return hosts.contains(PathTable.ANY_HOST);
  }

  /** Returns this API, kept off the hosts of other realms. */
  public Specification confined() {
    Map<String, @Nullable Object> marked = new LinkedHashMap<>(document.get());
    marked.put(CONFINED, true);
    return new Specification(id, realm, since, () -> marked, hosts, Reach.CONFINED, bases, places);
  }

  /** Returns this API with the document as its author wrote it, whose secrets are only named. */
  public Specification writtenAs(Map<String, @Nullable Object> written) {
    Map<String, @Nullable Object> shown = new LinkedHashMap<>(document.get());
    shown.replaceAll((key, value) -> value instanceof Map ? written.get(key) : value);
    return new Specification(id, realm, since, () -> shown, hosts, reach, bases, places);
  }

  /** Returns its stored form. */
  public KeptApi kept(Instant time) {
    return new KeptApi(time, document.get(), hasNoHost() && reach == Reach.FREE);
  }

  /** Returns this API backed by its stored form. {@code text} is the encoding of {@code kept}. */
  public Specification keptAs(String text, KeptApi kept) {
    Reach known = hasNoHost() && reach == Reach.FREE && !kept.isFree() ? Reach.UNKNOWN : reach;
    return new Specification(
        id, realm, kept.since(), () -> KeptApi.of(text).document(), hosts, known, bases, places);
  }
}
