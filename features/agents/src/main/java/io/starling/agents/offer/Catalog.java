package io.starling.agents.offer;

import io.starling.agents.rpc.RpcException;
import io.starling.kit.description.Kind;
import io.starling.wamp.uri.Uri;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The tools, prompts and resources that an agent is offered, indexed by name or URI. */
final class Catalog {

  /**
   * One page of the offers of a kind.
   *
   * @param next the cursor of the next page; null on the last page
   */
  record Page(List<Map.Entry<String, Offer>> offers, @Nullable String next) {}

  /**
   * The inputs from which a catalog is built.
   *
   * @param offers all offers, including invalid ones
   * @param names the names that administrators have chosen
   */
  record Offered(List<Offer> offers, Names names) {}

  private final Map<Kind, TreeMap<String, Offer>> byName = new HashMap<>();
  private final Offered offered;
  private final Map<String, Offer> templates = new LinkedHashMap<>();

  /** The first page of each list, serialized once for all agents. */
  private final Map<Object, SoftReference<Map<String, ?>>> beginnings = new ConcurrentHashMap<>();

  Catalog(Offered offered) {
    this.offered = offered;
    Naming naming = new Naming(offered.names, offered.offers);
    for (Offer offer : offered.offers) {
      if (offer.faults.isEmpty()) { // Invalid ones stay referenced, to avoid revalidation.
        byName
            .computeIfAbsent(offer.description.kind(), kind -> new TreeMap<>())
            .put(naming.of(offer), offer);
      }
    }
    of(Kind.RESOURCE)
        .forEach(
            (uri, offer) -> {
              if (Resources.isTemplate(offer)) {
                templates.put(uri, offer);
              }
            });
  }

  /** Returns the catalog's inputs, always as the same instance. */
  Offered offered() {
    return offered;
  }

  /** Returns the offers of a kind: tools and prompts by name, resources by URI. */
  NavigableMap<String, Offer> of(Kind kind) {
    return byName.getOrDefault(kind, new TreeMap<>());
  }

  @Nullable Offer find(Kind kind, String name) {
    return of(kind).get(name);
  }

  /** Returns the topic of a resource URI, or null if the resource is not a topic. */
  @Nullable Uri topic(String uri) {
    Offer found = find(Kind.RESOURCE, uri);
    return found != null && found.isTopic ? found.uri : null;
  }

  /** Returns whether an administrator has chosen the URI of a resource. */
  boolean isChosen(Offer resource) {
    String uri = resource.description.uri();
    return uri != null && offered.names.isUriOf(uri, resource);
  }

  Map<String, Offer> templates() {
    return templates;
  }

  /**
   * Returns the cached first page of a list, which all agents request.
   *
   * @param list the cache key, of which there are few
   * @param write builds the page on a cache miss
   */
  Map<String, ?> beginning(Object list, Supplier<Map<String, ?>> write) {
    SoftReference<Map<String, ?>> known = beginnings.get(list);
    Map<String, ?> present = known == null ? null : known.get();
    if (present == null) {
      present = write.get();
      beginnings.put(list, new SoftReference<>(present));
    }
    return present;
  }

  /**
   * Returns one page of the offers of a kind.
   *
   * @param cursor the last name on the previous page; null for the first page
   */
  Page page(Kind kind, @Nullable Object cursor, int most) {
    if (cursor != null && !(cursor instanceof String)) {
      throw RpcException.invalid("cursor: not issued by this server");
    }
    NavigableMap<String, Offer> offers = of(kind);
    List<Map.Entry<String, Offer>> page = new ArrayList<>();
    for (var offer :
        (cursor instanceof String at ? offers.tailMap(at, false) : offers).entrySet()) {
      if (page.size() == most) {
        return new Page(page, page.getLast().getKey());
      }
      page.add(offer);
    }
    return new Page(page, null);
  }

  /** Returns whether the offers of a kind are the same as in another catalog. */
  boolean isSame(Kind kind, Catalog other) {
    return of(kind).equals(other.of(kind));
  }
}
