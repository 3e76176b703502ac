package io.starling.router.dealer;

import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads Bondy's options of CALL and REGISTER. As in Bondy, an invalid value counts as absent. An
 * instance logs the options that one realm ignores.
 *
 * <p>Threads: safe for all.
 */
final class BondyOptions {

  static final String DEADLINE = "_deadline";
  static final String RETRIES = "_retries";
  static final String IDEMPOTENT = "_idempotent";
  static final String SESSION_INFO = "_disclose_session_info";
  static final String OLD_SESSION_INFO = "x_disclose_session_info";

  /** The flags of REGISTER. Other nodes get them, because the caller's node applies them. */
  static final List<String> OF_CALLEES = List.of(IDEMPOTENT, SESSION_INFO, OLD_SESSION_INFO);

  private static final Logger LOG = LoggerFactory.getLogger(BondyOptions.class);

  private final Set<String> logged = new CopyOnWriteArraySet<>();

  /** Returns a positive integer, or 0. */
  static long count(CallOptions options, String name) {
    Object value = options.attributes().get(name);
    return value instanceof Long || value instanceof Integer
        ? Math.max(0, ((Number) value).longValue())
        : 0;
  }

  static boolean isSet(RegisterOptions options, String name) {
    return Boolean.TRUE.equals(options.attributes().get(name));
  }

  void logIgnored(Uri realm, CallOptions options) {
    logIf(options.isPartitioned(), realm, "runmode");
    logIf(count(options, DEADLINE) > 0, realm, DEADLINE);
    logIf(count(options, RETRIES) > 0, realm, RETRIES);
  }

  void logIgnored(Uri realm, RegisterOptions options) {
    OF_CALLEES.forEach(name -> logIf(isSet(options, name), realm, name));
  }

  private void logIf(boolean isPresent, Uri realm, String option) {
    if (isPresent && logged.add(option)) {
      LOG.atWarn()
          .addKeyValue("realm", realm)
          .addKeyValue("option", option)
          .log("a Bondy option is ignored, because the realm lacks 'compatibility: bondy'");
    }
  }
}
