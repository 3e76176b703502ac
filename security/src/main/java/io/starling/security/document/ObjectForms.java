package io.starling.security.document;

import io.starling.router.port.HistorySettings;
import io.starling.router.port.Quotas;
import io.starling.security.directory.Findings;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Cidr;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.ListenerLogin;
import io.starling.security.model.OAuth;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.settings.binding.Spelling;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes the objects of a realm as the documents that {@link RealmDocuments} and {@link
 * ObjectDocuments} read. Defaults are omitted and lists are sorted, so that equal objects give
 * equal documents.
 */
public final class ObjectForms {

  private ObjectForms() {}

  /** Returns a realm's own settings. */
  public static Map<String, Object> definition(RealmDefinition definition) {
    Map<String, Object> form = new LinkedHashMap<>();
    form.put("uri", definition.uri().text());
    putUnless(form, "description", definition.description(), "");
    putUnless(form, "is_prototype", definition.prototype(), false);
    putUri(form, "prototype_uri", definition.prototypeUri());
    putUnless(form, "is_sso_realm", definition.ssoRealm(), false);
    putUri(form, "sso_realm_uri", definition.ssoRealmUri());
    putIfSaid(form, "allow_connections", definition.allowConnections());
    List<AuthMethod> methods = definition.authmethods();
    putIfSaid(
        form,
        "authmethods",
        methods == null ? null : methods.stream().map(AuthMethod::wireName).toList());
    putIfSaid(form, "security_enabled", definition.securityEnabled());
    OAuth oauth = definition.oauth();
    if (oauth != null) {
      form.put(OAuthDocument.ISSUERS, OAuthDocument.write(oauth));
      form.put(OAuthDocument.CLOSE, oauth.closeOnExpiry());
    }
    putIfSaid(form, RealmDocuments.TICKET_CLOSE, definition.ticketCloseOnExpiry());
    putIfSaid(form, "dynamic_authenticator", DynamicDocuments.of(definition.authenticator()));
    putIfSaid(form, "dynamic_authorizer", DynamicDocuments.of(definition.authorizer()));
    AuthorizationDocument.write(definition.authorization(), form);
    putUnless(form, "limits", limits(definition.limits()), Map.of());
    return form;
  }

  /** Returns a realm's definition with its routing settings, which are stored separately. */
  public static Map<String, Object> withRouting(RealmDefinition definition) {
    Map<String, Object> form = definition(definition);
    form.putAll(RoutingKeys.write(definition.routing()));
    return form;
  }

  /** Returns a realm's definition with its routing settings and its histories. */
  public static Map<String, Object> settings(RealmDefinition definition) {
    Map<String, Object> form = withRouting(definition);
    putUnless(
        form,
        HistoryDocument.LIST,
        definition.histories().stream().map(Spelling::export).toList(),
        List.of());
    return form;
  }

  /** Returns a history with all its settings. */
  public static Map<String, Object> history(HistorySettings history) {
    return Spelling.export(history);
  }

  /** Reads an entry of {@code event_history} that may omit keys; null if it is invalid. */
  public static @Nullable HistorySettings partialHistory(@Nullable Object entry) {
    return entry == null ? null : HistoryDocument.readPartial(new Problems().locate(entry));
  }

  /**
   * Returns a history with the changes of an entry.
   *
   * @param said the entry, parsed on its own
   */
  public static Map<String, Object> changedHistory(
      HistorySettings present,
      HistorySettings said,
      Map<String, ? extends @Nullable Object> entry) {
    Map<String, Object> form = new LinkedHashMap<>(history(present));
    if (entry.containsKey("durable") && said.durable() != present.durable()) {
      form.keySet().removeAll(HistoryDocument.BOUNDS); // Memory and disk need different limits.
    }
    entry.keySet().forEach(key -> form.remove(key.replace('-', '_')));
    return changed(form, entry, "");
  }

