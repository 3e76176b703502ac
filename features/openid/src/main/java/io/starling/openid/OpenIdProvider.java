package io.starling.openid;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.openid.provider.ProviderHealth;
import io.starling.openid.provider.ProviderKind;
import io.starling.settings.Key;
import java.time.InstantSource;
import java.util.List;

/** Declares browser logins. */
@Key(name = "openid", doc = "[Browser logins](openid.md) at OpenID providers, and their cookies.")
public final class OpenIdProvider implements FeatureProvider<OpenIdSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public OpenIdProvider() {}

  @Override
  public Class<OpenIdSettings> settings() {
    return OpenIdSettings.class;
  }

  @Override
  public Feature open(OpenIdSettings settings, FeatureContext node) {
    return new OpenIdFeature(settings, node, InstantSource.system());
  }

  @Override
  public List<DocumentKind<?>> kinds() {
    return List.of(new ProviderKind());
  }

  @Override
  public List<String> paths(OpenIdSettings settings) {
    return List.of(LoginRoutes.ROOT);
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(OpenIdCommand.class);
  }

  @Override
  public Metrics metrics() {
    return ProviderHealth.METRICS;
  }
}
