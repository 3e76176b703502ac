package io.starling.crossbar.convert;

import java.util.List;

/** A listener that is being built. */
final class ImportedListener {

  private final String name;
  private final String type;
  private final Mapping settings;
  private boolean hasDefaultRealm;

  /** Adds a listener to the node. */
  ImportedListener(ImportedNode node, String wantedName, String type) {
    this.type = type;
    this.settings = Mapping.of("type", type);
    this.name = node.addListener(wantedName, settings);
  }

  String name() {
    return name;
  }

  Mapping settings() {
    return settings;
  }

  /** Sets the realm for clients that name none. The first offer wins. */
  void offerDefaultRealm(String realm) {
    if (!hasDefaultRealm && !type.equals("mqtt")) {
      settings.with("default-realm", realm);
      hasDefaultRealm = true;
    }
  }

  /** Lets dynamic authenticators see all HTTP headers, as they do in Crossbar.io. */
  void passHeaders() {
    if (type.equals("http")) {
      settings.with("login-headers", List.of("*"));
    }
  }
}
