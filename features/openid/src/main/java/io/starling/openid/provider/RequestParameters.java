package io.starling.openid.provider;

import io.starling.kit.document.Reading;
import io.starling.settings.Secret;
import io.starling.settings.binding.Location;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** The parameters that a document adds to the requests for its provider. */
record RequestParameters(
    Map<String, String> authorization, Map<String, Secret> token, Map<String, String> logout) {

  /** These bind a request to its browser and its client, or could override those that do. */
  private static final Set<String> RESERVED =
      Set.of(
          "client_id",
          "client_secret",
          "code",
          "code_challenge",
          "code_challenge_method",
          "code_verifier",
          "grant_type",
          "id_token_hint",
          "max_age",
          "nonce",
          "post_logout_redirect_uri",
          "redirect_uri",
          "refresh_token",
          "request",
          "request_uri",
          "response_mode",
          "response_type",
          "state");

  private static final String RETURN_TO = "{return_to}";

  static RequestParameters of(ProviderKeys provider, Reading reading) {
    ProviderKeys.Requests keys = provider.requests();
    Location login = provider.at().child("authorization_parameters");
    login.refuse("list the scopes in the key scopes", "scope");
    if (provider.prompt() != null) {
      login.refuse("the key prompt is set too; remove one of the two", "prompt");
    }
    for (Location at : keys.logoutParameters().values()) {
      if (at.value() instanceof String value && value.contains("{") && !value.equals(RETURN_TO)) {
        at.error("the only placeholder is \"" + RETURN_TO + "\", as the whole value");
      }
    }
    return new RequestParameters(
        values(keys.authorizationParameters(), RequestParameters::text),
        values(
            keys.tokenParameters(),
            at -> at.value() instanceof Map ? reading.secret(at) : Secret.of(text(at))),
        values(keys.logoutParameters(), RequestParameters::text));
  }

  static boolean isReserved(String name) {
    return RESERVED.contains(name.toLowerCase(Locale.ROOT));
  }

  /** Returns a logout's parameters, one of which has the return address. */
  Map<String, String> logoutTo(URI returnUrl) {
    Map<String, String> all = new TreeMap<>(logout);
    if (!all.containsValue(RETURN_TO)) {
      all.put("post_logout_redirect_uri", RETURN_TO);
    }
    all.replaceAll((_, value) -> value.equals(RETURN_TO) ? returnUrl.toString() : value);
    return all;
  }

  /**
   * Returns a refresh's parameters. Entra needs the scopes again if one is for a custom API. Other
   * providers refuse a scope that they have not granted, so they get none.
   */
  Map<String, Secret> refresh(List<String> scopes) {
    Map<String, Secret> all = new HashMap<>(token);
    if (scopes.stream()
        .anyMatch(scope -> scope.startsWith("api://") || scope.endsWith("/.default"))) {
      all.putIfAbsent("scope", Secret.of(String.join(" ", scopes)));
    }
    return all;
  }

  private static <T> Map<String, T> values(Map<String, Location> all, Function<Location, T> read) {
    Map<String, T> values = new TreeMap<>();
    for (Location at : all.values()) {
      if (isReserved(at.name())) {
        at.error("the router controls this parameter; remove it");
      } else if (!at.name().matches("[\\w.:-]{1,64}")) {
        at.error("expected a parameter name such as access_type");
      }
      values.put(at.name(), read.apply(at));
    }
    return values;
  }

  private static String text(Location at) {
    ProviderBuilder.checkSize(at);
    if (!ProviderBuilder.isScalar(at.value())) {
      at.error("expected a string; put braces in quotes");
    }
    return String.valueOf(at.value());
  }
}
