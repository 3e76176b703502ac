package io.starling.security.document;

import io.starling.security.model.Grant;
import io.starling.security.model.Placeholders;
import io.starling.security.model.Resource;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.TopicFilters;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriEscapes;
import java.util.HashSet;
import java.util.Set;

/**
 * Stores a grant on a topic filter as a grant on a prefix that covers the filter.
 *
 * <p>Each permission {@code P} becomes {@code mqtt_filter.FILTER.P}. A denial also keeps {@code P}.
 * The permissions are part of the entry's key, so all nodes must write the same ones.
 */
public final class FilterGrants {

  private static final String MARK = "mqtt_filter.";

  private FilterGrants() {}

  /** Returns the grant to store for any grant. */
  public static Grant toStored(Grant grant) {
    if (grant.resource().match() != MatchPolicy.FILTER) {
      return grant;
    }
    String mark = MARK + UriEscapes.escape(grant.resource().uri().text(), 1) + ".";
    Set<String> permissions = new HashSet<>();
    for (String permission : grant.permissions()) {
      permissions.add(mark + permission);
      if (grant.effect() == Grant.Effect.DENY) {
        permissions.add(permission);
      }
    }
    return new Grant(grant.role(), cover(grant.resource().uri()), grant.effect(), permissions);
  }

  /** A prefix that ends with a placeholder would exclude the parent of a {@code #}. */
  private static Resource cover(Uri filter) {
    String prefix = TopicFilters.commonPrefix(filter).text();
    for (String placeholder : Set.of(Placeholders.AUTHID, Placeholders.CLIENT_ID)) {
      int index = prefix.indexOf(placeholder);
      prefix = index < 0 ? prefix : prefix.substring(0, index);
    }
    return new Resource(Uri.of(prefix), MatchPolicy.PREFIX);
  }

  /** Reverts {@link #toStored}, and returns any other grant as it is. */
  static Grant fromStored(Grant stored) {
    String filter = null;
    Set<String> permissions = new HashSet<>();
    for (String permission : stored.permissions()) {
      int end = permission.indexOf('.', MARK.length());
      if (permission.startsWith(MARK) && end > 0) {
        filter = UriEscapes.unescape(permission.substring(MARK.length(), end), 1);
        permissions.add(permission.substring(end + 1));
      }
    }
    if (filter == null || !Uri.of(filter).isValid(MatchPolicy.FILTER.rule(false))) {
      return stored;
    }
    Resource resource = new Resource(Uri.of(filter), MatchPolicy.FILTER);
    Grant grant = new Grant(stored.role(), resource, stored.effect(), permissions);
    return toStored(grant).equals(stored) ? grant : stored;
  }
}
