package io.starling.postgres;

import io.starling.kit.http.ClientTls;
import io.starling.settings.ConfigException;
import io.starling.settings.HomePath;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Combines a URL's TLS parameters with the section {@code tls}. The result is never weaker than any
 * of them asks for.
 */
final class TlsChoice {

  private final Map<String, String> parameters;
  private final @Nullable ClientTls section;

  TlsChoice(Map<String, String> parameters, @Nullable ClientTls section) {
    this.parameters = parameters;
    this.section = section;
  }

  /** The section overrides the URL, whose paths often refer to the application's machine. */
  ClientTls files() {
    ClientTls given = Objects.requireNonNullElse(section, ClientTls.DEFAULT);
    Path ca = given.ca() != null || has("sslrootcert", "system") ? given.ca() : path("sslrootcert");
    if (given.certificate() != null) {
      return new ClientTls(ca, given.certificate(), given.key());
    }
    if (parameters.containsKey("sslcert") != parameters.containsKey("sslkey")) {
      throw ConfigException.of(
          "url",
          "needs both sslcert and sslkey, or neither; for the server's authority, use sslrootcert");
    }
    return new ClientTls(ca, path("sslcert"), path("sslkey"));
  }

  /** Returns libpq's {@code sslmode}. */
  String mode(List<DatabaseUrl.Server> servers) {
    String demand = demand();
    String mode =
        strengthened(demand != null || !servers.stream().allMatch(DatabaseUrl.Server::isLocal));
    boolean usesFiles =
        mode.startsWith("verify") || (mode.equals("require") && files().certificate() != null);
    if (!usesFiles && (section != null || parameters.containsKey("sslcert"))) {
      String problem = "has no effect with sslmode=" + mode + "; use sslmode=verify-full";
      throw section != null
          ? ConfigException.of("tls", problem)
          : ConfigException.of("url", "sslcert " + problem);
    }
    if (demand != null && mode.equals("disable")) {
      throw ConfigException.of(
          "url",
          demand + " needs TLS; remove " + (has("ssl", "false") ? "ssl=false" : "sslmode=disable"));
    }
    if (has("sslrootcert", "system") && (!mode.equals("verify-full") || files().ca() != null)) {
      throw ConfigException.of("url", "sslrootcert=system needs sslmode=verify-full and no tls.ca");
    }
    if (!Set.of("disable", "prefer").contains(mode)
        && servers.stream().anyMatch(DatabaseUrl.Server::isSocket)) {
      throw ConfigException.of(
          "url", "host is a Unix socket, which has no TLS; use sslmode=disable");
    }
    return mode;
  }

  private String strengthened(boolean needsTls) {
    String fallback =
        has("ssl", "require")
            ? "require"
            : needsTls && !has("ssl", "false") ? "verify-full" : "disable";
    String mode = parameters.getOrDefault("sslmode", fallback);
    if (mode.equals("disable")) {
      return mode;
    }
    if (mode.equals("verify-full") || has("sslaccept", "strict")) {
      return "verify-full";
    }
    if (mode.equals("verify-ca") || files().ca() != null) {
      return "verify-ca"; // As in libpq, an authority turns the verification on.
    }
    return needsTls || mode.equals("require") || mode.equals("no-verify") ? "require" : "prefer";
  }

  /** Returns a setting other than {@code sslmode} that needs TLS, or null. */
  private @Nullable String demand() {
    Set<String> demands =
        Set.of(
            "sslrootcert",
            "sslcert",
            "ssl=true",
            "ssl=require",
            "sslaccept=strict",
            "sslnegotiation=direct",
            "channel_binding=require");
    return parameters.entrySet().stream()
        .flatMap(it -> Stream.of(it.getKey(), it.getKey() + "=" + it.getValue()))
        .filter(demands::contains)
        .findFirst()
        .orElse(section == null ? null : "tls");
  }

  private boolean has(String name, String value) {
    return value.equals(parameters.get(name));
  }

  private @Nullable Path path(String name) {
    String text = parameters.get(name);
    return text == null ? null : HomePath.of(text);
  }
}
