package io.starling.kit.testing;

import io.netty.channel.EventLoop;
import io.starling.administration.AdminAct;
import io.starling.administration.AdminContext;
import io.starling.administration.AdminProcedures;
import io.starling.administration.HistoryReader;
import io.starling.administration.Uploads;
import io.starling.administration.bootstrap.DeclaredRealms;
import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.kit.ClusterReports;
import io.starling.kit.Extensions;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Messaging;
import io.starling.kit.NodeCredentials;
import io.starling.kit.NodeEndpoints;
import io.starling.kit.OtherFeatures;
import io.starling.kit.RealmStore;
import io.starling.kit.SavedPosition;
import io.starling.kit.admin.AdminApi;
import io.starling.kit.admin.ConsoleLogins;
import io.starling.kit.document.DocumentContext;
import io.starling.kit.http.CurrentSettings;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.http.OutboundSettings;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.Losses;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.secret.NamedSecrets;
import io.starling.kit.secret.SecretSettings;
import io.starling.kit.session.Door;
import io.starling.kit.session.DoorSettings;
import io.starling.router.Router;
import io.starling.router.heap.NodeMemory;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.Counter;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Limits;
import io.starling.router.port.OperatorEvents;
import io.starling.router.port.Origin;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.RoutingSettings;
import io.starling.router.port.Tracer;
import io.starling.router.port.ValueLimits;
import io.starling.router.port.ValueMemory;
import io.starling.security.authentication.AuthenticationSettings;
import io.starling.security.authentication.CookieLogins;
import io.starling.security.authentication.LoginSecret;
import io.starling.security.authentication.LoginServices;
import io.starling.security.authentication.MasterAccess;
import io.starling.security.authentication.NodeLogins;
import io.starling.security.authentication.RealmAuthenticator;
import io.starling.security.authorization.DirectoryAuthorizer;
import io.starling.security.authorization.Enforcement;
import io.starling.security.authorization.ProtectedProcedures;
import io.starling.security.directory.Change;
import io.starling.security.directory.Changes;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.RealmDocuments;
import io.starling.security.durable.DurableDirectory;
import io.starling.security.durable.DurableSecrets;
import io.starling.security.durable.HistoryLimits;
import io.starling.security.durable.StoreLimits;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.User;
import io.starling.security.oauth.Issuers;
import io.starling.security.oauth.OAuthSettings;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.password.Passwords;
import io.starling.security.ticket.TicketSettings;
import io.starling.security.ticket.Tickets;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.SecretStore;
import io.starling.security.token.TokenVerifier;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.disk.SimulatedDisk;
import io.starling.transport.Listener;
import io.starling.transport.LocalClient;
import io.starling.transport.NettyTransport;
import io.starling.transport.TransportSettings;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.HttpSettings.Strangers;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A node with one feature: a router with its realms and their administration, a store in memory,
 * and listeners on ports that the system chooses. It starts in a few milliseconds.
 *
 * <pre>{@code
 * try (SmallNode node = SmallNode.start("realms: [{uri: com.shop}]", MyFeature::new)) {
 *   WampClient client = node.join("com.shop", Authentication.anonymous());
 *   ...
 * }
 * }</pre>
 *
 * <p>The configuration has {@code realms}, {@code limits} of the router, {@code transport.loops},
 * and what the feature reads.
 */
