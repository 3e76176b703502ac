package io.starling.node.host;

import io.starling.administration.bootstrap.Bootstrap;
import io.starling.node.config.Configuration;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.FirstUser;
import io.starling.node.config.ListenerSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The startup banner, which shows where to connect and how to log in. */
public final class Banner {
  private static final String DATA = "data";

  /** Further realms are only counted. */
  private static final int REALMS_NAMED = 10;

  private static final Pattern ANY_ADDRESS = Pattern.compile("^(0\\.0\\.0\\.0|\\[0(:0){7}\\]):");

  private Banner() {}

  /**
   * Returns the banner of a ready node.
   *
   * @param listeners the open listeners with their addresses
   * @param realms the realms in the store, each with whether it is open to any client
   * @param bootstrapToken the one-time password; null once an administrator exists
   */
  public static List<String> lines(
      EffectiveConfiguration effective,
      Map<String, List<String>> listeners,
      Path dataDirectory,
      Map<String, Boolean> realms,
      @Nullable String bootstrapToken,
      String version) {
    FirstUser firstUser = effective.firstUser();
    List<String> access =
        new ArrayList<>(
            firstUser == null
                ? realms(realms)
                : firstUser(firstUser, dataDirectory.resolve(FirstPassword.FILE)));
    if (bootstrapToken != null) {
      access.addAll(bootstrap(effective, dataDirectory, bootstrapToken));
    }
    return around(access, effective, listeners, dataDirectory, version);
  }

  /** Returns the lines of a node that does not know its cluster's realms or administrators yet. */
  public static List<String> whileWaiting(
      EffectiveConfiguration effective,
      Map<String, List<String>> listeners,
      Path dataDirectory,
      boolean hasBootstrapToken,
      String version) {
    List<String> access = new ArrayList<>();
    access.add("WAITING: this empty node refuses applications until it has joined its cluster.");
    if (hasBootstrapToken) {
      access.addAll(bootstrapFile("Inspect", effective, dataDirectory));
    }
    return around(access, effective, listeners, dataDirectory, version);
  }

  private static List<String> around(
      List<String> access,
      EffectiveConfiguration effective,
      Map<String, List<String>> listeners,
      Path dataDirectory,
      String version) {
    Configuration configuration = effective.configuration();
    List<String> lines = new ArrayList<>();
    lines.add(
        "Starling "
            + version
            + (effective.developmentMode()
                ? " in development mode"
                : ", node " + configuration.node().name()));
    lines.add("");
    int width =
        Stream.concat(Stream.of(DATA), listeners.keySet().stream())
            .mapToInt(String::length)
            .max()
            .orElseThrow();
    listeners.forEach(
        (name, addresses) -> {
          ListenerSettings settings = configuration.listeners().get(name);
          if (settings != null) {
            addresses.forEach(
                address ->
                    lines.add("  " + pad(name, width) + "  " + url(effective, settings, address)));
          }
        });
    lines.add("  " + pad(DATA, width) + "  " + dataDirectory);
    lines.add("");
    lines.addAll(access);
    if (ConsoleFiles.areThere()) {
      consoleUrl(effective, listeners).ifPresent(url -> lines.add("The console is at " + url));
    }
    if (Drill.isIn(dataDirectory)) {
      lines.add(
          "RESTORE DRILL: this node contacts no other node or system, and schedules no backups.");
    }
    lines.add("Ready. Stop with Ctrl-C.");
    return lines;
  }

  private static Optional<String> consoleUrl(
      EffectiveConfiguration effective, Map<String, List<String>> listeners) {
    for (Map.Entry<String, List<String>> listener : listeners.entrySet()) {
      ListenerSettings settings = effective.configuration().listeners().get(listener.getKey());
      if (settings != null && settings.type() == ListenerSettings.Type.ADMIN_HTTP) {
        return listener.getValue().stream()
            .findFirst()
            .map(address -> url(effective, settings, address) + "/console/");
      }
    }
    return Optional.empty();
  }

  private static List<String> firstUser(FirstUser user, Path file) {
    return List.of(
        "No realm is defined, so the node created "
            + FirstUser.REALM
            + " for the user "
            + FirstUser.NAME
            + ", whose first password is",
        "  " + user.password(),
        "The password is also in " + file + ".");
  }

  /** In a container, shows localhost, assuming that the port is published under the same number. */
  private static String url(
      EffectiveConfiguration effective, ListenerSettings settings, String address) {
    return url(
        settings,
        effective.isInContainer()
            ? ANY_ADDRESS.matcher(address).replaceFirst("localhost:")
            : address);
  }

  private static List<String> bootstrap(
      EffectiveConfiguration effective, Path dataDirectory, String token) {
    String realm = effective.configuration().security().masterRealm();
    Path file = dataDirectory.resolve(Bootstrap.FILE);
    if (LocalDevelopment.of(effective, dataDirectory).getAsBoolean()) {
      return bootstrapFile("Administer", effective, dataDirectory);
    }
    return List.of(
        "This node has no administrator yet. Until a user in the group 'administrators' of the",
        "realm "
            + realm
            + " has a password or key, "
            + Bootstrap.USER
            + " can log in there with the one-time password",
        "  " + token,
        "The password is also in " + file + ".");
  }

  private static List<String> bootstrapFile(
      String verb, EffectiveConfiguration effective, Path dataDirectory) {
    String realm = effective.configuration().security().masterRealm();
    String who = "the user " + Bootstrap.USER + " of the realm " + realm;
    return List.of(
        verb + " it as " + who + "; the password is in",
        "  " + dataDirectory.resolve(Bootstrap.FILE));
  }

  private static List<String> realms(Map<String, Boolean> realms) {
    List<String> lines = new ArrayList<>();
    if (realms.isEmpty()) {
      lines.add("No realm accepts clients yet.");
    }
    String open =
        names(realms.keySet().stream().filter(it -> realms.getOrDefault(it, false)).toList());
    if (!open.isEmpty()) {
      lines.add("Any client that can connect may join the " + open + " without restrictions.");
    }
    String closed =
        names(realms.keySet().stream().filter(it -> !realms.getOrDefault(it, false)).toList());
    if (!closed.isEmpty()) {
      lines.add("Clients must authenticate in the " + closed + ".");
    }
    return lines;
  }

  private static String names(List<String> realms) {
    if (realms.isEmpty()) {
      return "";
    }
    String names = realms.stream().limit(REALMS_NAMED).collect(Collectors.joining(", "));
    int more = realms.size() - REALMS_NAMED;
    return (realms.size() == 1 ? "realm " : "realms ")
        + names
        + (more > 0 ? " and " + more + " more" : "");
  }

  /** Returns the URL that clients use for a listener. */
  public static String url(ListenerSettings settings, String address) {
    boolean encrypted = settings.tls() != null;
    return switch (settings.type()) {
      case HTTP -> (encrypted ? "wss://" : "ws://") + address + settings.path();
      case ADMIN_HTTP -> (encrypted ? "https://" : "http://") + address;
      case RAW_TCP -> (encrypted ? "rss://" : "rs://") + address;
      case MQTT -> (encrypted ? "mqtts://" : "mqtt://") + address;
      case RAW_UNIX -> "rs+unix://" + address;
      case CLUSTER -> address;
    };
  }

  private static String pad(String name, int width) {
    return name + " ".repeat(width - name.length());
  }
}
