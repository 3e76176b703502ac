package io.starling.kafka.link;

import io.starling.kafka.feature.BrokerBridge;
import io.starling.kafka.feature.KafkaLoginSettings;
import io.starling.kit.http.ClientTls;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.http.TlsMaterial;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import javax.security.auth.x500.X500Principal;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.jspecify.annotations.Nullable;

/**
 * The present credentials of a connection. Kafka's library asks for them whenever it connects to a
 * broker, through {@link BrokerTls}, {@link PasswordLogin} and {@link TokenLogin}. A rotation
 * therefore replaces no client, unless the node becomes another Kafka user.
 *
 * <p>Threads: safe for all.
 */
public final class BrokerAccess {

  /**
   * The client property that carries this object to the classes that the library creates. The
   * library shares a login between clients whose {@code sasl.} properties are equal.
   */
  private static final String PROPERTY = "sasl.starling.access";

  /** The parts of the identity that Kafka's ACLs can depend on. */
  record KafkaUser(@Nullable String name, @Nullable X500Principal subject) {}

  private record Known(long version, KafkaUser user) {}

  private final Supplier<BrokerBridge.Identity> identity;
  private final OutboundPolicy outbound;
  private volatile @Nullable Known known;

  public BrokerAccess(Supplier<BrokerBridge.Identity> identity, OutboundPolicy outbound) {
    this.identity = identity;
    this.outbound = outbound;
  }

  /** Returns the access in a client's properties, or else one without credentials. */
  static BrokerAccess in(Map<String, ?> properties) {
    return properties.get(PROPERTY) instanceof BrokerAccess access
        ? access
        : new BrokerAccess(() -> BrokerBridge.Identity.NONE, OutboundPolicy.DEFAULT);
  }

  /** Makes a client use these credentials. */
  void addTo(Map<String, Object> properties) {
    properties.put(PROPERTY, this);
    if (identity.get().tls() != null) {
      properties.putIfAbsent(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG, BrokerTls.class);
    }
    KafkaLoginSettings login = login();
    if (login != null && login.tokenUrl() == null) {
      properties.put(SaslConfigs.SASL_CLIENT_CALLBACK_HANDLER_CLASS, PasswordLogin.class);
    }
  }

  OutboundPolicy outbound() {
    return outbound;
  }

  @Nullable KafkaLoginSettings login() {
    return identity.get().login();
  }

  TlsMaterial certificates() throws IOException {
    return outbound.certificates(
        Objects.requireNonNullElse(identity.get().tls(), ClientTls.DEFAULT));
  }

  /** Returns the user that a new connection would act as. It is cheap enough for each record. */
  KafkaUser user() {
    long version = outbound.version();
    Known latest = known;
    if (latest == null || latest.version != version) {
      KafkaLoginSettings login = login();
      latest =
          new Known(version, new KafkaUser(login == null ? null : login.username(), subject()));
      known = latest;
    }
    return latest.user;
  }

  private @Nullable X500Principal subject() {
    try {
      return certificates().subject();
    } catch (IOException _) {
      return null; // Each attempt to connect reports the file.
    }
  }
}
