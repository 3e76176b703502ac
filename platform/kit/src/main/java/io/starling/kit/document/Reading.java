package io.starling.kit.document;

import io.starling.documents.DocumentBinder;
import io.starling.documents.Findings;
import io.starling.documents.Problem;
import io.starling.documents.expression.Compiler;
import io.starling.kit.secret.NamedSecrets;
import io.starling.settings.Key.Exposure;
import io.starling.settings.KeySpec;
import io.starling.settings.Secret;
import io.starling.settings.UrlSecrets;
import io.starling.settings.binding.Location;
import io.starling.settings.binding.Spelling;
import io.starling.wamp.uri.Uri;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A parser's context. It belongs to the parsing thread.
 *
 * @param findings collects errors and warnings, by JSON pointer within the document
 * @param realm the realm that the document is loaded for; a placeholder without a node
 * @param hasRealm whether a realm exists; always true without a node, and for stored documents
 * @param administers whether the caller may administer a realm
 * @param secrets those that the realm can use; null without a node
 * @param memoryMax the size limit of an unpacked stored document, in bytes
 */
public record Reading(
    Source source,
    Findings findings,
    Uri realm,
    Predicate<Uri> hasRealm,
    Predicate<Uri> administers,
    @Nullable NamedSecrets secrets,
    long memoryMax) {

  /** Where a document comes from. */
  public enum Source {
    /** A command that checks a file without a node. */
    OFFLINE,
    /** A call, or a file of the configuration. */
    LOAD,
    /** The store. Another node or release may have written it, so only parse what it says. */
    STORE
  }

  /** Returns a reading without a node, in which every realm and secret exists. */
  public static Reading offline() {
    return new Reading(
        Source.OFFLINE,
        new Findings(),
        Uri.of("realm1"),
        _ -> true,
        _ -> true,
        null,
        Long.MAX_VALUE);
  }

  /**
   * Resolves {@code {secret: NAME}}. Any other value is reported as an error, and so is a name that
   * the realm cannot use. The result is then a placeholder, as it is without a node.
   */
  public Secret secret(@Nullable Object value, String pointer) {
    if (!(value instanceof Map<?, ?> map
        && map.size() == 1
        && map.get("secret") instanceof String name)) {
      findings.fault(
          pointer,
          "write {\"secret\": \"NAME\"}, and set secrets.NAME.file or secrets.NAME.env in the"
              + " node's configuration");
    } else if (secrets != null) {
      try {
        return secrets.get(name);
      } catch (IllegalArgumentException unknown) {
        findings.fault(pointer, String.valueOf(unknown.getMessage()));
      }
    }
    return Secret.of("unresolved");
  }

  /** Resolves {@code {secret: NAME}} at a location. */
  public Secret secret(Location at) {
    Object name = at.children().size() == 1 ? at.child("secret").value() : null;
    return secret(Collections.singletonMap("secret", name), DocumentBinder.pointer(at));
  }

  /** Returns the name in each {@code {secret: NAME}} of a document. */
  static Set<String> secretNames(Map<?, ?> document) {
    Set<String> names = new HashSet<>();
    List<@Nullable Object> parts = new ArrayList<>(document.values()); // Documents can be deep.
    while (!parts.isEmpty()) {
      switch (parts.removeLast()) {
        case Map<?, ?> map when map.size() == 1 && map.get("secret") instanceof String name ->
            names.add(name);
        case Map<?, ?> map -> parts.addAll(map.values());
        case Collection<?> items -> parts.addAll(items);
        case null, default -> {}
      }
    }
    return names;
  }

  /** Returns whether named secrets have their real values. */
  public boolean hasSecrets() {
    return secrets != null && !findings.hasFaults();
  }

  /** Returns the top of a document, which the parser binds to its declaration. */
  public Location locate(Map<?, ?> document) {
    return locate(document, _ -> {});
  }

  /**
   * Like {@link #locate(Map)}. A key of the type {@link Secret} takes {@code {secret: NAME}}, or
   * also the secret itself if the key is private.
   *
   * @param used receives the named secrets
   */
  public Location locate(Map<?, ?> document, Consumer<Secret> used) {
    return new DocumentBinder(findings) {
      @Override
      protected @Nullable Object value(Type type, KeySpec spec, Location at) {
        if (type != Secret.class
            || (spec.key().exposure() == Exposure.PRIVATE && !(at.value() instanceof Map))) {
          return super.value(type, spec, at);
        }
        Secret secret = secret(at);
        used.accept(secret);
        return secret;
      }
    }.locate(document);
  }

  /**
   * Parses one document, for {@link DocumentKind#decode}.
   *
   * @throws IllegalArgumentException with all errors
   */
  public <T> T parse(DocumentKind<T> kind, @Nullable Object value) {
    T content = tryParse(kind, value);
    if (content == null || findings.hasFaults()) {
      throw new IllegalArgumentException(String.join("\n", findings.faults("")));
    }
    return content;
  }

  /** Parses one document; null after reporting its errors. */
  <T> @Nullable T tryParse(DocumentKind<T> kind, @Nullable Object value) {
    if (!(value instanceof Map<?, ?> map)) {
      findings.fault("", "must be an object with keys such as '" + kind.key() + "'");
      return null;
    }
    Map<String, @Nullable Object> document = new LinkedHashMap<>();
    Map<?, ?> standard = source == Source.STORE ? map : Spelling.standard(kind.declaration(), map);
    standard.forEach(
        (key, member) -> document.put(String.valueOf(key), DeepValues.quotable(member)));
    try {
      return kind.parse(document, this);
    } catch (IllegalArgumentException wrong) {
      String[] parts = String.valueOf(wrong.getMessage()).split(": ", 2);
      if (parts.length == 2 && document.containsKey(parts[0])) {
        findings.fault(Compiler.pointer("", parts[0]), parts[1]);
      } else {
        findings.fault("", String.valueOf(wrong.getMessage()));
      }
      return null;
    }
  }

  /** Returns a message without secrets that it quotes. */
  String redact(String message) {
    return UrlSecrets.hiddenIn(secrets == null ? message : secrets.redact(message));
  }

  List<Problem> redact(List<Problem> problems) {
    return problems.stream()
        .map(it -> new Problem(it.line(), redact(it.pointer()), redact(it.message())))
        .toList();
  }

  Reading below(String pointer) {
    return new Reading(
        source, findings.below(pointer), realm, hasRealm, administers, secrets, memoryMax);
  }
}
