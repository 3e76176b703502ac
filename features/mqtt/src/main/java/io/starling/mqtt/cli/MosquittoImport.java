package io.starling.mqtt.cli;

import io.starling.mqtt.topic.TopicFilter;
import io.starling.security.document.PasswordDocument;
import io.starling.security.model.Permission;
import io.starling.security.model.Placeholders;
import io.starling.security.password.MosquittoHash;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Converts Mosquitto's password and ACL files into a realm document. */
final class MosquittoImport {

  private static final String ALL = "all";
  private static final String ANONYMOUS = "anonymous";
  private static final List<String> READ_WRITE = List.of(Permission.SUBSCRIBE, Permission.PUBLISH);
  private static final Map<String, List<String>> ACCESS =
      Map.of(
          "read",
          List.of(Permission.SUBSCRIBE),
          "write",
          List.of(Permission.PUBLISH),
          "readwrite",
          READ_WRITE,
          "deny",
          READ_WRITE);

  private final Map<String, Map<String, Object>> users = new LinkedHashMap<>();
  private final List<Map<String, Object>> grants = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  /** Whose topics the ACL file lists at present. */
  private String role = ANONYMOUS;

  /** Returns one message for each line that cannot be converted. */
  List<String> errors() {
    return errors;
  }

  List<String> warnings() {
    return warnings;
  }

  /** Returns the realm document. */
  Map<String, Object> realm(String uri, boolean allowAnonymous) {
    List<Map<String, Object>> sources = new ArrayList<>();
    sources.add(ordered("usernames", ALL, "authmethod", "password"));
    if (allowAnonymous) {
      sources.add(ordered("usernames", List.of(ANONYMOUS), "authmethod", ANONYMOUS));
    }
    Map<String, Object> realm = ordered("uri", uri, "security_enabled", true);
    realm.put("users", List.copyOf(users.values()));
    realm.put("sources", sources);
    realm.put("grants", grants);
    return realm;
  }

  void readPasswords(String file, String text) {
    forEachLine(file, text, this::addUser);
  }

  private void addUser(String line) {
    int colon = line.indexOf(':');
    if (colon <= 0) {
      throw new IllegalArgumentException("expected NAME:HASH");
    }
    String name = userName(line.substring(0, colon));
    Object password =
        PasswordDocument.write(MosquittoHash.parse(line.substring(colon + 1).strip()));
    if (users.putIfAbsent(name, ordered("username", name, "password", password)) != null) {
      throw new IllegalArgumentException("the user " + name + " is listed twice; remove one line");
    }
  }

  private static String userName(String text) {
    String name = text.strip();
    if (name.equalsIgnoreCase(ALL) || name.equalsIgnoreCase(ANONYMOUS)) {
      throw new IllegalArgumentException("the name " + name + " is reserved; rename the user");
    }
    return name;
  }

  void allowAllTopics() {
    addGrant(ALL, "readwrite", new TopicFilter(MatchPolicy.PREFIX, Uri.of("")));
  }

  void readAcl(String file, String text) {
    forEachLine(file, text, this::addRule);
  }

  private void addRule(String line) {
    String[] words = line.split("\\s+", 2);
    if (words.length < 2) {
      throw new IllegalArgumentException("expected user NAME, topic ... or pattern ...");
    }
    switch (words[0]) {
      case "user" -> beginUser(userName(words[1]));
      case "topic" -> addTopic(role, words[1], false);
      case "pattern" -> addTopic(ALL, words[1], true);
      default ->
          throw new IllegalArgumentException(
              "'" + words[0] + "' is not allowed; allowed: user, topic, pattern");
    }
  }

  private void beginUser(String name) {
    role = name;
    if (users.putIfAbsent(name, Map.of("username", name)) == null) {
      warnings.add("the user " + name + " is in the ACL file, but has no password");
    }
  }

  private void addTopic(String who, String rule, boolean isPattern) {
    String[] words = rule.split("\\s+", 2);
    String access = words.length == 1 ? "readwrite" : words[0];
    String filter = words[words.length - 1];
    if (!ACCESS.containsKey(access)) {
      throw new IllegalArgumentException(
          "'" + access + "' is not allowed; allowed: read, write, readwrite, deny");
    }
    if (!TopicFilter.isLegal(filter)) {
      throw new IllegalArgumentException("'" + filter + "' is not a topic filter");
    }
    if (filter.contains(Placeholders.AUTHID) || filter.contains(Placeholders.CLIENT_ID)) {
      throw new IllegalArgumentException(
          "'"
              + filter
              + "' contains text that Starling would read as a grant placeholder; rename the"
              + " topic");
    }
    TopicFilter pattern = TopicFilter.of(isPattern ? withPlaceholders(filter) : filter);
    // Like Mosquitto's rule, and unlike a WAMP pattern, such a filter covers no $ topic.
    boolean startsWithWildcard = filter.startsWith("#") || filter.startsWith("+");
    TopicFilter standard = startsWithWildcard ? null : pattern.asWampPattern();
    addGrant(who, access, Objects.requireNonNullElse(standard, pattern));
  }

  private static String withPlaceholders(String filter) {
    String[] levels = filter.split("/", -1);
    for (int i = 0; i < levels.length; i++) {
      if (levels[i].equals("%u") || levels[i].equals("%c")) {
        levels[i] = levels[i].equals("%u") ? Placeholders.AUTHID : Placeholders.CLIENT_ID;
      } else if (levels[i].contains("%u") || levels[i].contains("%c")) {
        throw new IllegalArgumentException("%u and %c must be whole levels of '" + filter + "'");
      }
    }
    return String.join("/", levels);
  }

  private void addGrant(String who, String access, TopicFilter pattern) {
    List<Map<String, Object>> resources = new ArrayList<>();
    String uri = pattern.uri().text();
    if (pattern.match() == MatchPolicy.PREFIX && !uri.isEmpty()) {
      resources.add(resource(uri.substring(0, uri.length() - 1), MatchPolicy.EXACT));
    }
    resources.add(resource(uri, pattern.match()));
    Map<String, Object> grant =
        ordered(
            "roles",
            List.of(who),
            "permissions",
            new ArrayList<>(Objects.requireNonNull(ACCESS.get(access))));
    if (access.equals("deny")) {
      grant.put("effect", "deny");
    }
    grant.put("resources", resources);
    grants.add(grant);
  }

  /** In a grant, these URIs would mean all topics. */
  private static Map<String, Object> resource(String uri, MatchPolicy match) {
    if (uri.equals("any") || uri.equals("*") || (uri.isEmpty() && match != MatchPolicy.PREFIX)) {
      throw new IllegalArgumentException(
          "Starling would read this topic as a grant for all topics; use a more specific topic");
    }
    return ordered("uri", uri, "match", match.wireName());
  }

  private void forEachLine(String file, String text, Consumer<String> reader) {
    List<String> lines = text.lines().map(String::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      try {
        if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
          reader.accept(lines.get(i));
        }
      } catch (IllegalArgumentException problem) {
        errors.add(file + ":" + (i + 1) + ": " + problem.getMessage());
      }
    }
  }

  private static Map<String, Object> ordered(
      String first, Object firstValue, String second, Object secondValue) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put(first, firstValue);
    map.put(second, secondValue);
    return map;
  }
}
