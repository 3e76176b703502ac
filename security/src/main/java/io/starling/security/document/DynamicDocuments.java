package io.starling.security.document;

import io.starling.router.port.DynamicAuthorizer;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.DynamicAuthenticator;
import io.starling.settings.binding.Location;
import io.starling.settings.binding.Spelling;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads and writes the settings of dynamic authenticators and authorizers. */
final class DynamicDocuments {

  private DynamicDocuments() {}

  static @Nullable DynamicAuthenticator authenticator(
      RealmDeclaration.Authenticator keys, Location at) {
    var call = new RealmDeclaration.Authorizer(keys.procedure(), keys.realm(), keys.timeout());
    return authenticator(
        call, at.convert("authmethods", keys.authmethods(), DynamicDocuments::method), at);
  }

  static @Nullable DynamicAuthenticator authenticator(
      RealmDeclaration.Authorizer keys, List<AuthMethod> methods, Location at) {
    DynamicAuthorizer call = authorizer(keys, at);
    return call == null
        ? null
        : new DynamicAuthenticator(call.procedure(), call.realm(), methods, call.timeout());
  }

  static @Nullable DynamicAuthorizer authorizer(RealmDeclaration.Authorizer keys, Location at) {
    at.require(at.value() == null || at.has("procedure"), "procedure", "missing");
    Uri procedure = RealmDocuments.uri(keys.procedure(), at, "procedure");
    Uri where = RealmDocuments.uri(keys.realm(), at, "realm");
    return procedure == null ? null : new DynamicAuthorizer(procedure, where, keys.timeout());
  }

  private static AuthMethod method(String name) {
    AuthMethod method = AuthMethod.of(name.toLowerCase(Locale.ROOT));
    if (method == null || !DynamicAuthenticator.ALL_METHODS.contains(method)) {
      throw new IllegalArgumentException(
          "'"
              + name
              + "' cannot be checked by a dynamic authenticator; allowed: "
              + DynamicAuthenticator.ALL_METHODS.stream()
                  .map(AuthMethod::wireName)
                  .collect(Collectors.joining(", ")));
    }
    return method;
  }

  static @Nullable Map<String, Object> of(@Nullable DynamicAuthorizer authorizer) {
    return authorizer == null
        ? null
        : form(authorizer.procedure(), authorizer.realm(), authorizer.timeout());
  }

  static Map<String, Object> form(Uri procedure, @Nullable Uri realm, Duration timeout) {
    String where = realm == null ? null : realm.text();
    return Spelling.export(new RealmDeclaration.Authorizer(procedure.text(), where, timeout));
  }

  static @Nullable Map<String, Object> of(@Nullable DynamicAuthenticator authenticator) {
    if (authenticator == null) {
      return null;
    }
    Map<String, Object> form =
        form(authenticator.procedure(), authenticator.realm(), authenticator.timeout());
    form.put("authmethods", authenticator.methods().stream().map(AuthMethod::wireName).toList());
    return form;
  }
}
