package io.starling.openid.provider;

import io.starling.documents.Findings;
import java.net.URI;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Refuses default groups that strangers can get by creating an account at the provider. Discovery
 * does not reveal who can sign up, so this relies on a list of well-known services.
 */
final class OpenSignUp {

  private static final Set<String> PUBLIC_HOSTS =
      Set.of(
          "access.line.me",
          "accounts.google.com",
          "api.login.yahoo.com",
          "appleid.apple.com",
          "codeberg.org",
          "discord.com",
          "gitlab.com",
          "huggingface.co",
          "id.twitch.tv",
          "login.live.com",
          "login.salesforce.com",
          "orcid.org",
          "slack.com",
          "www.facebook.com",
          "www.linkedin.com",
          "www.paypal.com");

  /** Directories for customers, whose owner can turn the sign-up off. */
  private static final Pattern CUSTOMER_HOSTS =
      Pattern.compile(".+\\.(auth0|b2clogin|ciamlogin)\\.com|cognito-idp\\..+\\.amazonaws\\.com");

  /** The Entra tenant of all personal Microsoft accounts. */
  private static final String PERSONAL_TENANT = "9188040d-6c67-4c5b-b112-36a304b66dad";

  /** Any account can satisfy these claims. */
  private static final Set<String> SELF_SERVICE_CLAIMS =
      Set.of("email_verified", "phone_number_verified");

  private OpenSignUp() {}

  static void check(ProviderKeys keys, Tenants tenants, Findings findings) {
    URI issuer = WebUrls.parse(tenants.authority());
    if (issuer == null
        || keys.defaultGroups().isEmpty()
        || !SELF_SERVICE_CLAIMS.containsAll(keys.requiredClaims().keySet())) {
      return;
    }
    String host = issuer.getHost().toLowerCase(Locale.ROOT);
    if (PUBLIC_HOSTS.contains(host)
        || tenants.allows(PERSONAL_TENANT)
        || keys.issuer().contains(PERSONAL_TENANT)) {
      refuse(findings, "anyone can sign up at " + host);
    } else if (CUSTOMER_HOSTS.matcher(host).matches()) {
      refuse(findings, "unless you have turned it off, anyone can sign up at " + host);
    }
  }

  private static void refuse(Findings findings, String signUp) {
    findings.ineffective(
        "/default_groups",
        signUp
            + ", and gets these groups; limit the accounts with required_claims, or use"
            + " role_mapping instead. To admit all accounts on purpose, set required_claims:"
            + " {aud: CLIENT_ID}");
  }
}
