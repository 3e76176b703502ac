package io.starling.kafka.link;

import io.starling.kafka.feature.KafkaLoginSettings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;

/** Gives Kafka's library the present user name and password, for PLAIN and SCRAM. */
public final class PasswordLogin implements AuthenticateCallbackHandler {

  private BrokerAccess access = BrokerAccess.in(Map.of());

  /** Called by Kafka's library. */
  public PasswordLogin() {}

  @Override
  public void configure(
      Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> modules) {
    access = BrokerAccess.in(configs);
  }

  @Override
  public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
    KafkaLoginSettings login = Objects.requireNonNull(access.login());
    for (Callback callback : callbacks) {
      switch (callback) {
        case NameCallback name -> name.setName(login.username());
        case PasswordCallback password ->
            password.setPassword(login.password().reveal().toCharArray());
        case ScramExtensionsCallback _ -> {} // There are none.
        default -> throw new UnsupportedCallbackException(callback);
      }
    }
  }

  @Override
  public void close() {}
}
