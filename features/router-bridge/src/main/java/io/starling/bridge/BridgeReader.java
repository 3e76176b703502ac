package io.starling.bridge;

import io.starling.client.ClientCertificate;
import io.starling.client.HttpProxy;
import io.starling.client.TlsTrust;
import io.starling.client.auth.Authentication;
import io.starling.documents.Fields;
import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.MemoryLimit;
import io.starling.kit.document.Reading;
import io.starling.kit.secret.Harmless;
import io.starling.settings.Secret;
import io.starling.settings.UrlSecrets;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads documents of bridges, and finds all faults.
 *
 * <p>Threads: one for each.
 */
final class BridgeReader {

  private static final int MESSAGE_SIZE_MIN = 4096;

  /** The path of a URL, even if its scheme is wrong or missing. */
  private static final Pattern PATH = Pattern.compile("(?<![:/])/[^?]*");

  /** Stands for a named secret while a document is checked without a node. It is a valid key. */
  private static final String UNRESOLVED = "0".repeat(64);

  /** Keys whose values may be written in any case. */
  private static final Set<String> CHOICES = Set.of("match", "direction");

  private final Reading reading;
  private final Findings findings;
  private final Compiler compiler;

  BridgeReader(Reading reading) {
    this.reading = reading;
    this.findings = reading.findings();
    this.compiler =
        new Compiler(
            Map.of(),
            _ -> "expressions are not supported in a bridge",
            findings::fault,
            MemoryLimit.ofDocument(null));
  }

  /** Returns the bridge, or null after reporting its errors. */
  @Nullable BridgeDocument bridge(Map<?, ?> object) {
    Fields fields = fields(object, "", Set.of("realms"));
    String name = fields.name("name", null);
    List<String> urls = fields.texts("urls", List.of());
    if (urls.isEmpty()) {
      findings.fault("", "urls is missing; list the remote router, such as wss://hub.example/ws");
    }
    urls.forEach(url -> checkUrl(url, fields.pointer("urls")));
    boolean isEnabled = fields.flag("enabled", true);
    Optional<HttpProxy> proxy = proxy(fields, object);
    Fields tls = fields.section("tls");
    String authorities = tls.text("ca", "");
    Optional<ClientCertificate> certificate = certificate(tls);
    tls.warnOfOthers();
    int messageSize = messageSize(fields);
    boolean isCompressed = isCompressed(fields, urls);
    fields.find("realms"); // Whose name may be misspelt.
    fields.warnOfOthers();
    List<SpanDocument> realms =
        each(object, "realms", "", (realm, at) -> realm(realm, at, certificate.isPresent()));
    if (realms.isEmpty()) {
      findings.fault("", "realms is missing; list the realms to bridge");
    }
    if (realms.stream().map(SpanDocument::realm).distinct().count() < realms.size()) {
      findings.fault(
          "/realms", "lists a realm twice; move one of the two entries to a second bridge");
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
            isCompressed,
            realms);
  }

