package io.starling.gateway.specification;

import io.starling.documents.DocumentBinder;
import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Compiler.Definition;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.MemoryLimit;
import io.starling.gateway.endpoint.RequestFacts;
import io.starling.gateway.endpoint.StatusCodes;
import io.starling.settings.Schema;
import io.starling.settings.Suggestion;
import io.starling.settings.binding.Location;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The scope of names for expressions at one level of a specification: the API, a version or a path.
 * A level's definitions shadow its parent's.
 */
final class Level {

  private static final String VARIABLES = "variables";
  private static final String DEFAULTS = "defaults";
  private static final String STATUS_CODES = "status_codes";
  private static final List<String> GROUPS = List.of(VARIABLES, DEFAULTS, STATUS_CODES);

  private static final Set<String> SECURITY =
      Set.of(
          "realm_uri",
          "session",
          "client_id",
          "username",
          "authid",
          "authmethod",
          "groups",
          "locale",
          "meta");
  private static final Map<String, Set<String>> OUTSIDE =
      Map.of(
          "request",
          RequestFacts.OF_REQUEST,
          "security",
          SECURITY,
          "action",
          Set.of("result", "error"));

  private final Map<String, Map<String, Definition>> definitions;
  private final Compiler compiler;
  private final Findings findings;
  private final MemoryLimit memory;

  /** The warnings about unknown defaults that no expression has read yet, by their pointers. */
  private final Map<String, String> unread;

  /** The compiled defaults, which all paths of the level share to save memory. */
  private final Map<String, Expression> readyDefaults = new HashMap<>();

  private ApiKeys.@Nullable Access access;
  private @Nullable Location defaults;
  private @Nullable StatusCodes statusCodes;

  private Level(
      Map<String, Map<String, Definition>> definitions,
      Findings findings,
      MemoryLimit memory,
      Map<String, String> unread) {
    this.unread = unread;
    this.definitions = definitions;
    this.findings = findings;
    this.memory = memory;
    this.compiler = new Compiler(definitions, Level::fault, findings::fault, memory);
    compiler.onReference(definition -> unread.remove(definition.pointer()));
  }

  /**
   * Returns the root level, with the built-in definitions.
   *
   * @param statusCodes by error URI
   * @param memory the limit for the whole specification
   */
  static Level builtIn(Map<String, Long> statusCodes, Findings findings, MemoryLimit memory) {
    Map<String, Map<String, Definition>> definitions = new HashMap<>();
    definitions.put(VARIABLES, Map.of());
    definitions.put(DEFAULTS, defined(Defaults.VALUES));
    definitions.put(STATUS_CODES, defined(statusCodes));
    return new Level(definitions, findings, memory, new LinkedHashMap<>());
  }

  private static Map<String, Definition> defined(Map<String, ?> values) {
    Map<String, Definition> defined = new LinkedHashMap<>();
    values.forEach((name, value) -> defined.put(name, new Definition(value, "")));
    return defined;
  }

  /** Returns a child level with an object's definitions, or this level if it has none. */
  Level below(Location object) {
    String pointer = DocumentBinder.pointer(object);
    if (GROUPS.stream().noneMatch(object::names)) {
      return this;
    }
    Map<String, Map<String, Definition>> merged = new HashMap<>(definitions);
    List<Definition> own = new ArrayList<>();
    for (String group : GROUPS) {
      Object said = object.child(group).value();
      String place = Compiler.pointer(pointer, group);
      if (said instanceof Map<?, ?> map) {
        Map<String, Definition> defined = new LinkedHashMap<>();
        map.forEach(
            (name, value) -> {
              String key = String.valueOf(name);
              String at = Compiler.pointer(place, key);
              if (group.equals(DEFAULTS)) {
                checkDefault(key, at);
              }
              defined.put(key, new Definition(value, at));
            });
        own.addAll(defined.values());
        merged.put(group, new Layered<>(defined, definitions.getOrDefault(group, Map.of())));
      } else if (said != null && group.equals(DEFAULTS)) {
        findings.fault(place, "must be an object");
      }
    }
    Level level = new Level(merged, findings, memory, unread);
    own.forEach(level.compiler::check);
    return level;
  }

