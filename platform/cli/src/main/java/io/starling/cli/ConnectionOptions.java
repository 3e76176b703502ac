package io.starling.cli;

import io.starling.client.AbortException;
import io.starling.client.ClientConfig;
import io.starling.client.TlsTrust;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.settings.FileTrouble;
import io.starling.settings.binding.TextFile;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.WampUris;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The router address and the credentials of a command. */
final class ConnectionOptions {
  /** Matches only commas before a scheme, because paths can contain commas. */
  private static final String BETWEEN_URLS = ",(?=[a-z+]+://)";

  private static final String DEFAULT = "ws://127.0.0.1:18080/ws";

  /** The admin listener, which stays open while the client listeners are suspended. */
  private static final String ADMINISTRATION = "ws://127.0.0.1:18081/ws";

  /** The open realm of a node in development mode. */
  static final String DEVELOPMENT_REALM = "realm1";

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--url",
      defaultValue = "${env:STARLING_URL:-" + DEFAULT + "}",
      paramLabel = "URL",
      split = BETWEEN_URLS,
      splitSynopsisLabel = ",",
      description =
          "The router's URL: ws://host:port/path, wss://..., rs://host:port (raw socket),"
              + " rss://..., rs+unix:///path or ws+unix:///path. For failover, repeat the"
              + " option or separate URLs with commas; they are tried in order. Default:"
              + " STARLING_URL, or ${DEFAULT-VALUE}.")
  private List<String> urls = List.of();

  @Option(
      names = "--serializer",
      paramLabel = "FORMAT",
      completionCandidates = Names.Serializers.class,
      description = "One of ${COMPLETION-CANDIDATES}. By default, the router chooses.")
  private @Nullable SerializerFormat serializer;

  @Option(
      names = "--authmethod",
      paramLabel = "METHOD",
      defaultValue = "${env:STARLING_AUTHMETHOD}",
      completionCandidates = Names.AuthMethods.class,
      description =
          "One of ${COMPLETION-CANDIDATES}. Default: STARLING_AUTHMETHOD, or a password"
              + " method that the realm allows if --authid is set, or else anonymous.")
  private @Nullable AuthMethod method;

  @Option(
      names = "--authid",
      defaultValue = "${env:STARLING_AUTHID}",
      description = "Your user name. Optional with cryptosign. Default: STARLING_AUTHID.")
  private @Nullable String authid;

  @Option(
      names = "--secret",
      description =
          "The ticket, the password, or the hexadecimal private key"
              + " (cryptosign). Other users of this machine can see command lines, so"
              + " prefer --secret-file.")
  private @Nullable String secret;

  @Option(
      names = "--secret-file",
      paramLabel = "FILE",
      defaultValue = "${env:STARLING_SECRET_FILE}",
      description =
          "A file whose first line is the secret. Default: STARLING_SECRET_FILE. Without"
              + " a secret, the command prompts for one.")
  private @Nullable Path secretFile;

  @Option(
      names = "--channel-binding",
      paramLabel = "TYPE",
      completionCandidates = Names.ChannelBindings.class,
      description =
          "Binds a wamp-scram or cryptosign login to the TLS connection, so that a man in"
              + " the middle cannot reuse it. One of ${COMPLETION-CANDIDATES}. cryptosign"
              + " supports only tls-exporter.")
  private @Nullable String channelBinding;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description = "A PEM file with the certificate authorities to trust.")
  private @Nullable Path authorities;

  @Option(
      names = "--insecure",
      fallbackValue = "true", // Otherwise the flag would negate a context's value.
      description = "Skips verification of the router's certificate. Use it only for local tests.")
  private boolean insecure;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description =
          "The connect timeout, such as 500ms, 10s or 2m. Default: 10s. For 'call', it"
              + " also limits the wait for the result, which is unlimited by default."
              + " For 'consumer create', it also sets the time limit for one call.")
  private @Nullable Duration timeout;

  @Option(
      names = "--context",
      paramLabel = "NAME",
      defaultValue = "${env:STARLING_CONTEXT}",
      description =
          "Takes any options that you omit from this saved context. Default:"
              + " STARLING_CONTEXT, or the context selected with 'starling context use'."
              + " The default is ignored if --url, --node or STARLING_URL is set.")
  @SuppressWarnings("UnusedVariable") // Defaults reads it.
  private @Nullable String context;

  ConnectionOptions() {}

  /**
   * Returns the options on the command line in the form that a context stores, with absolute paths.
   */
  Map<String, String> given() {
    Map<String, String> given = new LinkedHashMap<>();
    for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
      given.put(
          option.longestName(),
          option.getValue() instanceof Path file
              ? file.toAbsolutePath().normalize().toString()
              : String.join(",", option.originalStringValues()));
    }
    given.remove("--context");
    if (secretFile != null && secretFile.equals(TextFile.STANDARD_INPUT)) {
      given.remove("--secret-file");
      given.put("--secret", secretIn(secretFile));
    }
    return given;
  }

  /** Returns the time limit, or null when none was given. */
  @Nullable Duration timeout() {
    return timeout;
  }

  List<String> urls() {
    return urls.stream().map(ConnectionOptions::router).toList();
  }

  /** Converts an HTTP URL, or a bare host and port, to a WebSocket URL. */
  private static String router(String url) {
    String page = url.contains("://") ? url : "http://" + url;
    if (!page.startsWith("http")) {
      return url;
    }
    String router = "ws" + page.substring("http".length());
    int path = router.indexOf('/', router.indexOf("://") + "://".length());
    return path < 0 ? router + "/ws" : path == router.length() - 1 ? router + "ws" : router;
  }

  /** Returns whether {@code --url} is on the command line. */
  boolean saysWhere() {
    return spec.commandLine().getParseResult().hasMatchedOption("--url");
  }

  /** Returns whether the first URL is the default address of a local node. */
  boolean isDefault() {
    return urls.getFirst().equals(DEFAULT);
  }

  /** Adds the admin listener as a fallback, in case the local node is suspended. */
  void reachSuspended() {
    if (urls.equals(List.of(DEFAULT))) { // Any other URL list is used unchanged.
      urls = List.of(DEFAULT, ADMINISTRATION);
    }
  }

  /**
   * Returns the node of this data directory, if it may be tried after the default address. A saved
   * login is meant for the default address alone.
   */
  Optional<String> alternativeIn(Path dataDirectory) {
    return !saysWhere() && urls.equals(List.of(DEFAULT)) && !hasSavedLogin()
        ? NodeUrl.findLocal(dataDirectory).filter(url -> !url.equals(DEFAULT))
        : Optional.empty();
  }

  /** Replaces the URLs. */
  void connectTo(String url) {
    urls = List.of(url);
  }

  /** Returns whether a user name or an authentication method is set. */
  boolean saysWho() {
    return authid != null || method != null;
  }

  /** Returns the session that a script has kept for the same options, or else a new one. */
  RequestSession session(Supplier<WampClient> connect) {
    ParseResult line = spec.commandLine().getParseResult();
    List<?> login =
        line.commandSpec().options().stream()
            .filter(it -> Defaults.isOfContext(it) && !it.longestName().equals("--json"))
            .map(
                it ->
                    Arrays.<@Nullable Object>asList(
                        it.longestName(), it.getValue(), line.hasMatchedOption(it)))
            .toList();
    return KeptSessions.current().open(login, connect);
  }

  /** Starts to connect and join the realm. */
  CompletableFuture<WampClient> connecting(ClientConfig.Builder builder) {
    try {
      return WampClient.connect(builder.build()).whenComplete((_, failure) -> explain(failure));
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  private void explain(@Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof WampException refusal
        && refusal.uri().endsWith("_auth_method")
        && isNegotiated()
        && !isPrivate(!insecure)) {
      spec.commandLine()
          .getErr()
          .println(
              "starling: the methods password and ticket were not offered, because another"
                  + " machine could read the password; use a wss:// or rss:// URL, without"
                  + " --insecure");
    }
  }

  /** Returns what to do about a refused login, if anything is known. */
  Optional<String> remedy(@Nullable Throwable failure) {
    String reason = failure instanceof AbortException refusal ? refusal.uri() : "";
    if (reason.equals(WampUris.AUTHENTICATION_DENIED.text())) {
      return Optional.of("for the reason, an administrator can run 'starling why login'");
    }
    return reason.equals(WampUris.NO_MATCHING_AUTH_METHOD.text()) && !saysWho()
        ? Optional.of("pass --authid to log in")
        : Optional.empty();
  }

  /** Returns the serializer asked for, or null when the router chooses. */
  @Nullable SerializerFormat serializer() {
    return serializer;
  }

  ClientConfig.Builder builder(String realm) {
    return builder(urls(), realm, logins(realm));
  }

  /** Returns the builder for the session with this index. Routers are assigned round-robin. */
  ClientConfig.Builder builder(String realm, int session) {
    return builder(List.of(urls().get(session % urls.size())), realm, logins(realm));
  }

  /** Returns a builder with this authentication, ignoring the login options. */
  ClientConfig.Builder builder(String realm, Authentication authentication) {
    return builder(urls(), realm, authentication);
  }

  private ClientConfig.Builder builder(
      List<String> routers, String realm, Authentication... authentication) {
    try {
      ClientConfig.Builder builder =
          ClientConfig.builder(routers, realm)
              .authentication(authentication)
              .agent("starling-cli")
              .trust(trust())
              .timing(timing());
      if (channelBinding != null) {
        builder.channelBinding(channelBinding);
      }
      return serializer == null ? builder : builder.serializers(serializer);
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  private ClientConfig.Timing timing() {
    ClientConfig.Timing usual = ClientConfig.Timing.DEFAULT;
    return new ClientConfig.Timing(
        timeout == null ? usual.connect() : timeout, usual.ping(), CLOSE_TIMEOUT);
  }

  private TlsTrust trust() {
    if (insecure) {
      return TlsTrust.insecure();
    }
    return authorities == null ? TlsTrust.system() : TlsTrust.authorities(authorities);
  }

  /**
   * A saved login is often an administrator's, whom the open development realm does not know. That
   * realm is therefore offered an anonymous login as the second choice.
   */
  private Authentication[] logins(String realm) {
    List<Authentication> offered =
        new ArrayList<>(isNegotiated() ? negotiated() : List.of(authentication()));
    if (hasSavedLogin() && realm.equals(DEVELOPMENT_REALM)) {
      offered.add(1, Authentication.anonymous());
    }
    return offered.toArray(Authentication[]::new);
  }

  /** Returns whether the login comes from a context or from the environment. */
  private boolean hasSavedLogin() {
    ParseResult line = spec.commandLine().getParseResult();
    return saysWho()
        && method != AuthMethod.ANONYMOUS
        && !line.hasMatchedOption("--authid")
        && !line.hasMatchedOption("--authmethod");
  }

  private boolean isNegotiated() {
    return method == null && authid != null;
  }

  private List<Authentication> negotiated() {
    return channelBinding == null
        ? PasswordLogins.offer(authid(), secret(), isPrivate(!insecure))
        : List.of(scram());
  }

  private boolean isPrivate(boolean trustsTls) {
    try {
      return PasswordLogins.arePrivate(urls(), trustsTls);
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  private Authentication password() {
    if (!isPrivate(true)) {
      throw wrong(
          "--authmethod password would send the password unencrypted to another machine; use a"
              + " wss:// or rss:// URL");
    }
    return Authentication.password(authid(), secret());
  }

  private Authentication authentication() {
    return switch (method == null ? AuthMethod.ANONYMOUS : method) {
      case ANONYMOUS -> Authentication.anonymous();
      case TICKET -> Authentication.ticket(authid(), secret());
      case PASSWORD -> password();
      case WAMPCRA -> Authentication.wampCra(authid(), secret());
      case WAMP_SCRAM -> scram();
      case CRYPTOSIGN ->
          authid == null
              ? Authentication.cryptosign(secret())
              : Authentication.cryptosign(authid, secret());
    };
  }

  private Authentication scram() {
    try {
      return Authentication.scram(authid(), secret());
    } catch (IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  private String authid() {
    if (authid == null) {
      throw wrong("this --authmethod needs --authid");
    }
    return authid;
  }

  private String secret() {
    if (secret != null) {
      return secret;
    }
    if (secretFile == null) {
      String typed = Prompt.secret(authid == null ? "the key" : authid);
      if (typed == null) {
        throw wrong("this --authmethod needs --secret-file or --secret");
      }
      return typed;
    }
    return secretIn(secretFile);
  }

  /** Returns the first line of a file, or of standard input for {@code -}. */
  String secretIn(Path file) {
    try {
      String secret = Documents.text(file).lines().findFirst().orElse("");
      if (secret.isBlank()) {
        throw wrong("there is no secret in the first line of " + file);
      }
      return secret;
    } catch (IOException e) {
      throw wrong("cannot read the secret from " + file + ": " + FileTrouble.reason(e));
    }
  }

  ParameterException wrong(@Nullable String text) {
    return new ParameterException(spec.commandLine(), String.valueOf(text));
  }
}
