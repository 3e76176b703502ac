package io.starling.openid.provider;

import io.starling.settings.binding.Location;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The issuers whose users can log in at a provider. Most providers have one. Entra has one for each
 * tenant, and each has its own keys and subjects.
 *
 * @param template the document's issuer, which can contain {@code {tenantid}}
 */
public record Tenants(String template, Set<String> allowed) {

  static final String PLACEHOLDER = "{tenantid}";
  private static final String KEY = "allowed_tenants";
  private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  static Tenants of(ProviderKeys keys, Location at) {
    String issuer = keys.issuer();
    Set<String> allowed =
        keys.allowedTenants().stream()
            .map(id -> id.toLowerCase(Locale.ROOT))
            .collect(Collectors.toSet());
    if (issuer.contains(PLACEHOLDER) && allowed.isEmpty()) {
      at.error("issuer", "would admit every organization; list the tenants' ids in " + KEY);
    } else if (!issuer.contains(PLACEHOLDER) && !allowed.isEmpty()) {
      at.error(KEY, "needs an issuer such as https://login.microsoftonline.com/{tenantid}/v2.0");
    } else if (!allowed.stream().allMatch(ID.asMatchPredicate())) {
      at.error(KEY, "expected tenant ids such as aaaabbbb-0000-cccc-1111-dddd2222eeee");
    }
    return new Tenants(issuer, allowed);
  }

  /** Returns the URL below which the discovery document is. */
  String authority() {
    return template.replace(PLACEHOLDER, "organizations");
  }

  /** Returns the issuer of a tenant. Null stands for a provider without tenants. */
  public String issuerOf(@Nullable String tenant) {
    return tenant == null ? template : template.replace(PLACEHOLDER, tenant);
  }

  /** Returns the tenant that an issuer belongs to, even if it is not allowed; otherwise null. */
  public @Nullable String tenantOf(String issuer) {
    int start = template.indexOf(PLACEHOLDER);
    Matcher id = ID.matcher(issuer);
    return start >= 0
            && start < issuer.length()
            && id.find(start)
            && issuerOf(id.group()).equals(issuer)
        ? id.group()
        : null;
  }

  public boolean allows(@Nullable String tenant) {
    return tenant == null ? allowed.isEmpty() : allowed.contains(tenant);
  }

  boolean allowsIssuer(String issuer) {
    String tenant = tenantOf(issuer);
    return allows(tenant) && issuerOf(tenant).equals(issuer);
  }
}
