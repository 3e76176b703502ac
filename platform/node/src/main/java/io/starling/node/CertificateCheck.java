package io.starling.node;

import io.starling.cluster.port.ClusterSettings.Tls;
import io.starling.kit.http.ClientTls;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.ListenerTls;
import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.transport.tls.ClientTrust;
import io.starling.transport.tls.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads the certificates and keys that a configuration names, as a node does when it starts. */
public final class CertificateCheck {
  private final EffectiveConfiguration effective;
  private final List<ConfigProblem> problems = new ArrayList<>();

  private CertificateCheck(EffectiveConfiguration effective) {
    this.effective = effective;
  }

  /**
   * Reads the TLS files of the listeners and the cluster.
   *
   * @throws ConfigException with each problem that would prevent a start
   */
  public static void require(EffectiveConfiguration effective) {
    require(effective, Map.of());
  }

  /** Like {@link #require}, and reads the files of outgoing connections too. */
  public static void requireAll(EffectiveConfiguration effective) {
    require(effective, effective.configuration().outgoingTls());
  }

  private static void require(EffectiveConfiguration effective, Map<String, ClientTls> outgoing) {
    CertificateCheck check = new CertificateCheck(effective);
    effective
        .configuration()
        .listeners()
        .forEach(
            (name, listener) -> {
              ListenerTls tls = listener.tls();
              if (tls != null && listener.enabled()) {
                check.tryOut("listeners." + name + ".tls", () -> read(tls));
              }
            });
    Tls cluster = effective.configuration().cluster().tls();
    if (cluster != null) {
      check.tryOut("cluster.tls", () -> read(cluster));
    }
    outgoing.forEach((key, files) -> check.tryOut(key, files::read));
    if (!check.problems.isEmpty()) {
      throw new ConfigException(check.problems);
    }
  }

  private static void read(ListenerTls tls) throws IOException {
    Path certificate = tls.certificate();
    Path key = tls.key();
    if (certificate != null && key != null) {
      Credentials.read(
          certificate, key, tls.keyPassword() == null ? null : tls.keyPassword().reveal());
    }
    Path trust = tls.trust();
    if (trust != null) {
      ClientTrust.read(trust, tls.revocationList());
    }
  }

  private static void read(Tls tls) throws IOException {
    Credentials.read(tls.certificate(), tls.key(), null);
    Credentials.authorities(tls.authority());
  }

  @FunctionalInterface
  private interface Reading {
    void run() throws IOException;
  }

  private void tryOut(String key, Reading reading) {
    try {
      reading.run();
    } catch (IOException wrong) {
      problems.add(
          new ConfigProblem(effective.origin(key), key, String.valueOf(wrong.getMessage())));
    }
  }
}
