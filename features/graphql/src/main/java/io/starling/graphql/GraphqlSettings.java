package io.starling.graphql;

import io.starling.settings.ByteSize;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The section {@code graphql} of the configuration file. */
public record GraphqlSettings(
    @Key(
            fallback = "/graphql",
            doc =
                "Path under which HTTP listeners serve GraphQL; the realm is appended."
                    + " With an empty path, only the aliases are served.")
        String path,
    @Key(
            fallback = "[]",
            doc =
                "Additional paths, each as `PATH=REALM` or `PATH=REALM/SCHEMA`, such as"
                    + " `/api=shop`.")
        List<String> aliases,
    @Key(
            fallback = "1MiB",
            min = "1KiB",
            max = "16MiB",
            doc = "Maximum size of a request, with its query and variables.")
        ByteSize requestSize,
    @Key(fallback = "20", min = "1", max = "100", doc = "Maximum nesting depth of a query.")
        int depth,
    @Key(
            fallback = "1000",
            min = "1",
            max = "10000",
            doc = "Maximum number of fields in an operation, with its fragments expanded.")
        int fields,
    @Key(
            fallback = "100",
            min = "1",
            max = "10000",
            doc = "Maximum number of calls and publications for one request or event.")
        int calls,
    @Key(
            fallback = "100",
            min = "1",
            max = "10000",
            doc = "Maximum number of open operations on one WebSocket.")
        int subscriptions,
    @Key(fallback = "30s", min = "100ms", max = "1h", doc = "Timeout for each call.")
        Duration callTimeout) {

  private static final String PATH = "(/[\\w.~-]+)+";

  /** Validates the paths. */
  public GraphqlSettings {
    aliases = List.copyOf(aliases);
    if (!path.isEmpty() && !path.matches(PATH)) {
      throw ConfigException.of("path", "expected a path such as /graphql");
    }
    Set<String> taken = new HashSet<>();
    for (String alias : aliases) {
      if (!alias.matches(PATH + "=[^/=]+(/[^/=]+)?")) {
        throw ConfigException.of("aliases", "expected PATH=REALM, found " + alias);
      }
      if (!taken.add(pathOf(alias)) || (!path.isEmpty() && alias.startsWith(path + "/"))) {
        throw ConfigException.of("aliases", pathOf(alias) + " is already taken");
      }
    }
  }

  /** Returns how all realms' paths start, or an empty string if only aliases are served. */
  String prefix() {
    return path.isEmpty() ? "" : path + "/";
  }

  /** Returns the target of each alias, as {@code REALM} or {@code REALM/SCHEMA}, by its path. */
  Map<String, String> targets() {
    return aliases.stream()
        .collect(Collectors.toMap(it -> pathOf(it), it -> it.substring(it.indexOf('=') + 1)));
  }

  private static String pathOf(String alias) {
    return alias.substring(0, alias.indexOf('='));
  }
}
