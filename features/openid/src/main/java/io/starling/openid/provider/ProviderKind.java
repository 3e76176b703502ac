package io.starling.openid.provider;

import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Reading;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Declares provider documents. */
public final class ProviderKind implements DocumentKind<ProviderSettings> {

  @Override
  public String name() {
    return "openid";
  }

  @Override
  public String noun() {
    return "provider";
  }

  @Override
  public String argument() {
    return "provider";
  }

  @Override
  public String section() {
    return "openid_providers";
  }

  @Override
  public String missingError() {
    return "no_such_provider";
  }

  @Override
  public Scope scope() {
    return Scope.REALM;
  }

  @Override
  public Class<ProviderKeys> declaration() {
    return ProviderKeys.class;
  }

  @Override
  public boolean isPausable() {
    return false;
  }

  @Override
  public ProviderSettings parse(Map<String, @Nullable Object> document, Reading reading) {
    return new ProviderBuilder(reading.locate(document).bind(ProviderKeys.class))
        .build(document, reading);
  }

  @Override
  public String id(ProviderSettings provider) {
    return provider.name();
  }

  @Override
  public Map<String, @Nullable Object> write(ProviderSettings provider) {
    return provider.source();
  }

  @Override
  public List<String> columns() {
    return List.of("name", "issuer", "client_id");
  }

  @Override
  public List<String> examples() {
    return List.of(
        """
        name: company
        issuer: https://login.example.org
        client_id: starling
        redirect_uri: https://app.example.org/openid/realm1/company/callback
        groups_claim: groups
        role_mapping: {employees: staff}
        """);
  }
}
