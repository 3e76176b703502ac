package io.starling.bridge;

import io.starling.client.ClientCertificate;
import io.starling.client.HttpProxy;
import io.starling.client.TlsTrust;
import io.starling.client.auth.Authentication;
import io.starling.documents.DocumentText;
import io.starling.documents.Fields;
import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.MemoryLimit;
import io.starling.wamp.uri.Uri;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads documents of bridges, and finds all faults.
 *
 * <p>Threads: one for each.
 */
final class BridgeReader {

  private static final int MESSAGE_SIZE_MIN = 4096;

  private static final String PLACEHOLDER =
      "contains a redacted placeholder; write the secret again";

  /** Keys whose values may be written in any case. */
  private static final Set<String> CHOICES = Set.of("match", "direction");

  private final Predicate<Uri> hasRealm;
  private final Findings findings;
  private final Compiler compiler;

  /**
   * Makes a reader of one document.
   *
   * @param hasRealm whether there is a realm on this side
   */
  private BridgeReader(Predicate<Uri> hasRealm, Findings findings) {
    this.hasRealm = hasRealm;
    this.findings = findings;
    this.compiler =
        new Compiler(
            Map.of(),
            _ -> "expressions are not supported in a bridge",
            findings::fault,
            MemoryLimit.ofDocument(null));
  }

  /**
   * Reads a document.
   *
   * @param document as values or as text
   * @param findings decides by the document's origin which mistakes are errors
   * @param warnings receives the other mistakes
   * @throws IllegalArgumentException with all errors
   */
  static BridgeDocument read(
      @Nullable Object document,
      Predicate<Uri> hasRealm,
      Findings findings,
      List<String> warnings) {
    String text = document instanceof String written ? written : "";
    BridgeDocument read =
        new BridgeReader(hasRealm, findings)
            .bridge(document instanceof String ? DocumentText.read(text) : document);
    if (read == null) {
      throw new IllegalArgumentException(String.join("\n", findings.faults(text)));
    }
    warnings.addAll(findings.warnings(text));
    return read;
  }

  private @Nullable BridgeDocument bridge(@Nullable Object value) {
    if (!(value instanceof Map<?, ?> object)) {
      findings.fault("", "must be an object with name, urls and realms");
      return null;
    }
    Fields fields = fields(object, "", Set.of("realms"));
    String name = fields.name("name", null);
    List<String> urls = fields.texts("urls", List.of());
    if (urls.isEmpty()) {
      findings.fault("", "urls is missing; list the remote router, such as wss://hub.example/ws");
    }
    urls.forEach(url -> checkUrl(url, fields.pointer("urls")));
    boolean isEnabled = fields.flag("enabled", true);
    Optional<HttpProxy> proxy = proxy(fields);
    Fields tls = fields.section("tls");
    String authorities = tls.text("ca", "");
    Optional<ClientCertificate> certificate = certificate(tls);
    tls.warnOfOthers();
    int messageSize = messageSize(fields);
    fields.find("realms"); // Whose name may be misspelt.
    fields.warnOfOthers();
    List<SpanDocument> realms =
        each(object, "realms", "", (realm, at) -> realm(realm, at, certificate.isPresent()));
    if (realms.isEmpty()) {
      findings.fault("", "realms is missing; list the realms to bridge");
    }
    if (realms.stream().map(SpanDocument::realm).distinct().count() < realms.size()) {
      findings.fault("/realms", "lists a realm twice; use a second bridge for the other one");
    }
    return findings.hasFaults()
        ? null
        : new BridgeDocument(
            name,
            normalized(object),
            isEnabled,
            urls,
            proxy,
            authorities.isEmpty() ? TlsTrust.system() : TlsTrust.authorities(Path.of(authorities)),
            certificate,
            messageSize,
            realms);
  }

  private void checkUrl(String url, String at) {
    String shown = Urls.redact(url);
    if (url.contains(BridgeDocument.HIDDEN)) {
      findings.unusable(at, shown + " " + PLACEHOLDER);
    } else if (!url.matches("(ws|wss|rs|rss)://.+")) {
      findings.fault(at, shown + " is not ws://, wss://, rs:// or rss://");
    } else if (!hasHost(url)) {
      findings.fault(at, shown + " is not a valid URL with a host");
    } else if (url.matches("[a-z]+://[^/?#]*@.*")) {
      findings.warn(at, shown + ": a login in a URL is ignored; set authid and password instead");
    }
  }

  private static boolean hasHost(String url) {
    try {
      return new URI(url).getRawAuthority() != null;
    } catch (URISyntaxException _) {
      return false;
    }
  }

  private int messageSize(Fields fields) {
    long bytes = fields.number("message_size", Integer.MAX_VALUE);
    if (bytes < MESSAGE_SIZE_MIN) {
      findings.fault(
          fields.pointer("message_size"), "must be at least " + MESSAGE_SIZE_MIN + " bytes");
    }
    return (int) Math.min(bytes, Integer.MAX_VALUE);
  }

  private Optional<HttpProxy> proxy(Fields fields) {
    String url = fields.text("proxy", "");
    try {
      return url.isEmpty() ? Optional.empty() : Optional.of(HttpProxy.at(url));
    } catch (IllegalArgumentException unsound) {
      findings.fault(fields.pointer("proxy"), "must be http://host:port");
      return Optional.empty();
    }
  }

  private Optional<ClientCertificate> certificate(Fields tls) {
    String certificate = tls.text("certificate", "");
    String key = tls.text("key", "");
    if (certificate.isEmpty() != key.isEmpty()) {
      findings.fault(tls.pointer(), "certificate and key need each other; set both or neither");
    }
    return certificate.isEmpty()
        ? Optional.empty()
        : Optional.of(new ClientCertificate(Path.of(certificate), Path.of(key)));
  }