  /**
   * Checks a default's name for typos, although any name is allowed. A misspelt {@code security}
   * would leave all paths open.
   */
  private void checkDefault(String name, String pointer) {
    Set<String> known = Defaults.VALUES.keySet();
    if (known.contains(name)) {
      return;
    }
    Suggestion.of(name, Set.of("security"))
        .ifPresentOrElse(
            meant -> findings.mistake(pointer, "unknown key; " + meant),
            () ->
                unread.put(
                    pointer,
                    "unknown default; "
                        + Suggestion.of(name, known)
                            .map(String::valueOf)
                            .orElse("it has no effect, because no expression reads it")));
  }

  /** Reports the unknown defaults that nothing reads. Call it after all levels were compiled. */
  void reportUnreadDefaults() {
    unread.forEach(findings::warn);
  }

  /** Binds an object. Its definitions, and the levels below it, are not compiled here. */
  <T extends Record> T bind(Location at, Class<T> type, String... below) {
    String[] except = Stream.concat(GROUPS.stream(), Stream.of(below)).toArray(String[]::new);
    return DocumentBinder.compiled(at, compiler, except).bind(type);
  }

  /** Returns the compiled value of a default at this level. */
  Expression defaultOf(String name) {
    return readyDefaults.computeIfAbsent(
        name,
        _ ->
            ready(
                compiler.compile(
                    "{{" + DEFAULTS + "." + name + "}}", "/" + DEFAULTS + "/" + name)));
  }

  private Location defaults() {
    if (defaults == null) {
      Expression all = compiler.compile("{{" + DEFAULTS + "}}", "");
      defaults = new DocumentBinder(findings).locate(Map.of(DEFAULTS, all)).child(DEFAULTS);
    }
    return defaults;
  }

  /** Returns the default {@code security}, which is checked only if a path uses it. */
  Location security() {
    return defaults().child("security");
  }

  /** Returns the default schemes and media types. */
  ApiKeys.Access access() {
    if (access == null) {
      Map<String, @Nullable Object> values = new HashMap<>();
      for (String name : Schema.of(ApiKeys.Access.class).names()) {
        values.put(name, defaults().child(name).written());
      }
      access = defaults().with(values).bind(ApiKeys.Access.class);
    }
    return access;
  }

  /** Returns the status codes at this level, by error URI. */
  StatusCodes statusCodes() {
    StatusCodes known = statusCodes;
    if (known == null) {
      known = readStatusCodes();
      statusCodes = known;
    }
    return known;
  }

  private StatusCodes readStatusCodes() {
    Expression codes = ready(compiler.compile("{{" + STATUS_CODES + "}}", "/" + STATUS_CODES));
    if (codes instanceof Expression.Constant constant
        && constant.value() instanceof Map<?, ?> map) {
      map.forEach(
          (error, status) -> {
            if (!StatusCodes.isStatus(status)) {
              findings.warn(
                  Compiler.pointer("/" + STATUS_CODES, String.valueOf(error)),
                  StatusCodes.FAULT + "; it is ignored");
            }
          });
      return new StatusCodes(map);
    }
    findings.fault("/" + STATUS_CODES, "must map error URIs to constant HTTP status codes");
    return new StatusCodes(Map.of());
  }

  /** Returns an expression in its final form, which endpoints keep. */
  Expression ready(Expression expression) {
    return compiler.settled(expression);
  }

  private static @Nullable String fault(List<String> names) {
    Set<String> known = OUTSIDE.get(names.getFirst());
    if (known == null) {
      return names.getFirst()
          + " is not known; an expression must begin with request, action, security, variables,"
          + " defaults or status_codes";
    }
    return names.size() > 1 && !known.contains(names.get(1))
        ? names.getFirst() + "." + names.get(1) + " is not known"
        : null;
  }
}