  private void checkUrl(String url, String at) {
    // A malformed query can contain spaces, so all of it is hidden.
    String shown =
        PATH.matcher(UrlSecrets.hiddenIn(url))
            .replaceFirst(path -> Matcher.quoteReplacement(Harmless.path(path.group())))
            .replaceFirst("(?s)\\?.+", "?(hidden)");
    if (!url.matches("(ws|wss|rs|rss)://.+")) {
      findings.fault(at, shown + " must start with ws://, wss://, rs:// or rss://");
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

  private boolean isCompressed(Fields fields, List<String> urls) {
    boolean isCompressed = fields.flag("compression", false);
    if (isCompressed && urls.stream().anyMatch(url -> url.startsWith("rs"))) {
      findings.fault(fields.pointer("compression"), "needs WebSocket; use ws:// or wss:// in urls");
    }
    return isCompressed;
  }

  private Optional<HttpProxy> proxy(Fields fields, Map<?, ?> object) {
    String url = secret(fields, object, "proxy", "http://proxy:1");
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
      findings.fault(tls.pointer(), "set both certificate and key, or neither");
    }
    return certificate.isEmpty()
        ? Optional.empty()
        : Optional.of(new ClientCertificate(Path.of(certificate), Path.of(key)));
  }

  // ------------------------------------------------------------------------------- a realm

  private SpanDocument realm(Map<?, ?> object, String at, boolean hasCertificate) {
    Fields fields = fields(object, at, Set.of("topics", "procedures"));
    String uri = fields.name("uri", null);
    if (!uri.equals("null") && !reading.hasRealm().test(Uri.of(uri))) {
      findings.fault(fields.pointer("uri"), "there is no realm " + uri);
    }
    String remote = fields.name("remote_uri", uri);
    String former = fields.name("former_remote_uri", remote);
    List<Secret> secrets = new ArrayList<>();
    List<Authentication> logins = logins(fields, object, hasCertificate, secrets);
    Optional<String> runAs =
        fields.find("run_as") == null ? Optional.empty() : Optional.of(fields.name("run_as", null));
    fields.find("topics", "procedures");
    fields.warnOfOthers();
    List<Share> topics = each(object, "topics", at, (share, place) -> share(share, place).topic());
    List<Share> procedures =
        each(object, "procedures", at, (share, place) -> share(share, place).procedure());
    if (topics.isEmpty() && procedures.isEmpty()) {
      findings.fault(at, "has neither topics nor procedures, so nothing would be forwarded");
    }
    return new SpanDocument(
        Uri.of(uri), remote, former, logins, List.copyOf(secrets), runAs, topics, procedures);
  }

  /**
   * Returns the ways to log in on the other side, the best one first, and collects their secrets.
   */
  private List<Authentication> logins(
      Fields realm, Map<?, ?> object, boolean hasCertificate, List<Secret> secrets) {
    String authid = realm.text("authid", "");
    Fields cryptosign = realm.section("cryptosign");
    List<Authentication> all = new ArrayList<>();
    login(
        realm,
        object,
        "ticket",
        ticket -> List.of(Authentication.ticket(authid, ticket)),
        all,
        secrets);
    login(
        realm,
        object,
        "password",
        password ->
            List.of(
                Authentication.scram(authid, password), Authentication.wampCra(authid, password)),
        all,
        secrets);
    Map<?, ?> keys = object.get("cryptosign") instanceof Map<?, ?> map ? map : Map.of();
    login(
        cryptosign,
        keys,
        "privkey",
        key -> List.of(Authentication.cryptosign(authid, key)),
        all,
        secrets);
    cryptosign.ignore("pubkey");
    for (String name : List.of("privkey_env_var", "exec", "procedure")) {
      if (cryptosign.find(name) != null) {
        findings.fault(
            cryptosign.pointer(name),
            "is not supported; put the key in privkey, or write privkey: {secret: NAME}");
      }
    }
    cryptosign.warnOfOthers();
    if (!all.isEmpty() && authid.isEmpty()) {
      findings.fault(realm.pointer(), "authid is missing; name the user on the remote side");
    } else if (all.isEmpty() && !authid.isEmpty() && !hasCertificate) {
      findings.fault(realm.pointer("authid"), "needs a password, a ticket or cryptosign");
    }
    if (all.isEmpty()) {
      all.add(hasCertificate ? Authentication.certificate() : Authentication.anonymous());
    }
    return List.copyOf(all);
  }

  /**
   * Returns a secret that is written in the document or named by it; empty if there is none.
   *
   * @param unresolved stands for a named secret that cannot be read
   */
  private String secret(Fields fields, Map<?, ?> object, String name, String unresolved) {
    if (!(fields.find(name) instanceof Expression.Members)) {
      return fields.text(name, "");
    }
    String value = reading.secret(object.get(name), fields.pointer(name)).reveal();
    return reading.secrets() == null || findings.hasFaults() ? unresolved : value;
  }

  private void login(
      Fields fields,
      Map<?, ?> object,
      String name,
      Function<String, List<Authentication>> made,
      List<Authentication> all,
      List<Secret> secrets) {
    String secret = secret(fields, object, name, UNRESOLVED);
    try {
      if (!secret.isEmpty()) {
        all.addAll(made.apply(secret));
        secrets.add(Secret.of(secret));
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
      Map<?, ?> object, String name, String at, BiFunction<Map<?, ?>, String, T> reader) {
    Object value = object.get(name);
    String pointer = Compiler.pointer(at, name);
    List<T> all = new ArrayList<>();
    if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        if (list.get(i) instanceof Map<?, ?> one) {
          all.add(reader.apply(one, pointer + "/" + i));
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
