package io.starling.kafka.out;

import io.starling.kafka.link.Connection;
import java.util.Map;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.errors.AuthenticationException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a producer can log in. A producer that knows its topics reconnects without
 * reporting an error, so only its metrics show that its login was revoked.
 *
 * <p>Threads: belongs to the writer's thread; {@link #failure} is safe for all.
 */
final class Logins {

  private double accepted;
  private double refused;
  private volatile @Nullable AuthenticationException failure;

  /** Returns why the latest login failed; null if it did not. */
  @Nullable AuthenticationException failure() {
    return failure;
  }

  void failed(AuthenticationException reported) {
    failure = reported;
  }

  void observe(Map<MetricName, ? extends Metric> metrics) {
    double acceptedNow = Connection.sum(metrics, "successful-authentication-total");
    double refusedNow =
        Connection.sum(metrics, "failed-authentication-total")
            + Connection.sum(metrics, "failed-reauthentication-total");
    if (acceptedNow > accepted) {
      failure = null;
    } else if (refusedNow > refused && failure == null) {
      failure =
          new AuthenticationException(
              "authentication failed; check the login and the certificates");
    }
    accepted = acceptedNow;
    refused = refusedNow;
  }
}
