package io.starling.node.admin;

import io.starling.kit.http.ClientTls;
import io.starling.kit.http.TlsMaterial;
import io.starling.kit.secret.NamedSecrets;
import io.starling.kit.secret.SecretRotation;
import io.starling.node.config.Configuration;
import io.starling.node.monitoring.CertificateConditions;
import io.starling.settings.Applies;
import io.starling.settings.FileFingerprint;
import io.starling.settings.Secret;
import io.starling.settings.binding.ConfiguredValue;
import io.starling.settings.binding.Differences;
import io.starling.settings.binding.ReloadableKeys;
import io.starling.transport.tls.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A configuration with the content of its secrets and outgoing TLS files, ready to be put into
 * effect.
 *
 * @param certificates the latest usable content of each group of files
 * @param rejected why files are unusable now, by their keys
 */
record LoadedCredentials(
    Configuration configuration,
    NamedSecrets named,
    Map<String, ClientTls> tlsFiles,
    Map<ClientTls, TlsMaterial> certificates,
    Map<String, String> rejected) {

  /** Returns the state of a starting node, which has read its secrets and no TLS file. */
  static LoadedCredentials atStart(Configuration configuration, NamedSecrets named) {
    return new LoadedCredentials(configuration, named, Map.of(), Map.of(), Map.of());
  }

  /**
   * Reads all files of a configuration. An unusable file keeps the value that it has here.
   *
   * @param otherTls the TLS files that the configuration does not name
   */
  LoadedCredentials reread(
      Configuration wanted, Map<String, ClientTls> otherTls, Map<String, String> environment) {
    Map<String, String> problems = new TreeMap<>();
    Configuration next =
        ReloadableKeys.withSecrets(
            wanted, (key, secret) -> nextSecret(key, secret, problems), problems::put);
    Map<String, ClientTls> files = new TreeMap<>(next.outgoingTls());
    files.putAll(otherTls);
    files.values().removeIf(ClientTls.DEFAULT::equals);
    Map<ClientTls, TlsMaterial> contents = new HashMap<>(certificates);
    contents.keySet().retainAll(files.values());
    files.forEach(
        (key, tls) -> {
          try {
            contents.put(tls, nextMaterial(tls));
          } catch (IOException unusable) {
            problems.put(key, String.valueOf(unusable.getMessage()));
          }
        });
    return new LoadedCredentials(
        next, named.reread(next.secrets(), environment, problems::put), files, contents, problems);
  }

  private static Secret nextSecret(String key, Secret secret, Map<String, String> problems) {
    try {
      return SecretRotation.next(secret);
    } catch (IllegalArgumentException unusable) {
      problems.put(key, String.valueOf(unusable.getMessage()));
      return secret;
    }
  }

  private TlsMaterial nextMaterial(ClientTls tls) throws IOException {
    TlsMaterial old = certificates.get(tls);
    if (old != null && tls.files().stream().anyMatch(FileFingerprint::isPipe)) {
      return old;
    }
    TlsMaterial present = tls.read();
    if (old != null && !old.equals(present)) {
      for (Path file : tls.files()) {
        FileFingerprint.requireComplete(file, null);
      }
    }
    return present;
  }

  /** Returns the keys whose values differ from earlier ones. */
  List<String> changedSince(LoadedCredentials before) {
    List<String> keys = new ArrayList<>(Differences.between(before.configuration, configuration));
    Map<String, Secret> old = before.named.values();
    named
        .values()
        .forEach(
            (name, value) -> {
              if (!Objects.equals(value, old.get(name))) {
                keys.add("secrets." + name);
              }
            });
    tlsFiles.forEach(
        (key, files) -> {
          if (before.tlsFiles.containsKey(key)
              && !Objects.equals(certificates.get(files), before.certificates.get(files))) {
            keys.add(key);
          }
        });
    return keys;
  }

  /** Returns the files that {@link #reread} reads for the configuration. */
  List<Path> files() {
    Stream<Path> ofKeys =
        ConfiguredValue.of(configuration)
            .all()
            .filter(it -> it.applies() == Applies.AT_RELOAD && it.value() instanceof Secret)
            .flatMap(it -> it.file().stream());
    Stream<Path> ofNames =
        configuration.secrets().values().stream().flatMap(it -> Stream.ofNullable(it.file()));
    Stream<Path> ofTls =
        configuration.outgoingTls().values().stream().flatMap(it -> it.files().stream());
    return Stream.of(ofKeys, ofNames, ofTls).flatMap(paths -> paths).toList();
  }

  /**
   * Returns the certificates whose expiry would break a connection, by the subject of their alarm.
   */
  Map<String, X509Certificate> expiring() {
    Map<String, X509Certificate> found = new TreeMap<>();
    tlsFiles.forEach(
        (key, files) -> {
          TlsMaterial material = certificates.getOrDefault(files, TlsMaterial.DEFAULT);
          Credentials own = material.identity();
          if (own != null) {
            found.put(key, own.chain().getFirst());
          }
          CertificateConditions.addAuthorities(found, key, material.authorities());
        });
    named
        .values()
        .forEach(
            (name, secret) -> {
              List<X509Certificate> all = certificatesIn(secret);
              if (!all.isEmpty() && all.getFirst().getBasicConstraints() < 0) {
                found.put("secrets." + name, all.getFirst());
              } else {
                CertificateConditions.addAuthorities(found, "secrets." + name, all);
              }
            });
    return found;
  }

  private static List<X509Certificate> certificatesIn(Secret secret) {
    try {
      return secret.reveal().contains("CERTIFICATE-----")
          ? Credentials.parseCertificates(secret.reveal())
          : List.of();
    } catch (IOException _) {
      return List.of(); // A document that needs a certificate there reports it.
    }
  }
}
