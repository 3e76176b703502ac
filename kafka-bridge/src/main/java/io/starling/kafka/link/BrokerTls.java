package io.starling.kafka.link;

import io.starling.kit.http.TlsMaterial;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/**
 * Gives each connection to a broker the present certificates. All other TLS settings come from the
 * library's own factory, so the {@code ssl.} properties keep their effect.
 *
 * <p>Threads: one at a time.
 */
public final class BrokerTls extends DefaultSslEngineFactory {

  private BrokerAccess access = BrokerAccess.in(Map.of());
  private TlsMaterial material = TlsMaterial.DEFAULT;
  private @Nullable SSLContext context;

  /** Called by Kafka's library. */
  public BrokerTls() {}

  @Override
  public void configure(Map<String, ?> configs) {
    super.configure(configs);
    access = BrokerAccess.in(configs);
    SSLContext _ = currentContext(); // The library would only log a later failure.
  }

  @Override
  public SSLEngine createClientSslEngine(String host, int port, String identification) {
    SSLEngine engine = currentContext().createSSLEngine(host, port);
    engine.setUseClientMode(true);
    engine.setSSLParameters(
        super.createClientSslEngine(host, port, identification).getSSLParameters());
    return engine;
  }

  /** New certificates get a new context, which resumes no session of the old ones. */
  SSLContext currentContext() {
    try {
      TlsMaterial present = access.certificates();
      if (context == null || !present.equals(material)) {
        TrustManagerFactory defaults =
            TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        defaults.init(truststore());
        context = present.context(defaults, sslContext().getProvider());
        material = present;
      }
      return context;
    } catch (IOException | GeneralSecurityException unusable) {
      throw new KafkaException(unusable.getMessage()); // A cause would replace this message.
    }
  }
}
