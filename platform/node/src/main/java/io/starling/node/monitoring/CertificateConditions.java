package io.starling.node.monitoring;

import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Alarms for expiring certificates and unusable revocation lists.
 *
 * @param certificates the certificates in use, by configuration key
 */
public record CertificateConditions(
    Supplier<Map<String, X509Certificate>> certificates, InstantSource clock) {

  private static final Duration SOON = Duration.ofDays(14);

  public List<Condition> all() {
    return List.of(
        new Condition("certificate_ended", Severity.CRITICAL, this::ended),
        new Condition("certificate_ends_soon", Severity.WARNING, this::endsSoon));
  }

  /**
   * Adds the trusted authority that expires last. Bundles often contain expired authorities that no
   * peer uses, so an earlier one would be a false alarm.
   */
  public static void addAuthorities(
      Map<String, X509Certificate> certificates, String key, List<X509Certificate> authorities) {
    authorities.stream()
        .max(Comparator.comparing(it -> it.getNotAfter().toInstant()))
        .filter(last -> !last.equals(certificates.get(key)))
        .ifPresent(last -> certificates.put(key + " (authority)", last));
  }

  /** Returns the condition for the problems of revocation list files, by listener name. */
  public static Condition revocationLists(Supplier<Map<String, String>> problems) {
    return new Condition(
        "revocation_list_rejected", Severity.CRITICAL, () -> rejections(problems.get()));
  }

  private static Map<String, String> rejections(Map<String, String> problems) {
    Map<String, String> found = new TreeMap<>();
    problems.forEach(
        (listener, problem) ->
            found.put(
                "listeners." + listener + ".tls",
                problem + "; the previous list stays in use until you replace the file"));
    return found;
  }

  private Map<String, String> ended() {
    Instant now = clock.instant();
    return endingBetween(Instant.MIN, now, "has expired, so peers reject it");
  }

  private Map<String, String> endsSoon() {
    Instant now = clock.instant();
    return endingBetween(now, now.plus(SOON), "ends soon");
  }

  private Map<String, String> endingBetween(Instant from, Instant to, String what) {
    Map<String, String> found = new TreeMap<>();
    certificates
        .get()
        .forEach(
            (key, certificate) -> {
              Instant end = certificate.getNotAfter().toInstant();
              if (end.isAfter(from) && !end.isAfter(to)) {
                found.put(
                    key,
                    "the certificate of "
                        + key
                        + " "
                        + what
                        + " ("
                        + end
                        + "): replace the file with a renewed certificate");
              }
            });
    return found;
  }
}
