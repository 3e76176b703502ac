package io.starling.security.durable;

import io.starling.security.model.AuthMethod;
import java.util.List;
import java.util.Map;

/** A realm's list of ways to log in. {@link EditedForm} never undoes the removal of an item. */
enum AccessList {
  METHODS("authmethods"),
  ISSUERS("oauth2_issuers");

  final String key;

  AccessList(String key) {
    this.key = key;
  }

  /** Returns the listed items, or else those that can apply in the absence of a list. */
  List<?> itemsIn(Map<String, Object> settings) {
    if (settings.get(key) instanceof List<?> items) {
      return items;
    }
    if (this == ISSUERS) {
      return List.of();
    }
    List<AuthMethod> possible =
        settings.containsKey("prototype_uri") ? List.of(AuthMethod.values()) : AuthMethod.USUAL;
    return possible.stream().map(AuthMethod::wireName).toList();
  }

  List<String> pathsIn(Map<String, Object> settings) {
    return itemsIn(settings).stream().map(this::pathOf).toList();
  }

  /** Returns the path under which an item's removal is recorded. */
  String pathOf(Object item) {
    return key + EditedForm.ITEM + (item instanceof Map<?, ?> keys ? keys.get("issuer") : item);
  }
}
