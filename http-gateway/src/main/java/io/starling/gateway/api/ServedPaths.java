package io.starling.gateway.api;

import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.http.Target;
import io.starling.kit.files.FileDirectory;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.uri.Uri;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one listener serves.
 *
 * @param rootFiles are served at the paths that no route and no API has
 */
record ServedPaths(
    HttpRoutes routes, Specifications specifications, @Nullable FileDirectory rootFiles) {

  PathTable.@Nullable Match apiAt(Target target) {
    return specifications.table().find(target.host(), target.scheme(), target.segments());
  }

  /** Returns whether a realm's service can redirect a client from one path to another. */
  boolean canRedirect(Uri realm, Target from, Target to) {
    if (routes.hasRoute(to.path())) {
      return true;
    }
    PathTable.Match match = apiAt(to);
    if (match != null) {
      return match.place().endpoint().realm().equals(realm);
    }
    // An event loop cannot check the file. A path with the same first segment is probably the
    // service's.
    return rootFiles != null && !firstSegment(to).equals(firstSegment(from));
  }

  private static String firstSegment(Target target) {
    List<String> segments = target.segments();
    return segments.isEmpty() ? "" : segments.getFirst();
  }
}
