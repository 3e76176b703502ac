package io.starling.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.kit.http.ClientTls;
import io.starling.settings.ConfigException;
import io.starling.settings.Secret;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a connection's URL. The driver never gets the URL itself, because its parameters can
 * name classes and files.
 *
 * @param servers each as {@code host:port}
 */
public record DatabaseUrl(
    List<String> servers,
    String database,
    String user,
    @Nullable Secret password,
    String sslMode,
    String channelBinding,
    ClientTls tls) {

  private static final Pattern SYNTAX =
      Pattern.compile(
          "postgres(?:ql)?://(?<user>[^:@/]+)(?::(?<password>[^@/]*))?"
              + "@(?<servers>[^@/]+)/(?<database>[^/?#\\s]+)(?:\\?(?<query>.*))?");
  private static final Pattern SERVER =
      Pattern.compile("(?<host>[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5}))?");
  private static final Pattern LOOPBACK = Pattern.compile("(localhost|127(\\.\\d+){3}|\\[::1]):.*");

  /** The supported parameters of libpq, as regular expressions that an error can show. */
  private static final List<String> PARAMETERS =
      List.of(
          "sslmode=(disable|require|verify-ca|verify-full)",
          "sslrootcert=system",
          "channel_binding=(disable|prefer|require)",
          "target_session_attrs=(read-write|primary)");

  /** The errors do not quote the URL, because it can contain a password. */
  static DatabaseUrl parse(Secret text, @Nullable Secret password, @Nullable ClientTls tls) {
    Matcher url = SYNTAX.matcher(text.reveal().strip());
    if (!url.matches()) {
      throw ConfigException.of(
          "url",
          "expected postgresql:// followed by user:password@host:port/database;"
              + " write @ in a password as %40, and / as %2F");
    }
    String written = decode(Objects.requireNonNullElse(url.group("password"), ""));
    if (!written.isEmpty() && password != null) {
      throw ConfigException.of("password", "the URL has a password too; remove one of them");
    }
    List<String> servers =
        Stream.of(url.group("servers").split(",", -1)).map(DatabaseUrl::parseServer).toList();
    Map<String, String> parameters = parseQuery(url.group("query"));
    return new DatabaseUrl(
        servers,
        decode(url.group("database")),
        decode(url.group("user")),
        written.isEmpty() ? password : Secret.of(written),
        chooseSslMode(parameters, servers, tls),
        parameters.getOrDefault("channel_binding", "prefer"),
        Objects.requireNonNullElse(tls, ClientTls.DEFAULT));
  }

  /** Returns {@code host:port,host:port/database}, with the database percent-encoded. */
  public String address() {
    return String.join(",", servers) + "/" + URLEncoder.encode(database, UTF_8);
  }

  private static String parseServer(String text) {
    Matcher server = SERVER.matcher(text);
    if (!server.matches()) {
      throw ConfigException.of("url", "expected host or host:port, with commas between several");
    }
    int port = Integer.parseInt(Objects.requireNonNullElse(server.group("port"), "5432"));
    if (port < 1 || port > 65_535) {
      throw ConfigException.of("url", "the port must be from 1 to 65535");
    }
    return server.group("host").toLowerCase(Locale.ROOT) + ":" + port;
  }

  private static Map<String, String> parseQuery(@Nullable String query) {
    if (query == null) {
      return Map.of();
    }
    Map<String, String> parameters = new HashMap<>();
    for (String parameter : query.split("&", -1)) {
      if (PARAMETERS.stream().noneMatch(parameter::matches)) {
        throw ConfigException.of(
            "url", "remove all parameters except " + String.join(", ", PARAMETERS));
      }
      String[] nameAndValue = parameter.split("=", 2);
      if (parameters.put(nameAndValue[0], nameAndValue[1]) != null) {
        throw ConfigException.of("url", "has " + nameAndValue[0] + " twice");
      }
    }
    return parameters;
  }

  private static String chooseSslMode(
      Map<String, String> parameters, List<String> servers, @Nullable ClientTls tls) {
    boolean needsBinding = "require".equals(parameters.get("channel_binding"));
    boolean trustsSystem = parameters.containsKey("sslrootcert");
    boolean isLocal = servers.stream().allMatch(LOOPBACK.asMatchPredicate());
    boolean needsTls = !isLocal || tls != null || needsBinding || trustsSystem;
    String mode = parameters.getOrDefault("sslmode", needsTls ? "verify-full" : "disable");
    if (tls != null && !mode.startsWith("verify")) {
      throw ConfigException.of(
          "tls", "has no effect with sslmode=" + mode + "; use sslmode=verify-full");
    }
    if (needsBinding && mode.equals("disable")) {
      throw ConfigException.of("url", "channel_binding=require needs TLS; remove sslmode=disable");
    }
    if (trustsSystem && (!mode.equals("verify-full") || (tls != null && tls.ca() != null))) {
      throw ConfigException.of("url", "sslrootcert=system needs sslmode=verify-full and no tls.ca");
    }
    return mode;
  }

  private static String decode(String part) {
    try {
      return URLDecoder.decode(part.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException _) {
      throw ConfigException.of("url", "has an invalid escape; write % as %25");
    }
  }
}
