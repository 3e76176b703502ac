package io.starling.administration;

import io.starling.security.directory.Realm;
import io.starling.security.document.ObjectForms;
import io.starling.security.document.RoutingKeys;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.OAuthIssuer;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The representations of objects for administrators: in Bondy's format, without secrets. */
final class Views {

  /** The network that is shown for a source that admits all addresses. */
  static final String EVERYWHERE = "0.0.0.0/0";

  private static final String HISTORIES = "event_history";

  static final String GROUP_SHAPE =
      """
      Group {
        type: string, version: string, name: string, groups: string[], meta: {*: any},
        limits?: {*: integer | string}, inherited_limits?: {*: integer | string},
        inherited_from?: string
      }
      """;

  static final String USER_SHAPE =
      """
      User {
        type: string, version: string, username: string, groups: string[], enabled: boolean,
        meta: {*: any}, aliases: string[], sso_realm_uri: string | null, has_password: boolean,
        has_authorized_keys: boolean, authorized_keys: string[]
      }
      """;

  static final String REALM_SHAPE =
      """
      Realm {
        ...RealmRouting, uri: string, description: string, is_prototype: boolean,
        prototype_uri: string | null, is_sso_realm: boolean, sso_realm_uri: string | null,
        allow_connections: boolean, authmethods: string[], security_status: string,
        limits: {*: integer | string}, event_history: HistorySettings[]
      }
      """;

  static final String ISSUER_SHAPE =
      """
      Issuer {
        issuer: string, audiences: string[], audience_claim?: string, agent_scopes?: string[],
        authid_claim: string, groups_claim: string | null, role_mapping: {*: string}
      }
      """;

  static final String GRANT_SHAPE =
      """
      Grant {
        roles: string[], permissions: string[], effect: string,
        resources: {uri: string, match: string}[], inherited_from?: string
      }
      """;

  static final String SOURCE_SHAPE =
      """
      Source {
        ...SourceDocument, type: string, version: string, usernames: string[], authmethod: string,
        cidr: string, meta: {*: any}, inherited_from?: string
      }
      """;

  private Views() {}

  static Map<String, @Nullable Object> realm(Realm realm) {
    RealmDefinition definition = realm.definition();
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("uri", definition.uri().text());
    view.put("description", definition.description());
    view.put("is_prototype", definition.prototype());
    view.put("prototype_uri", text(definition.prototypeUri()));
    view.put("is_sso_realm", definition.ssoRealm());
    view.put("sso_realm_uri", text(definition.ssoRealmUri()));
    view.put("allow_connections", realm.allowsConnections());
    view.put("authmethods", realm.effectiveMethods().stream().map(AuthMethod::wireName).toList());
    view.put("security_status", status(realm));
    view.put("limits", ObjectForms.limits(realm.effectiveRouting().quotas()));
    view.putAll(RoutingKeys.write(definition.routing()));
    view.put(HISTORIES, realm.definition().histories().stream().map(ObjectForms::history).toList());
    return view;
  }

  /** Omits the keys and their URL, which can contain a secret. */
  static List<Map<String, @Nullable Object>> issuers(Realm realm) {
    return realm.effectiveOAuth().issuers().stream().map(Views::issuer).toList();
  }

  private static Map<String, @Nullable Object> issuer(OAuthIssuer issuer) {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("issuer", issuer.name());
    view.put("audiences", issuer.audiences().stream().sorted().toList());
    if (!issuer.audienceClaim().equals(OAuthIssuer.AUDIENCE)) {
      view.put("audience_claim", issuer.audienceClaim());
    }
    if (!issuer.agentScopes().isEmpty()) {
      view.put("agent_scopes", issuer.agentScopes());
    }
    view.put("authid_claim", issuer.authidClaim());
    view.put("groups_claim", issuer.groupsClaim());
    view.put("role_mapping", new TreeMap<>(issuer.groups()));
    return view;
  }

  static String status(Realm realm) {
    return realm.isSecurityEnabled() ? "enabled" : "disabled";
  }

  private static @Nullable String text(@Nullable Uri uri) {
    return uri == null ? null : uri.text();
  }

  static Map<String, @Nullable Object> user(User user) {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("type", "user");
    view.put("version", "1.1");
    view.put("username", user.username());
    view.put("groups", user.groups().stream().sorted().toList());
    view.put("enabled", user.enabled());
    view.put("meta", user.meta());
    view.put("aliases", user.aliases().stream().sorted().toList());
    view.put("sso_realm_uri", text(user.ssoRealmUri()));
    view.put("has_password", !user.passwords().isEmpty());
    view.put("has_authorized_keys", !user.authorizedKeys().isEmpty());
    view.put("authorized_keys", user.authorizedKeys().stream().sorted().toList());
    return view;
  }

  static Map<String, @Nullable Object> group(Group group) {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("type", "group");
    view.put("version", "1.1");
    view.put("name", group.name());
    view.put("groups", group.groups().stream().sorted().toList());
    view.put("meta", group.meta());
    if (!group.limits().limits().isEmpty()) {
      view.put("limits", ObjectForms.limits(group.limits()));
    }
    return view;
  }

  /** Returns the histories of a topic or pattern, however they match; null when there is none. */
  static @Nullable Map<String, Object> histories(Realm realm, String uri) {
    List<Map<String, Object>> histories =
        Arrays.stream(MatchPolicy.values())
            .map(match -> realm.definition().histories().find(match, Uri.of(uri)))
            .filter(Objects::nonNull)
            .map(ObjectForms::history)
            .toList();
    return histories.isEmpty() ? null : Map.of(HISTORIES, histories);
  }

  static Map<String, Object> grant(Grant grant) {
    Map<String, Object> view = ObjectForms.grant(grant);
    view.putIfAbsent("effect", "allow");
    return view;
  }

  static Map<String, @Nullable Object> source(Source source) {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("type", "source");
    view.put("version", "1.1");
    view.putAll(ObjectForms.source(source));
    view.putIfAbsent("cidr", EVERYWHERE);
    view.putIfAbsent("meta", Map.of());
    return view;
  }
}
