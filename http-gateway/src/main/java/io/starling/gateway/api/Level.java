package io.starling.gateway.api;

import io.starling.documents.Fields;
import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Compiler.Definition;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.MemoryLimit;
import io.starling.settings.Suggestion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What expressions may name at a level of a specification: that of the API, of a version or of a
 * path. What a level defines wins over the same name of the level above it.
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

  /** What all paths of the level have in common: an API of thousands keeps it once. */
  private final Map<String, Expression> readyDefaults = new HashMap<>();

  private final Map<String, List<String>> defaultTexts = new HashMap<>();
  private @Nullable Expression allDefaults;
  private @Nullable StatusCodes statusCodes;

  private Level(
      Map<String, Map<String, Definition>> definitions, Findings findings, MemoryLimit memory) {
    this.definitions = definitions;
    this.findings = findings;
    this.memory = memory;
    this.compiler = new Compiler(definitions, Level::fault, findings::fault, memory);
  }

  /**
   * Returns the level above all, with what is built in.
   *
   * @param statusCodes by the URI of the error
   * @param memory for the whole specification
   */
  static Level builtIn(Map<String, Long> statusCodes, Findings findings, MemoryLimit memory) {
    Map<String, Map<String, Definition>> definitions = new HashMap<>();
    definitions.put(VARIABLES, Map.of());
    definitions.put(DEFAULTS, defined(Defaults.VALUES));
    definitions.put(STATUS_CODES, defined(statusCodes));
    return new Level(definitions, findings, memory);
  }

  private static Map<String, Definition> defined(Map<String, ?> values) {
    Map<String, Definition> defined = new LinkedHashMap<>();
    values.forEach((name, value) -> defined.put(name, new Definition(value, "")));
    return defined;
  }

  /** Returns the level of an object, which defines something or does not. */
  Level below(Map<?, ?> object, String pointer) {
    if (GROUPS.stream().noneMatch(object::containsKey)) {
      return this;
    }
    Map<String, Map<String, Definition>> merged = new HashMap<>(definitions);
    List<Definition> own = new ArrayList<>();
    for (String group : GROUPS) {
      Object said = object.get(group);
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
      } else if (said != null) {
        findings.fault(place, "must be an object");
      }
    }
    Level level = new Level(merged, findings, memory);
    own.forEach(level.compiler::check);
    return level;
  }

  /**
   * Looks for typing errors in the name of a default, which may be any: one that was meant to be
   * security would open all paths.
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
                Suggestion.of(name, known)
                    .ifPresent(meant -> findings.warn(pointer, "unknown default; " + meant)));
  }

  /** Returns the members of an object but some, and those that define something. */
  Fields fields(Map<?, ?> object, String pointer, Set<String> without) {
    Map<String, Object> rest = new LinkedHashMap<>();
    object.forEach(
        (name, value) -> {
          String key = String.valueOf(name);
          if (!GROUPS.contains(key) && !without.contains(key)) {
            rest.put(key, value);
          }
        });
    return Fields.of(compiler.compile(rest, pointer), pointer, findings);
  }

  /** Returns a default that holds here, as it is kept. */
  Expression defaultOf(String name) {
    return readyDefaults.computeIfAbsent(
        name,
        _ ->
            ready(
                compiler.compile(
                    "{{" + DEFAULTS + "." + name + "}}", "/" + DEFAULTS + "/" + name)));
  }

  /** Returns the defaults that hold here. */
  Fields defaults() {
    Expression all = allDefaults;
    if (all == null) {
      all = compiler.compile("{{" + DEFAULTS + "}}", "");
      allDefaults = all;
    }
    return Fields.of(all, "/" + DEFAULTS, findings);
  }

  /** Returns a default that is a list of texts. */
  List<String> defaultTexts(String name) {
    return defaultTexts.computeIfAbsent(name, _ -> defaults().texts(name, List.of()));
  }

  /** Returns the status codes that hold here, by the URI of an error. */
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

  /** Returns an expression as it is kept. */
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
