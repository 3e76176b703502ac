package io.starling.bridge;

import io.starling.client.ClientCertificate;
import io.starling.client.HttpProxy;
import io.starling.client.TlsTrust;
import io.starling.client.auth.Authentication;
import io.starling.documents.Fields;
import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.MemoryLimit;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.UriPatterns;
import io.starling.wamp.uri.MatchPolicy;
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

  private final Predicate<Uri> hasRealm;
  private final Findings findings;
  private final Compiler compiler;

  /**
   * Makes a reader of one document.
   *
   * @param hasRealm whether there is a realm on this side
   */
  BridgeReader(Predicate<Uri> hasRealm, Findings findings) {
    this.hasRealm = hasRealm;
    this.findings = findings;
    this.compiler =
        new Compiler(
            Map.of(),
            _ -> "expressions have no meaning here",
            findings::fault,
            MemoryLimit.ofDocument(null));
  }

  /** Reads a document; null when it has faults. */
  @Nullable BridgeDocument read(@Nullable Object value) {
    if (!(value instanceof Map<?, ?> object)) {
      findings.fault("", "has to be an object with name, urls and realms");
      return null;
    }
    Fields fields = fields(object, "", Set.of("realms"));
    String name = fields.name("name", null);
    List<String> urls = fields.texts("urls", List.of());
    if (urls.isEmpty()) {
      findings.fault("", "urls is missing: where the other side is, such as wss://hub.example/ws");
    }
    for (String url : urls) {
      if (!url.matches("(ws|wss|rs|rss)://.+")) {
        findings.fault(fields.pointer("urls"), url + " is not ws://, wss://, rs:// or rss://");
      } else if (!hasHost(url)) {
        findings.fault(fields.pointer("urls"), url + " is no URL with a host");
      }
    }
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
      findings.fault("", "realms is missing: what the two sides share");
    }
    if (realms.stream().map(SpanDocument::realm).distinct().count() < realms.size()) {
      findings.fault("/realms", "names a realm twice: load another bridge for the second");
    }
    return findings.hasFaults()
        ? null
        : new BridgeDocument(
            name,
            named(object),
            urls,
            proxy,
            authorities.isEmpty() ? TlsTrust.system() : TlsTrust.authorities(Path.of(authorities)),
            certificate,
            messageSize,
            realms);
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
      findings.fault(fields.pointer("proxy"), "has to be http://host:port");
      return Optional.empty();
    }
  }

  private Optional<ClientCertificate> certificate(Fields tls) {
    String certificate = tls.text("certificate", "");
    String key = tls.text("key", "");
    if (certificate.isEmpty() != key.isEmpty()) {
      findings.fault(tls.pointer(), "certificate and key need each other");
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
    fields.find("topics", "procedures");
    fields.warnOfOthers();
    List<Share> topics = each(object, "topics", at, (share, place) -> share(share, place, true));
    List<Share> procedures =
        each(object, "procedures", at, (share, place) -> share(share, place, false));
    if (topics.isEmpty() && procedures.isEmpty()) {
      findings.fault(at, "has neither topics nor procedures, so nothing would cross");
    }
    return new SpanDocument(Uri.of(uri), remote, logins, topics, procedures);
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
            "is not supported: the key goes into privkey, which the node encrypts and never shows");
      }
    }
    cryptosign.warnOfOthers();
    if (!all.isEmpty() && authid.isEmpty()) {
      findings.fault(realm.pointer(), "authid is missing: the user on the other side");
    } else if (all.isEmpty() && !authid.isEmpty() && !hasCertificate) {
      findings.fault(realm.pointer("authid"), "needs a password, a ticket or cryptosign");
    }
    if (all.isEmpty()) {
      all.add(hasCertificate ? Authentication.certificate() : Authentication.anonymous());
    }
    return List.copyOf(all);
  }

  private void login(
      Fields fields,
      String name,
      Function<String, List<Authentication>> made,
      List<Authentication> all) {
    String secret = fields.text(name, "");
    try {
      if (secret.equals(BridgeDocument.HIDDEN)) {
        findings.fault(fields.pointer(name), "is what the node shows in place of a secret");
      } else if (!secret.isEmpty()) {
        all.addAll(made.apply(secret));
      }
    } catch (IllegalArgumentException unsound) {
      findings.fault(fields.pointer(name), String.valueOf(unsound.getMessage()));
    }
  }

  // ------------------------------------------------------------------------------- what crosses

  private Share share(Map<?, ?> object, String at, boolean isTopic) {
    Fields fields = fields(object, at, Set.of());
    String uri = fields.name("uri", null);
    MatchPolicy match = choice(fields, "match", "exact", MatchPolicy::of, MatchPolicy.EXACT);
    Direction direction =
        choice(fields, "direction", "out", BridgeReader::direction, Direction.OUT);
    String as = fields.name("as", uri);
    if (match == MatchPolicy.WILDCARD && !as.equals(uri)) {
      findings.fault(fields.pointer("as"), "renames an exact URI or a prefix, no wildcard");
    }
    Delivery delivery = isTopic ? delivery(fields) : Delivery.LIVE;
    if (delivery == Delivery.RETAINED && direction == Direction.BOTH) {
      findings.fault(fields.pointer("retain"), "needs one direction: who has the last word?");
    }
    if (!isTopic) {
      fields.ignore("registration"); // Of Bondy's, where it has no effect either.
    }
    Names names = new Names(uri, as, match);
    Optional<String> deadLetter = isTopic ? deadLetter(fields, names, delivery) : Optional.empty();
    fields.warnOfOthers();
    return new Share(names, direction, delivery, deadLetter);
  }

  private Optional<String> deadLetter(Fields topic, Names names, Delivery delivery) {
    String uri = topic.text("dead_letter", "");
    if (uri.isEmpty()) {
      return Optional.empty();
    }
    String at = topic.pointer("dead_letter");
    String mistake = UriPatterns.mistake(MatchPolicy.EXACT, Uri.of(uri));
    if (mistake != null) {
      findings.unusable(at, mistake);
    } else if (delivery != Delivery.DURABLE) {
      findings.unusable(at, "has no effect without \"durable\": true");
    } else if (TopicMatch.matches(names.match(), Uri.of(names.from()), Uri.of(uri))) {
      findings.unusable(at, "matches the entry itself; choose a topic that does not cross");
    } else {
      return Optional.of(uri);
    }
    return Optional.empty();
  }

  private Delivery delivery(Fields topic) {
    boolean isRetained = topic.flag("retain", false);
    boolean isDurable = topic.flag("durable", false);
    if (isRetained && isDurable) {
      findings.fault(topic.pointer(), "retain and durable exclude each other");
    }
    return isDurable ? Delivery.DURABLE : isRetained ? Delivery.RETAINED : Delivery.LIVE;
  }

  private static @Nullable Direction direction(String text) {
    for (Direction direction : Direction.values()) {
      if (direction.name().toLowerCase(Locale.ROOT).equals(text)) {
        return direction;
      }
    }
    return null;
  }

  private <T> T choice(
      Fields fields, String name, String usual, Function<String, @Nullable T> meaning, T faulty) {
    String text = fields.text(name, usual);
    T found = meaning.apply(text);
    if (found == null) {
      findings.fault(fields.pointer(name), "cannot be " + text);
      return faulty;
    }
    return found;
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
          findings.fault(pointer + "/" + i, "has to be an object");
        }
      }
    } else if (value != null) {
      findings.fault(pointer, "has to be a list");
    }
    return List.copyOf(all);
  }
}
