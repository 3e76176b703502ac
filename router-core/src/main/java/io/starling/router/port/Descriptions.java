package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import java.util.Map;

/**
 * The descriptions of procedures and topics that administrators have stored. They override a
 * callee's own description.
 *
 * <p>Threads: called from any loop; must not block. The maps are immutable, so each change yields a
 * new map.
 */
@FunctionalInterface
public interface Descriptions {

  /** The option of REGISTER by which a callee describes its procedure. */
  String OPTION = "x_description";

  /** Has no descriptions. */
  Descriptions NONE = realm -> Map.of();

  /** The maximum number of prefixes in one call of {@code starling.procedure.list}. */
  int PREFIXES_MAX = 100;

  /** Returns the descriptions of a realm by procedure. */
  Map<Uri, Map<String, Object>> of(Uri realm);

  /** Returns what validates payloads against the descriptions. It is always the same object. */
  default Validator validator() {
    return Validator.NONE;
  }

  /** Returns a number that rises after each change, in any realm. */
  default long version() {
    return 0;
  }

  /** Returns the descriptions of a realm by topic. */
  default Map<Uri, Map<String, Object>> topics(Uri realm) {
    return Map.of();
  }
}