  /**
   * Returns a realm's settings for a full export.
   *
   * @param unresolved its dangling {@linkplain Findings#names names}
   */
  public static Map<String, Object> definition(RealmDefinition definition, Set<String> unresolved) {
    Map<String, Object> form = settings(definition);
    putUnless(form, Unresolved.KEY, sorted(unresolved), List.of());
    return form;
  }

  /** Returns the limits that are set. */
  public static Map<String, Object> limits(Quotas limits) {
    return LimitsDocument.write(limits);
  }

  /** Returns a user, with or without its password records. */
  public static Map<String, Object> user(User user, boolean secrets) {
    Map<String, Object> form = user(user);
    if (!secrets) {
      form.remove("password");
    }
    return form;
  }

  /** Returns a user with its password records, which are secret. */
  public static Map<String, Object> user(User user) {
    Map<String, Object> form = new LinkedHashMap<>();
    form.put("username", user.username());
    putUnless(
        form,
        "password",
        user.passwords().stream().map(PasswordDocument::write).toList(),
        List.of());
    putUnless(form, "authorized_keys", sorted(user.authorizedKeys()), List.of());
    putUnless(form, "groups", sorted(user.groups()), List.of());
    putUnless(form, "aliases", sorted(user.aliases()), List.of());
    putUnless(form, "enabled", user.enabled(), true);
    putUnless(form, "meta", user.meta(), Map.of());
    putUri(form, "sso_realm_uri", user.ssoRealmUri());
    return form;
  }

  public static Map<String, Object> group(Group group) {
    Map<String, Object> form = new LinkedHashMap<>();
    form.put("name", group.name());
    putUnless(form, "groups", sorted(group.groups()), List.of());
    putUnless(form, "limits", limits(group.limits()), Map.of());
    putUnless(form, "meta", group.meta(), Map.of());
    return form;
  }

  public static Map<String, Object> grant(Grant grant) {
    Map<String, Object> form = new LinkedHashMap<>();
    form.put("roles", List.of(grant.role().toString()));
    Map<String, Object> resource = new LinkedHashMap<>(); // All nodes write the same octets.
    resource.put("uri", grant.resource().uri().text());
    resource.put("match", grant.resource().match().wireName());
    form.put("resources", List.of(resource));
    form.put("permissions", sorted(grant.permissions()));
    if (grant.effect() == Grant.Effect.DENY) {
      form.put("effect", "deny");
    }
    return form;
  }

  public static Map<String, Object> source(Source source) {
    Map<String, Object> form = new LinkedHashMap<>();
    form.put("usernames", List.of(source.username()));
    form.put("authmethod", source.method().wireName());
    Cidr network = source.network();
    putIfSaid(form, "cidr", network == null ? null : network.toString());
    ListenerLogin login = source.login();
    if (login != null) {
      ListenerLoginDocument.write(login, form);
    }
    putUnless(form, "meta", source.meta(), Map.of());
    return form;
  }

  /**
   * Merges changes into a form. A null value removes its key.
   *
   * @param fixed the key that must not change
   * @throws DocumentException if it does
   */
  public static Map<String, Object> changed(
      Map<String, Object> form, Map<String, ? extends @Nullable Object> changes, String fixed) {
    Map<String, Object> changed = new LinkedHashMap<>(form);
    changes.forEach(
        (key, value) -> {
          if (value == null) {
            changed.remove(key);
          } else {
            changed.put(key, value);
          }
        });
    if (!Objects.equals(changed.get(fixed), form.get(fixed))) {
      Problems problems = new Problems();
      problems.error(fixed, "cannot be changed");
      problems.throwIfAny();
    }
    return changed;
  }

  private static List<String> sorted(Collection<String> names) {
    return names.stream().sorted().toList();
  }

  private static void putUri(Map<String, Object> form, String key, @Nullable Uri uri) {
    putIfSaid(form, key, uri == null ? null : uri.text());
  }

  static void putIfSaid(Map<String, Object> form, String key, @Nullable Object value) {
    if (value != null) {
      form.put(key, value);
    }
  }

  private static void putUnless(Map<String, Object> form, String key, Object value, Object usual) {
    if (!value.equals(usual)) {
      form.put(key, value);
    }
  }
}
