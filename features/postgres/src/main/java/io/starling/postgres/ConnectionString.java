package io.starling.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.settings.ConfigException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a connection string into its parameters. It reads libpq's URLs and its {@code key=value}
 * form, and the URLs of JDBC and SQLAlchemy. No error quotes a value, because it can be a password.
 */
final class ConnectionString {

  private static final Pattern URL =
      Pattern.compile(
          "(?<jdbc>jdbc:)?postgres(?:ql)?(?:\\+\\w+)?://"
              + "(?:(?<user>[^:@/]*)(?::(?<password>[^@/]*))?@)?(?<servers>[^@/?]*)"
              + "(?:/(?<dbname>[^/?#\\s]*))?(?:\\?(?<query>.*))?");
  private static final Pattern SERVER = Pattern.compile("(?<host>\\[.*]|[^:]*)(?::(?<port>\\d*))?");
  private static final Pattern PARAMETER = Pattern.compile("(?<name>[\\w.-]+)=(?<value>.*)");
  private static final Pattern KEYWORD =
      Pattern.compile(
          "(?<name>\\w+)\\s*=\\s*+"
              + "(?:'(?<quoted>(?:[^'\\\\]|\\\\.)*+)'|(?!')(?<plain>(?:[^\\s\\\\]|\\\\.)*+))\\s*");

  /** Other tools' names for libpq's parameters. */
  private static final Map<String, String> ALIASES =
      Map.of(
          "ApplicationName", "application_name",
          "channelBinding", "channel_binding",
          "connectTimeout", "connect_timeout",
          "gssEncMode", "gssencmode",
          "sslNegotiation", "sslnegotiation",
          "targetServerType", "target_session_attrs");

  private ConnectionString() {}

  /** Returns the parameters that have a value, by libpq's names. */
  static Map<String, String> parse(String text) {
    Matcher url = URL.matcher(text);
    return url.matches() ? parseUrl(url) : parseKeywords(text);
  }

  /** As in libpq, the query overrides the other parts. */
  private static Map<String, String> parseUrl(Matcher url) {
    Map<String, String> parts = parseServers(url.group("servers"));
    for (String name : List.of("user", "password", "dbname")) {
      add(parts, name, decode(Objects.requireNonNullElse(url.group(name), "")));
    }
    String query = Objects.requireNonNullElse(url.group("query"), "");
    Map<String, String> parameters =
        parseQuery(url.group("jdbc") == null ? query : query.replace('+', ' '));
    if (parts.containsKey("password") && parameters.containsKey("password")) {
      throw ConfigException.of("url", "has password twice");
    }
    parts.putAll(parameters);
    return parts;
  }

  private static Map<String, String> parseServers(String text) {
    List<String> hosts = new ArrayList<>();
    List<String> ports = new ArrayList<>();
    for (String each : text.split(",", -1)) {
      Matcher server = SERVER.matcher(each);
      if (!server.matches()) {
        throw malformed();
      }
      hosts.add(decode(server.group("host")));
      ports.add(Objects.requireNonNullElse(server.group("port"), ""));
    }
    Map<String, String> parameters = new LinkedHashMap<>();
    add(parameters, "host", String.join(",", hosts));
    add(parameters, "port", String.join(",", ports));
    return parameters;
  }

  private static Map<String, String> parseQuery(String query) {
    Map<String, String> parameters = new LinkedHashMap<>();
    for (String each : query.split("&", -1)) {
      Matcher parameter = PARAMETER.matcher(each);
      if (parameter.matches()) {
        add(parameters, parameter.group("name"), decode(parameter.group("value")));
      } else if (!each.isEmpty()) {
        throw ConfigException.of(
            "url", "expected name=value for each parameter; write & in a value as %26");
      }
    }
    return parameters;
  }

  private static Map<String, String> parseKeywords(String text) {
    Map<String, String> parameters = new LinkedHashMap<>();
    Matcher keyword = KEYWORD.matcher(text);
    do {
      if (!keyword.lookingAt()) {
        throw malformed();
      }
      String value = keyword.group(keyword.group("quoted") == null ? "plain" : "quoted");
      add(parameters, keyword.group("name"), value.replaceAll("\\\\(.)", "$1"));
    } while (keyword.region(keyword.end(), text.length()).regionStart() < text.length());
    return parameters;
  }

  private static void add(Map<String, String> parameters, String name, String value) {
    if (value.indexOf('\0') >= 0) { // It would end the value in the login message.
      throw ConfigException.of("url", "has the character U+0000 in " + name);
    }
    if (!value.isEmpty() && parameters.put(ALIASES.getOrDefault(name, name), value) != null) {
      throw ConfigException.of("url", "has " + name + " twice");
    }
  }

  private static String decode(String part) {
    try {
      return URLDecoder.decode(part.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException _) {
      throw ConfigException.of("url", "has an invalid escape; write % as %25");
    }
  }

  private static ConfigException malformed() {
    return ConfigException.of(
        "url",
        "expected postgresql:// followed by user:password@host:port/database;"
            + " write @ in a password as %40, and / as %2F");
  }
}