public final class SmallNode
    implements ClusterReports, Messaging, NodeEndpoints, OtherFeatures, AutoCloseable {

  /** Makes the feature of a node. */
  @FunctionalInterface
  public interface Plug {

    /** Makes it as it is configured. */
    Feature plug(Section configuration, FeatureContext node);
  }

  private static final Uri MASTER = Uri.of("starling.master");
  private static final String ROOT = "root";
  private static final String PASSWORD = "open sesame";

  private Losses losses;
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(30);
  private static final int MESSAGE_SIZE = 4 << 20;
  private static final int BODY_SIZE = 32 << 20;

  /** Passwords cost as little as they may. */
  private static final AuthenticationSettings LOGINS =
      Section.of("{pbkdf-iterations: 4096, scram-kdf: pbkdf2}").as(AuthenticationSettings.class);

  private final SimulatedDisk disk;
  private final String configuration;
  private final Plug plug;
  private final List<WampClient> clients = new CopyOnWriteArrayList<>();
  private final Map<String, List<String>> listeners = new ConcurrentHashMap<>();
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final NodeLogins logins = new NodeLogins();
  private final SecurityDirectory directory = new SecurityDirectory();
  private final FakeCluster cluster = new FakeCluster(name());
  private final Store store;
  private final DurableDirectory durable;
  private final DurableSecrets secrets;
  private final LoginSecret loginSecret;
  private final RevokedTokens revoked;
  private final Tickets tickets;
  private final ValueMemory values;
  private final Feature feature;
  private final RealmAuthenticator authenticator;
  private final Router router;
  private final NettyTransport transport;

  private SmallNode(SimulatedDisk disk, String configuration, Plug plug) throws IOException {
    this.disk = disk;
    this.configuration = configuration;
    this.plug = plug;
    Section written = Section.of(configuration);
    DeclaredRealms declared = new DeclaredRealms(MASTER);
    declared.announce(realms(written));
    this.store = Store.open(disk, StoreSettings.defaults());
    this.durable = DurableDirectory.open(store, directory, declared::routing);
    this.secrets = new DurableSecrets(durable);
    this.loginSecret = LoginSecret.in(secrets, () -> new byte[LoginSecret.BYTES]);
    Clock clock = Clock.systemUTC();
    this.revoked = new RevokedTokens(secrets, clock);
    this.tickets =
        new Tickets(
            directory,
            new RealmKeys(secrets, TicketSettings.DEFAULT.maxExpiryTime(), clock),
            new TokenVerifier(clock, Duration.ofSeconds(30)),
            TicketSettings.DEFAULT,
            secrets,
            clock);
    revoked.follow(tickets.keys());
    tickets.follow(revoked);
    Section limits = written.section("limits");
    this.values = new ValueMemory(limits.as(ValueLimits.class).ofHeap());
    this.feature = plug.plug(written, context());
    forgetWithFeature();
    Passwords passwords = new Passwords(LOGINS.passwords());
    AdminProcedures procedures =
        new AdminProcedures(
                new AdminContext(
                    directory,
                    durable,
                    passwords,
                    (user, password) -> Passwords.verify(password, user.passwords()),
                    declared::routing,
                    AdminAct.Witness.all(List.of()),
                    new Uploads(MESSAGE_SIZE)),
                MASTER,
                executor)
            .with(this::ask)
            .with(tickets)
            .with(feature.procedures());
    this.authenticator =
        new RealmAuthenticator(
            directory,
            LOGINS,
            clock,
            loginSecret,
            new LoginServices(
                (realm, user, expected, improved) -> false,
                tickets,
                new Issuers(OAuthSettings.DEFAULT),
                revoked),
            System::nanoTime);
    authenticator.acceptCookies(feature.extensions().get(CookieLogins.class, CookieLogins.NONE));
    Limits routing = limits.as(Limits.class);
    this.router =
        new Router(
            routing,
            new Ports(
                directory,
                logins.guard(authenticator),
                new DirectoryAuthorizer(
                    directory,
                    feature.extensions().get(ProtectedProcedures.class, ProtectedProcedures.NONE)),
                procedures.and(feature.services()),
                RemoteRoutes.NONE,
                feature.outlet(),
                feature.extensions().get(Descriptions.class, Descriptions.NONE),
                values),
            Router.Randomness.secure(),
            written.section("transport").written().get("loops") instanceof Integer loops
                ? loops
                : 2,
            System.nanoTime());
    authenticator.callBy(router.client()::call);
    router.setWallClock(System.currentTimeMillis(), System.nanoTime());
    Enforcement enforcement = new Enforcement(directory, router);
    directory.onChange(enforcement);
    enforcement.follow(tickets);
    enforcement.follow(revoked);
    this.transport = NettyTransport.start(router, routing, TransportSettings.DEFAULT);
    declared.lay(durable, passwords, name -> namedSecrets().password(name));
    durable.run(
        draft ->
            draft.putUser(
                MASTER,
                User.of(ROOT)
                    .withGroups(Set.of("administrators"))
                    .withPasswords(passwords.make(PASSWORD, List.of(AuthMethod.WAMPCRA)))));
    feature.start(router);
    open("http", listener -> listener);
    open(
        Listener.adminHttp(
            "admin-http",
            new AdminApi(
                    procedures,
                    transport::connect,
                    AdminApi.Settings.of(MASTER),
                    new ConsoleLogins(
                        LoginSecret.of(new byte[LoginSecret.BYTES]), Clock.systemUTC()),
                    values,
                    () -> true)
                .addTo(new HttpRoutes()),
            anyPort()));
  }

  /** Starts one that has nothing yet but what is configured. */
  public static SmallNode start(String configuration, Plug plug) {
    return start(new SimulatedDisk(new Random(1)), configuration, plug);
  }

  private static SmallNode start(SimulatedDisk disk, String configuration, Plug plug) {
    try {
      return new SmallNode(disk, configuration, plug);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Closes this one, and starts another one with what it has stored. */
  public SmallNode restart() {
    close();
    return start(disk.restart(), configuration, plug);
  }

  private static List<RealmDocuments.Document> realms(Section written) {
    return written.written().get("realms") instanceof List<?> realms
        ? realms.stream().map(realm -> realm((Map<?, ?>) realm)).toList()
        : List.of();
  }

  @SuppressWarnings("unchecked")
  private static RealmDocuments.Document realm(Map<?, ?> document) {
    return new RealmDocuments.Document(
        (Map<String, Object>) document,
        new RealmSettings(
            Uri.of((String) document.get("uri")), new Section(document).as(RoutingSettings.class)));
  }

  private void forgetWithFeature() {
    directory.onChange(
        change -> {
          if (change instanceof Change.UserChanged user && user.before() != null) {
            feature.credentialsChanged(user.username());
          }
          if (change instanceof Change.RealmRemoved(Uri realm)) {
            feature.realmRemoved(realm);
          }
        });
    tickets.onRevoked(ticket -> feature.credentialsChanged(ticket.authid()));
  }

  private CallOutcome ask(Uri realm, Uri procedure, List<?> args, Map<String, ?> kwargs) {
    CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
    router
        .client()
        .call(realm, procedure, new ValuePayload(args, kwargs), ASK_TIMEOUT, outcome::complete);
    return outcome.join();
  }

  /** Opens a further listener for clients, which is another one than usual. */
  public void open(String name, UnaryOperator<Listener> unusual) {
    HttpRoutes routes = new HttpRoutes().withBodies(BODY_SIZE);
    feature.addTo(routes);
    Listener usual = Listener.http(name, anyPort()).withRoutes(routes);
    open(unusual.apply(usual.withHttp(usual.http().withPages(List.of("*"), Strangers.TOLD))));
  }

  private void open(Listener listener) {
    try {
      InetSocketAddress at = (InetSocketAddress) transport.open(listener).getFirst();
      listeners.put(listener.name(), List.of("127.0.0.1:" + at.getPort()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static InetSocketAddress anyPort() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }

  /**
   * The addresses of listeners by their names, of which {@code http} and {@code admin-http} are
   * two.
   */
  public Map<String, List<String>> listeners() {
    return listeners;
  }

  /** The feature that is tested. */
  public Feature feature() {
    return feature;
  }

  /** What the feature has measured, added up; 0 when there is no such measure. */
  public double measured(String name, Map<String, String> tags) {
    return feature.measures().stream()
        .filter(each -> each.name().equals(name) && each.tags().equals(tags))
        .mapToDouble(each -> each.value().doubleValue())
        .sum();
  }

  /** How many sessions there are, of clients and of requests. */
  public long sessions() {
    return IntStream.range(0, router.loops())
        .mapToObj(loop -> router.loop(loop).counters())
        .mapToLong(
            counters ->
                counters.get(Counter.SESSIONS_OPENED) - counters.get(Counter.SESSIONS_CLOSED))
        .sum();
  }

  /** Joins a realm; the client is closed with the node. */
  public WampClient join(String realm, Authentication authentication) {
    WampClient client =
        WampClient.connect(
                ClientConfig.builder("ws://" + listeners.get("http").getFirst() + "/ws", realm)
                    .authentication(authentication)
                    .build())
            .join();
    clients.add(client);
    return client;
  }

  /** Joins as somebody who administers all realms. */
  public WampClient joinAsRoot() {
    return join(MASTER.text(), Authentication.wampCra(ROOT, PASSWORD));
  }

  /** The error of a login, or {@code welcome}. */
  public String login(String realm, Authentication authentication) {
    return outcome(
        () -> {
          join(realm, authentication);
          return "welcome";
        });
  }

  /** A ticket of a user who may have one. */
  public String ticket(String realm, String user, String password) {
    Object issued =
        join(realm, Authentication.wampCra(user, password))
            .call("starling.ticket.issue")
            .join()
            .args()
            .getFirst();
    return String.valueOf(((Map<?, ?>) issued).get("ticket"));
  }

  /** The error of a call, or what it has brought. */
  public static String outcome(WampClient client, String procedure, Object... args) {
    return outcome(() -> "done" + client.call(procedure, args).join().args());
  }

  private static String outcome(Supplier<String> request) {
    try {
      return request.get();
    } catch (CompletionException e) {
      if (e.getCause() instanceof WampException refused) {
        return refused.uri() + " " + refused.args();
      }
      throw e;
    }
  }

  /** Sets the store quota of each realm, in bytes. */
  public void limitStore(long bytes) {
    var _ =
        durable.limit(
            new StoreLimits(bytes, 0, new HistoryLimits(10, 10)),
            new NodeMemory(Runtime.getRuntime().maxMemory()));
  }

  @Override
  public void close() {
    clients.forEach(WampClient::close);
    feature.stop();
    feature.close();
    transport.close(Duration.ZERO);
    authenticator.close();
    executor.close();
    try {
      store.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns what the node gives its feature. */
  public FeatureContext context() {
    NamedSecrets named = namedSecrets();
    DocumentContext documents =
        DocumentContext.of(secrets, MASTER, directory, named, null, Runnable::run);
    Changes changes =
        new Changes() {
          @Override
          public <T> T call(Function<SecurityDirectory, T> change) {
            return change.apply(directory);
          }
        };
    return new FeatureContext(
        cluster,
        this,
        new RealmStore(
            MASTER,
            new MasterAccess(directory, MASTER),
            directory,
            changes,
            secrets,
            documents,
            losses()),
        new NodeCredentials(
            loginSecret, tickets, revoked, OAuthSettings.DEFAULT, named, new CurrentSettings()),
        new PlainFolders(null),
        this,
        this,
        this,
        "test");
  }

  public FakeCluster cluster() {
    return cluster;
  }

  public String name() {
    return "small";
  }

  public Uri masterRealm() {
    return MASTER;
  }

  public SecurityDirectory directory() {
    return directory;
  }

  public SecretStore secrets() {
    return secrets;
  }

  public NamedSecrets namedSecrets() {
    Map<String, SecretSettings> defined = new HashMap<>();
    Section secrets = Section.of(configuration).section("secrets");
    secrets
        .written()
        .keySet()
        .forEach(
            name ->
                defined.put(
                    name.toString(), secrets.section(name.toString()).as(SecretSettings.class)));
    return NamedSecrets.read(defined, Map.of());
  }

  public LoginSecret loginSecret() {
    return loginSecret;
  }

  public Tickets tickets() {
    return tickets;
  }

  public RevokedTokens revokedTokens() {
    return revoked;
  }

  @Override
  public Map<?, ?> description(Uri realm, Uri procedure) {
    CallOutcome outcome =
        ask(realm, Uri.of("starling.procedure.describe"), List.of(procedure.text()), Map.of());
    return outcome instanceof CallOutcome.Result
            && outcome.args().getFirst() instanceof Map<?, ?> told
            && told.get("description") instanceof Map<?, ?> description
        ? description
        : Map.of();
  }

  @Override
  public LocalClient connect(Origin origin, LocalClient.Receiver receiver) {
    return transport.connect(origin, receiver);
  }

  @Override
  public EventLoop loop() {
    return transport.loop();
  }

  @Override
  public Origin origin() {
    return logins.origin();
  }

  @Override
  public ValueMemory values() {
    return values;
  }

  @Override
  public int messageSize() {
    return MESSAGE_SIZE;
  }

  public synchronized Losses losses() {
    if (losses == null) {
      losses =
          new Losses(
              name(), secrets(), _ -> true, InstantSource.system(), Thread::startVirtualThread);
    }
    return losses;
  }

  @Override
  public OutboundPolicy outbound() {
    return OutboundPolicy.of(
        Section.of(configuration).section("outbound").as(OutboundSettings.class), Map.of());
  }

  @Override
  public Door newDoor() {
    return Section.of(configuration)
        .section("gateway")
        .as(DoorSettings.class)
        .newDoor(this::connect, values);
  }

  @Override
  public List<String> reservedPaths() {
    return List.of();
  }

  @Override
  public List<SavedPosition> savedPositions() {
    return feature.savedPositions();
  }

  @Override
  public List<HistoryReader> historyReaders(Uri realm) {
    return feature.historyReaders(realm);
  }

  @Override
  public Feature feature(Class<? extends FeatureProvider<?>> provider) {
    throw new IllegalArgumentException("a small node has only one feature");
  }

  @Override
  public ClusterReport add(String name, Function<Map<?, ?>, Object> report) {
    return query -> NodeAnswers.of(name(), report.apply(query));
  }

  @Override
  public Tracer tracer() {
    return Tracer.NONE;
  }

  @Override
  public OperatorEvents operatorEvents() {
    return OperatorEvents.NONE;
  }

  @Override
  public boolean serves(String listenerType) {
    return false;
  }

  @Override
  public List<Path> privateFiles() {
    return List.of();
  }

  @Override
  public Extensions extensions() {
    return Extensions.NONE;
  }

  @Override
  public void historyReadersChanged(Uri realm) {}

  @Override
  public boolean isPaused(Uri realm, String kind, String id) {
    return false;
  }

  @Override
  public List<String> callersOf(Uri realm, Set<Uri> procedures) {
    return List.of();
  }

  @Override
  public void calleesChanged(Uri realm, Set<Uri> procedures) {}
}
