package io.starling.openid;

import io.starling.openid.FakeProvider.Draft;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * How real providers differ from {@link FakeProvider}. None of these models was recorded from the
 * product.
 */
enum ProviderModel {
  /**
   * Sources:
   *
   * <ul>
   *   <li>developers.google.com/identity/openid-connect/reference
   *   <li>developers.google.com/identity/protocols/oauth2/web-server#tokenrevoke
   *   <li>pkg.go.dev/github.com/pomerium/pomerium@v0.8.3/internal/identity/oidc/google
   * </ul>
   */
  GOOGLE("Google", "", null) {
    @Override
    void issue(Draft draft, FakeProvider provider) {
      draft.id().put("hd", "example.com");
      draft.response().put("access_token", "opaque");
      keepRefreshToken(
          draft,
          !draft.isRefresh()
              && "offline".equals(draft.login().get("access_type"))
              && "consent".equals(draft.login().get("prompt")));
      if (draft.isRefresh() && !provider.revoked.isEmpty()) {
        block(draft);
      }
    }
  },

  /**
   * Sources:
   *
   * <ul>
   *   <li>learn.microsoft.com/entra/identity-platform/access-tokens
   *   <li>github.com/grafana/grafana/issues/95379
   * </ul>
   */
  ENTRA("Microsoft Entra ID", "/" + ProviderModel.TENANT + "/v2.0", "/logout") {
    @Override
    void issue(Draft draft, FakeProvider provider) {
      draft
          .id()
          .putAll(Map.of("roles", provider.roles, "tid", provider.issuerPath.substring(1, 37)));
      draft.response().put("access_token", "opaque");
      keepRefreshToken(draft, draft.hasScope("offline_access"));
      String scope = draft.login().get("scope");
      if (draft.isRefresh()
          && scope.contains("api://")
          && !scope.equals(draft.form().get("scope"))) {
        draft.refuse(
            400, "invalid_request", "AADSTS90009: Application is requesting a token for itself.");
      }
    }

    @Override
    void block(Draft draft) {
      draft.refuse(400, "interaction_required", "AADSTS53003: Access has been blocked.");
    }
  },

  /** Has the sources of {@link #ENTRA}. */
  ENTRA_TENANTS("Several Entra tenants", ENTRA.issuerPath, "/logout") {
    @Override
    void issue(Draft draft, FakeProvider provider) {
      ENTRA.issue(draft, provider);
    }

    @Override
    void block(Draft draft) {
      ENTRA.block(draft);
    }
  },

  /**
   * Sources:
   *
   * <ul>
   *   <li>developer.okta.com/standards/OIDC
   *   <li>github.com/oauth2-proxy/oauth2-proxy/issues/1532
   *   <li>github.com/omniauth/omniauth-okta/releases, version 2.0.0
   * </ul>
   */
  OKTA("Okta", "", "/logout") {
    @Override
    void issue(Draft draft, FakeProvider provider) {
      provider.userInfo = draft.hasScope("groups") ? Map.of("groups", provider.roles) : Map.of();
      draft.access().put("sub", "ann@example.com");
      keepRefreshToken(draft, draft.hasScope("offline_access"));
    }

    @Override
    String returnAddress(Map<String, String> logout) {
      return logout.containsKey("id_token_hint") ? super.returnAddress(logout) : null;
    }
  },

  /**
   * Sources:
   *
   * <ul>
   *   <li>auth0.com/docs/tokens/guides/get-access-tokens
   *   <li>auth0.com/docs/logout/log-users-out-of-auth0
   *   <li>github.com/ionic-team/demo-authconnect-auth0/issues/4
   * </ul>
   */
  AUTH0("Auth0", "/", "/oidc/logout") {
    @Override
    void issue(Draft draft, FakeProvider provider) {
      draft.response().put("expires_in", 86_400);
      keepRefreshToken(draft, draft.hasScope("offline_access"));
      if (draft.login().get("audience") instanceof String api) {
        draft.access().putAll(Map.of("aud", api, "permissions", provider.roles));
      } else {
        draft.response().put("access_token", "opaque");
      }
    }

    @Override
    void block(Draft draft) {
      draft.refuse(403, "invalid_grant", "user is blocked");
    }
  },

