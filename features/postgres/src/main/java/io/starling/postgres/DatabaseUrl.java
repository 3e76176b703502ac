package io.starling.postgres;

import io.starling.kit.http.ClientTls;
import io.starling.settings.ConfigException;
import io.starling.settings.Secret;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a connection's URL. The driver never gets the URL itself, because its parameters can
 * name classes and files.
 *
 * @param parameters all except the password, by libpq's names
 */
public record DatabaseUrl(
    List<Server> servers,
    String database,
    String user,
    @Nullable Secret password,
    String sslMode,
    ClientTls tls,
    Map<String, String> parameters) {

  private static final Pattern HOST = Pattern.compile("[\\w.-]+|\\[[\\p{XDigit}:.]+]");
  private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[::1]");

  /**
   * One of a URL's servers.
   *
   * @param host a name, an address, or the folder of a Unix socket
   */
  public record Server(String host, int port) {

    /** Returns whether the host is the folder of a Unix socket. */
    public boolean isSocket() {
      return host.startsWith("/");
    }

    boolean isLocal() {
      return isSocket() || LOOPBACK.matcher(host).matches();
    }

    @Override
    public String toString() {
      return host + ":" + port;
    }
  }

  /** The errors do not quote the URL, because it can contain a password. */
  static DatabaseUrl parse(Secret text, @Nullable Secret password, @Nullable ClientTls tls) {
    Map<String, String> parameters = ConnectionString.parse(text.reveal().strip());
    parameters.forEach(UrlParameters::check);
    String user = parameters.get("user");
    if (user == null) {
      throw ConfigException.of("url", "has no user; add the parameter user, or write user@host");
    }
    String written = parameters.remove("password");
    if (written != null && password != null) {
      throw ConfigException.of("password", "the URL has a password too; remove one of them");
    }
    List<Server> servers = parseServers(parameters);
    TlsChoice choice = new TlsChoice(parameters, tls);
    return new DatabaseUrl(
        servers,
        parameters.getOrDefault("dbname", user),
        user,
        written == null ? password : passwordIn(text),
        choice.mode(servers),
        choice.files(),
        Map.copyOf(parameters));
  }

  /** Returns a URL's password as the successor of those in the URL's former values. */
  private static Secret passwordIn(Secret url) {
    return url.withFormer().toList().reversed().stream()
        .flatMap(
            it -> Stream.ofNullable(ConnectionString.parse(it.reveal().strip()).get("password")))
        .map(Secret::of)
        .reduce((old, next) -> next.replacing(old))
        .orElseThrow();
  }

  /**
   * Returns whether two URLs are known to lead to one database. A provider's proxy can choose the
   * database by the options, or by the end of the user's name.
   */
  boolean isSameDatabase(DatabaseUrl other) {
    return servers.equals(other.servers)
        && database.equals(other.database)
        && Objects.equals(parameters.get("options"), other.parameters.get("options"))
        && userSuffix().equals(other.userSuffix());
  }

  private String userSuffix() {
    return user.replaceFirst("[^.@]*", "");
  }

  private static List<Server> parseServers(Map<String, String> parameters) {
    String[] hosts = parameters.getOrDefault("host", "").split(",", -1);
    String[] ports = parameters.getOrDefault("port", "").split(",", -1);
    if (ports.length != 1 && ports.length != hosts.length) {
      throw ConfigException.of("url", "expected one port, or one for each host");
    }
    return IntStream.range(0, hosts.length)
        .mapToObj(i -> new Server(parseHost(hosts[i]), parsePort(ports[i % ports.length])))
        .toList();
  }

  private static String parseHost(String text) {
    if (text.startsWith("/")) {
      return text;
    }
    String host = text.contains(":") && !text.startsWith("[") ? "[" + text + "]" : text;
    if (!HOST.matcher(host).matches()) {
      throw ConfigException.of(
          "url",
          "expected host, host:port or the folder of a Unix socket, with commas between several");
    }
    return host.toLowerCase(Locale.ROOT);
  }

  private static int parsePort(String text) {
    if (text.isEmpty()) {
      return 5432;
    }
    int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
    if (port < 1 || port > 65_535) {
      throw ConfigException.of("url", "the port must be from 1 to 65535");
    }
    return port;
  }
}
