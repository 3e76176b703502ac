package io.starling.bridge.document;

import static java.util.Objects.requireNonNullElse;

import io.starling.client.HttpProxy;
import io.starling.client.auth.Authentication;
import io.starling.documents.DocumentBinder;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.MemoryLimit;
import io.starling.kit.document.Reading;
import io.starling.kit.http.ClientTls;
import io.starling.kit.secret.Harmless;
import io.starling.settings.Secret;
import io.starling.settings.Severity;
import io.starling.settings.UrlSecrets;
import io.starling.settings.binding.Location;
import io.starling.settings.binding.Spelling;
import io.starling.wamp.uri.Uri;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a bridge from its keys, and checks what their declarations cannot. */
final class BridgeReader {

  /** The path of a URL, even if its scheme is wrong or missing. */
  private static final Pattern PATH = Pattern.compile("(?<![:/])/[^?]*");

  private final Reading reading;

  BridgeReader(Reading reading) {
    this.reading = reading;
  }

  /** Returns the bridge, or null after reporting its errors. */
  @Nullable BridgeDocument bridge(Map<?, ?> object) {
    Compiler compiler =
        new Compiler(
            Map.of(),
            _ -> "expressions are not supported in a bridge",
            reading.findings()::fault,
            MemoryLimit.ofDocument(null));
    // A stored bridge can have choices in upper case.
    Map<String, @Nullable Object> document = Spelling.standard(BridgeKeys.class, object);
    Location at = DocumentBinder.compiled(reading.locate(document), compiler);
    BridgeKeys keys = at.bind(BridgeKeys.class);
    at.refuseEmpty("name");
    keys.urls().forEach(url -> checkUrl(url, at.child("urls")));
    if (keys.compression() && keys.urls().stream().anyMatch(url -> url.startsWith("rs"))) {
      at.error("compression", "needs WebSocket; use ws:// or wss:// in urls");
    }
    BridgeKeys.Tls tls = keys.tls();
    boolean hasCertificate = !tls.certificate().isEmpty();
    at.require(
        hasCertificate != tls.key().isEmpty(), "tls", "set both certificate and key, or neither");
    Optional<HttpProxy> proxy = proxy(keys.proxy(), at.child("proxy"));
    List<SpanDocument> realms =
        keys.realms().stream().map(it -> realm(it, hasCertificate)).toList();
    if (realms.stream().map(SpanDocument::realm).distinct().count() < realms.size()) {
      at.error("realms", "lists a realm twice; move one of the two entries to a second bridge");
    }
    if (reading.findings().hasFaults()) {
      return null;
    }
    return new BridgeDocument(
        keys.name(),
        document,
        keys.enabled(),
        keys.urls(),
        proxy,
        tlsFiles(tls),
        Math.clamp(requireNonNullElse(keys.messageSize(), Long.MAX_VALUE), 0, Integer.MAX_VALUE),
        keys.compression(),
        realms);
  }

  private static void checkUrl(String url, Location at) {
    // A malformed query can contain spaces, so all of it is hidden.
    String shown =
        PATH.matcher(UrlSecrets.hiddenIn(url))
            .replaceFirst(path -> Matcher.quoteReplacement(Harmless.path(path.group())))
            .replaceFirst("(?s)\\?.+", "?(hidden)");
    if (!url.matches("(ws|wss|rs|rss)://.+")) {
      at.error(shown + " must start with ws://, wss://, rs:// or rss://");
    } else if (!hasHost(url)) {
      at.error(shown + " is not a valid URL with a host");
    } else if (url.matches("[a-z]+://[^/?#]*@.*")) {
      at.report(
          Severity.WARNING,
          shown + ": a login in a URL is ignored; set authid and password instead");
    }
  }

  private static boolean hasHost(String url) {
    try {
      return new URI(url).getRawAuthority() != null;
    } catch (URISyntaxException _) {
      return false;
    }
  }

  private Optional<HttpProxy> proxy(@Nullable Secret url, Location at) {
    try {
      return isSet(url) && isKnown(at)
          ? Optional.ofNullable(url).map(it -> HttpProxy.at(it.reveal()))
          : Optional.empty();
    } catch (IllegalArgumentException _) {
      at.error("must be http://host:port");
      return Optional.empty();
    }
  }

  private static boolean isSet(@Nullable Secret secret) {
    return secret != null && !secret.reveal().isEmpty();
  }

  /** The value of a named secret is known only on a node. */
  private boolean isKnown(Location secret) {
    return secret.value() instanceof String || reading.hasSecrets();
  }

  private static ClientTls tlsFiles(BridgeKeys.Tls tls) {
    Path ca = tls.ca().isEmpty() ? null : Path.of(tls.ca());
    return tls.certificate().isEmpty() || tls.key().isEmpty()
        ? ClientTls.trusting(ca)
        : new ClientTls(ca, Path.of(tls.certificate()), Path.of(tls.key()));
  }

  private SpanDocument realm(BridgeKeys.Realm keys, boolean hasCertificate) {
    Location at = keys.at();
    at.refuseEmpty("uri", "remote_uri", "former_remote_uri", "run_as");
    Uri uri = Uri.of(keys.uri());
    at.require(!at.has("uri") || reading.hasRealm().test(uri), "uri", "there is no realm " + uri);
    if (keys.topics().isEmpty() && keys.procedures().isEmpty()) {
      at.error("has neither topics nor procedures, so nothing would be forwarded");
    }
    List<Secret> secrets =
        Stream.of(keys.ticket(), keys.password(), keys.cryptosign().privkey())
            .filter(Objects::nonNull)
            .filter(BridgeReader::isSet)
            .toList();
    if (!secrets.isEmpty() && keys.authid().isEmpty()) {
      at.error("authid is missing; name the user on the remote side");
    } else if (secrets.isEmpty() && !keys.authid().isEmpty() && !hasCertificate) {
      at.error("authid", "needs a password, a ticket or cryptosign");
    }
    String remote = requireNonNullElse(keys.remoteUri(), keys.uri());
    return new SpanDocument(
        uri,
        remote,
        requireNonNullElse(keys.formerRemoteUri(), remote),
        secrets.isEmpty()
            ? List.of(hasCertificate ? Authentication.certificate() : Authentication.anonymous())
            : logins(keys, at),
        secrets,
        Optional.ofNullable(keys.runAs()),
        keys.topics().stream().map(ShareReader::topic).toList(),
        keys.procedures().stream().map(ShareReader::procedure).toList());
  }

  /** Returns the ways to log in on the other side, the best one first. */
  private List<Authentication> logins(BridgeKeys.Realm keys, Location at) {
    String user = keys.authid();
    Location key = at.child("cryptosign").child("privkey");
    return Stream.of(
            login(keys.ticket(), at.child("ticket"), it -> Authentication.ticket(user, it)),
            login(keys.password(), at.child("password"), it -> Authentication.scram(user, it)),
            login(keys.password(), at.child("password"), it -> Authentication.wampCra(user, it)),
            login(keys.cryptosign().privkey(), key, it -> Authentication.cryptosign(user, it)))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Authentication> login(
      @Nullable Secret secret, Location at, Function<String, Authentication> method) {
    return Optional.ofNullable(secret)
        .filter(it -> isSet(it) && isKnown(at))
        .map(it -> at.attempt(() -> method.apply(it.reveal())));
  }
}