  /**
   * Sources:
   *
   * <ul>
   *   <li>docs.aws.amazon.com/cognito/latest/developerguide/logout-endpoint.html
   * </ul>
   */
  COGNITO("Amazon Cognito", "/eu-west-1_EXAMPLE", "/logout") {
    @Override
    void issue(Draft draft, FakeProvider provider) {
      draft.id().put("cognito:groups", provider.roles);
      draft.access().put("client_id", draft.access().remove("aud"));
      keepRefreshToken(draft, !draft.isRefresh());
    }

    @Override
    String returnAddress(Map<String, String> logout) {
      return logout.get("logout_uri");
    }
  },

  /**
   * Sources:
   *
   * <ul>
   *   <li>github.com/oauth2-proxy/oauth2-proxy/issues/1420
   *   <li>our own logins at Keycloak 26, which has the roles only in the access token
   * </ul>
   */
  KEYCLOAK("Keycloak", "/realms/company", "/logout") {
    @Override
    void issue(Draft draft, FakeProvider provider) {
      draft.response().put("expires_in", 300);
      draft
          .access()
          .putAll(Map.of("aud", "account", "realm_access", Map.of("roles", provider.roles)));
    }
  },

  /**
   * Sources:
   *
   * <ul>
   *   <li>github.com/dexidp/dex, server/refreshhandlers.go
   *   <li>github.com/dexidp/dex/issues/973
   * </ul>
   */
  DEX("Dex", "/dex", null) {
    @Override
    void issue(Draft draft, FakeProvider provider) {
      provider.endAllSessions();
      draft.response().put("expires_in", 86_400);
      keepRefreshToken(draft, draft.hasScope("offline_access"));
      if (draft.hasScope("groups")) {
        draft.id().put("groups", provider.roles);
      }
    }

    @Override
    void block(Draft draft) {
      draft.refuse(400, "invalid_request", "Refresh token is invalid or has already been claimed.");
    }
  };

  static final String TENANT = "aaaabbbb-0000-cccc-1111-dddd2222eeee";

  /** The path of the logout page, or null. */
  final String logoutPath;

  private final String heading;
  private final String issuerPath;

  ProviderModel(String heading, String issuerPath, String logoutPath) {
    this.heading = heading;
    this.issuerPath = issuerPath;
    this.logoutPath = logoutPath;
  }

  abstract void issue(Draft draft, FakeProvider provider);

  void block(Draft draft) {
    draft.refuse(400, "invalid_grant", "The token has expired or was revoked.");
  }

  /** Returns where the logout page sends the browser, or null if it shows an error. */
  String returnAddress(Map<String, String> logout) {
    return logout.get("post_logout_redirect_uri");
  }

  /**
   * Makes the site's provider behave like this one, and loads and returns the manual's document.
   */
  String install(Site site) throws IOException {
    FakeProvider provider = site.provider;
    provider.issuerPath = issuerPath;
    provider.onToken =
        draft -> {
          draft.id().remove("roles");
          draft.response().put("expires_in", 3_600);
          issue(draft, provider);
        };
    if (logoutPath == null || this == AUTH0 || this == COGNITO) {
      provider.onDiscovery = metadata -> metadata.remove("end_session_endpoint");
    }
    String document =
        Files.readString(Path.of("../../docs/openid.md"))
            .split("# " + heading + "\n\n", 2)[1]
            .split("\n\n", 2)[0]
            .stripIndent()
            .replaceAll("https://(?!(api|app)\\.example\\.com)[\\w.-]+", provider.origin())
            .replace("CLIENT_ID", FakeProvider.CLIENT)
            .replace("company-login", "client");
    site.admin("openid.load", Site.REALM, document);
    return document;
  }

  private static void keepRefreshToken(Draft draft, boolean isIssued) {
    if (!isIssued) {
      draft.response().remove("refresh_token");
    }
  }
}