  // ------------------------------------------------------------------------------- a realm

  private SpanDocument realm(Map<?, ?> object, String at, boolean hasCertificate) {
    Fields fields = fields(object, at, Set.of("topics", "procedures"));
    String uri = fields.name("uri", null);
    if (!uri.equals("null") && !hasRealm.test(Uri.of(uri))) {
      findings.fault(fields.pointer("uri"), "there is no realm " + uri);
    }
    String remote = fields.name("remote_uri", uri);
    List<Authentication> logins = logins(fields, hasCertificate);
    Optional<String> runAs =
        fields.find("run_as") == null ? Optional.empty() : Optional.of(fields.name("run_as", null));
    fields.find("topics", "procedures");
    fields.warnOfOthers();
    List<Share> topics = each(object, "topics", at, (share, place) -> share(share, place).topic());
    List<Share> procedures =
        each(object, "procedures", at, (share, place) -> share(share, place).procedure());
    if (topics.isEmpty() && procedures.isEmpty()) {
      findings.fault(at, "has neither topics nor procedures, so nothing would cross");
    }
    return new SpanDocument(Uri.of(uri), remote, logins, runAs, topics, procedures);
  }

  /** Returns the ways to log in on the other side, the best one first. */
  private List<Authentication> logins(Fields realm, boolean hasCertificate) {
    String authid = realm.text("authid", "");
    Fields cryptosign = realm.section("cryptosign");
    List<Authentication> all = new ArrayList<>();
    login(realm, "ticket", ticket -> List.of(Authentication.ticket(authid, ticket)), all);
    login(
        realm,
        "password",
        password ->
            List.of(
                Authentication.scram(authid, password), Authentication.wampCra(authid, password)),
        all);
    login(cryptosign, "privkey", key -> List.of(Authentication.cryptosign(authid, key)), all);
    cryptosign.ignore("pubkey");
    for (String name : List.of("privkey_env_var", "exec", "procedure")) {
      if (cryptosign.find(name) != null) {
        findings.fault(
            cryptosign.pointer(name),
            "is not supported; put the key in privkey, which the node encrypts and never shows");
      }
    }
    cryptosign.warnOfOthers();
    if (!all.isEmpty() && authid.isEmpty()) {
      findings.fault(realm.pointer(), "authid is missing; name the user on the remote side");
    } else if (all.isEmpty() && !authid.isEmpty() && !hasCertificate && !hasSecret(realm)) {
      findings.fault(realm.pointer("authid"), "needs a password, a ticket or cryptosign");
    }
    if (all.isEmpty()) {
      all.add(hasCertificate ? Authentication.certificate() : Authentication.anonymous());
    }
    return List.copyOf(all);
  }

  private static boolean hasSecret(Fields realm) {
    return realm.find("password", "ticket") instanceof Expression.Members;
  }

  private void login(
      Fields fields,
      String name,
      Function<String, List<Authentication>> made,
      List<Authentication> all) {
    if (fields.find(name) instanceof Expression.Members) {
      findings.fault(
          fields.pointer(name),
          "must be the secret itself, as in \""
              + name
              + "\": \"...\"; it cannot name a file. To keep it out of files, pipe the"
              + " document to 'starling bridge load -'");
      return;
    }
    String secret = fields.text(name, "");
    try {
      if (secret.equals(BridgeDocument.HIDDEN)) {
        findings.fault(fields.pointer(name), PLACEHOLDER);
      } else if (!secret.isEmpty()) {
        all.addAll(made.apply(secret));
      }
    } catch (IllegalArgumentException unsound) {
      findings.fault(fields.pointer(name), String.valueOf(unsound.getMessage()));
    }
  }

  private ShareReader share(Map<?, ?> object, String at) {
    return new ShareReader(fields(object, at, Set.of()), findings);
  }

  // ------------------------------------------------------------------------------- objects

  /** Returns the members of an object but for lists that are read one by one. */
  private Fields fields(Map<?, ?> object, String at, Set<String> lists) {
    Map<String, @Nullable Object> members = named(object);
    members.keySet().removeAll(lists);
    return Fields.of(compiler.compile(members, at), at, findings);
  }

  private static Map<String, @Nullable Object> named(Map<?, ?> object) {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    object.forEach((name, member) -> members.put(String.valueOf(name), member));
    return members;
  }

  /** Returns the document with its choices in lower case, which every node can read. */
  private static Map<String, @Nullable Object> normalized(Map<?, ?> object) {
    Map<String, @Nullable Object> members = named(object);
    members.replaceAll(
        (name, value) ->
            switch (value) {
              case String text when CHOICES.contains(name) -> text.toLowerCase(Locale.ROOT);
              case List<?> list ->
                  list.stream()
                      .map(item -> item instanceof Map<?, ?> inner ? normalized(inner) : item)
                      .toList();
              case null, default -> value;
            });
    return members;
  }

  private <T> List<T> each(
      Map<?, ?> object, String name, String at, BiFunction<Map<?, ?>, String, T> reading) {
    Object value = object.get(name);
    String pointer = Compiler.pointer(at, name);
    List<T> all = new ArrayList<>();
    if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        if (list.get(i) instanceof Map<?, ?> one) {
          all.add(reading.apply(one, pointer + "/" + i));
        } else {
          findings.fault(pointer + "/" + i, "must be an object");
        }
      }
    } else if (value != null) {
      findings.fault(pointer, "must be a list");
    }
    return List.copyOf(all);
  }
}
