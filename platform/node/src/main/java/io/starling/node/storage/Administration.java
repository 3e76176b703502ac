package io.starling.node.storage;

import io.starling.administration.ActEvents;
import io.starling.administration.AdminAct;
import io.starling.administration.AdminContext;
import io.starling.administration.AdminProcedures;
import io.starling.administration.InspectionProcedures;
import io.starling.administration.Uploads;
import io.starling.administration.audit.AuditLog;
import io.starling.administration.audit.AuditSettings;
import io.starling.administration.audit.AuditWitness;
import io.starling.administration.backup.Backups;
import io.starling.administration.bootstrap.Bootstrap;
import io.starling.administration.bootstrap.DeclaredRealms;
import io.starling.kit.Condition;
import io.starling.kit.secret.NamedSecrets;
import io.starling.node.config.Configuration;
import io.starling.node.config.LimitSettings;
import io.starling.node.config.SecuritySettings;
import io.starling.node.config.StorageSettings;
import io.starling.node.host.DataDirectory;
import io.starling.node.host.LoginSecretFile;
import io.starling.node.host.NodeException;
import io.starling.router.Router;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.ValueMemory;
import io.starling.security.authentication.LoginSecret;
import io.starling.security.authentication.MasterAccess;
import io.starling.security.authentication.RecordUpgrade;
import io.starling.security.directory.Change;
import io.starling.security.directory.Changes;
import io.starling.security.directory.CheckedChanges;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.DocumentException;
import io.starling.security.durable.DurableDirectory;
import io.starling.security.durable.DurableSecrets;
import io.starling.security.durable.StoreLimits;
import io.starling.security.durable.StoreQuota;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.password.Passwords;
import io.starling.security.sealing.Resealing;
import io.starling.security.sealing.SealingCodec;
import io.starling.security.ticket.Tickets;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.SecretStore;
import io.starling.security.token.TokenVerifier;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.disk.OwnerOnly;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's realms, with their storage and administration.
 *
 * <p>Threads: the node's thread creates and closes it. Each administrative call has its own thread,
 * which may block.
 */
public final class Administration implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Administration.class);

  public static final String AUDIT_FOLDER = "audit";

  private static final Duration META_TIMEOUT = Duration.ofSeconds(10);

  private static final Uri DESCRIBE = Uri.of("starling.procedure.describe");

  /** Types of entries that belong to this node alone. */
  private static final Set<String> UNSHARED = Set.of("store", "declared", SecretStore.UNSHARED);

  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final List<AdminAct.Witness> witnesses = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Router> asked = new CompletableFuture<>();
  private final Uri masterRealm;
  private final MasterAccess masterAccess;
  private final DeclaredRealms declared;
  private final Store store;
  private final @Nullable AuditLog audit;
  private final @Nullable AuditWitness auditing;
  private final SecurityDirectory directory = new SecurityDirectory();
  private final DurableDirectory durable;
  private final StoreLimits limits;
  private final StoreQuota quota;
  private final Passwords passwords;
  private final LoginSecret loginSecret;
  private final DurableSecrets secrets;
  private final RevokedTokens revoked;
  private final Tickets tickets;
  private final Uploads uploads;
  private final Backups backups;
  private final ValueMemory values;
  private final AdminProcedures procedures;
  private final Bootstrap bootstrap;
  private volatile NamedSecrets namedSecrets = NamedSecrets.NONE;

  private Administration(
      Configuration configuration, Path data, NewDisk disk, Store store, @Nullable AuditLog audit) {
    this.store = store;
    this.audit = audit;
    SecuritySettings security = configuration.security();
    this.masterRealm = Uri.of(security.masterRealm());
    this.masterAccess = new MasterAccess(directory, masterRealm);
    this.auditing =
        audit == null
            ? null
            : new AuditWitness(
                audit, masterRealm, security.audit().onFailure() == AuditSettings.OnFailure.REFUSE);
    if (auditing != null) {
      witnesses.add(auditing);
    }
    this.passwords = new Passwords(security.authentication().passwords());
    this.declared = new DeclaredRealms(masterRealm);
    declared.announce(configuration.realmDocuments());
    this.durable = DurableDirectory.open(store, directory, declared::routing);
    this.limits = configuration.limits().store();
    this.values = new ValueMemory(configuration.limits().values().ofHeap());
    this.quota = durable.limit(limits, values.node());
    this.secrets = new DurableSecrets(durable);
    this.revoked = new RevokedTokens(secrets, Clock.systemUTC());
    this.loginSecret =
        disk.isGated() ? LoginSecret.following(secrets) : LoginSecretFile.moveTo(secrets, data);
    this.tickets = openTickets(security, directory, secrets, Clock.systemUTC());
    revoked.follow(tickets.keys());
    tickets.follow(revoked);
    this.uploads = new Uploads(uploadSize(configuration.limits()));
    this.backups =
        new Backups(
            backupFolder(configuration.store(), data),
            store,
            new SealingCodec(configuration.store().keyRing()),
            InstantSource.system());
    this.procedures =
        new AdminProcedures(
                new AdminContext(
                    directory,
                    new CheckedChanges(durable, masterAccess::check),
                    passwords,
                    (user, password) -> Passwords.verify(password, user.passwords()),
                    declared::routing,
                    AdminAct.Witness.all(witnesses),
                    uploads),
                masterRealm,
                executor)
            .with(backups)
            .with(this::ask)
            .with(
                this::ask,
                configuration.node().name(),
                configuration.limits().traces(),
                configuration.limits().ofRouter().quotas(),
                values.budget())
            .with(new InspectionProcedures(this::ask, configuration.node().name()).all())
            .with(tickets);
    executor.execute(() -> Resealing.run(store, configuration.store().keyRing()));
    this.bootstrap =
        new Bootstrap(
            durable,
            directory,
            masterRealm,
            masterAccess,
            data.resolve(Bootstrap.FILE),
            executor,
            (attempt, principal) -> {
              if (auditing != null) {
                auditing.sawLogin(attempt, principal);
              }
            });
  }

  /**
   * Opens the store and the audit log in a data directory. Call {@link #declare} afterwards.
   *
   * @throws NodeException if the directory cannot be read
   */
  static Administration open(Configuration configuration, Path data, NewDisk disk) {
    Store store = null;
    AuditLog audit = null;
    try {
      Path folder = data.resolve("store");
      StoreSettings settings = settings(configuration);
      store = Store.open(folder, settings);
      if (store.self().node().toString().equals(configuration.node().rejoin())) {
        store.close();
        Store.renewIdentity(folder, settings);
        store = Store.open(folder, settings);
      }
      AuditSettings auditing = configuration.security().audit();
      if (auditing.enabled()) {
        audit =
            AuditLog.open(
                folder(data.resolve(AUDIT_FOLDER)),
                auditing.fileSize(),
                auditing.keep(),
                InstantSource.system());
      }
      return new Administration(configuration, data, disk, store, audit);
    } catch (IOException | RuntimeException e) {
      close(audit, store);
      if (e instanceof IOException || e instanceof DocumentException) {
        throw DataDirectory.unusable(data, e);
      }
      throw (RuntimeException) e;
    }
  }

  /**
   * Applies the configured realms to the store. A joining node must fetch the cluster's data first,
   * or it would undo changes made there.
   *
   * @throws NodeException if the bootstrap token file cannot be written
   */
  public void declare() {
    lay(passwords, namedSecrets);
    try {
      bootstrap.prepare();
    } catch (UncheckedIOException e) {
      throw new NodeException(String.valueOf(e.getMessage()), e);
    }
  }

  /** A cluster replicates all entries except the node-local types. */
  private static StoreSettings settings(Configuration configuration) {
    StoreSettings settings = configuration.store().settings();
    return configuration.clusterListener() == null
        ? settings
        : settings.withShared(key -> !UNSHARED.contains(key.type()));
  }

  /** Calls one of the router's own procedures, and waits for the outcome. */
  public CallOutcome ask(Uri realm, Uri procedure, List<?> args, Map<String, ?> kwargs) {
    CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
    asked
        .join()
        .client()
        .call(realm, procedure, new ValuePayload(args, kwargs), META_TIMEOUT, outcome::complete);
    return outcome.join();
  }

  /**
   * Returns a procedure's description from a callee or an administrator; empty if none. May block.
   */
  public Map<?, ?> description(Uri realm, Uri procedure) {
    CallOutcome outcome = ask(realm, DESCRIBE, List.of(procedure.text()), Map.of());
    return outcome instanceof CallOutcome.Result
            && outcome.args().getFirst() instanceof Map<?, ?> told
            && told.get("description") instanceof Map<?, ?> description
        ? description
        : Map.of();
  }

  public void letObserversCall(List<String> procedures) {
    declared.letObserversCall(procedures);
  }

  /** Lets definitions of realms name the node's secrets as passwords. */
  public void useSecrets(NamedSecrets named) {
    namedSecrets = named;
    procedures.withSecrets(named::password);
  }

  /** Applies the realms of a reloaded configuration. */
  public void declare(Configuration configuration, NamedSecrets named) {
    declared.announce(configuration.realmDocuments());
    lay(new Passwords(configuration.security().authentication().passwords()), named);
  }

  /** The password rules are checked only here. Stored passwords stay, even if they break them. */
  private void lay(Passwords rules, NamedSecrets named) {
    try {
      declared.lay(durable, rules, named::password);
    } catch (DocumentException faulty) {
      throw Configuration.faults(faulty);
    }
  }

  private static Path backupFolder(StorageSettings settings, Path data) {
    Path folder = settings.backups();
    return folder == null ? data.resolve("backups") : folder;
  }

  private static Path folder(Path path) throws IOException {
    return Files.isDirectory(path) ? path : Files.createDirectory(path, OwnerOnly.folder());
  }

  public SecurityDirectory directory() {
    return directory;
  }

  /** Returns the alarms about the limits of the store. */
  public List<Condition> limitConditions() {
    return List.of(
        new Condition(
            "too_many_histories",
            Condition.Severity.WARNING,
            () -> limits.histories().exceeded(directory)),
        new Condition("store_quota_reached", Condition.Severity.WARNING, quota::nearlyFull));
  }

  /** Returns the secret from which decoys for unknown users are derived. */
  public LoginSecret loginSecret() {
    return loginSecret;
  }

  /** Returns the store for a realm's other entries, such as keys and tickets. */
  public SecretStore secrets() {
    return secrets;
  }

  /** Returns the access tokens that were revoked before their expiry. */
  public RevokedTokens revokedTokens() {
    return revoked;
  }

  public Tickets tickets() {
    return tickets;
  }

  /**
   * Reports the users whose credentials may have changed or become invalid, so that the listener
   * can drop sessions that were opened with them.
   */
  public void onOtherCredentials(Consumer<String> forget) {
    directory.onChange(
        change -> {
          if (change instanceof Change.UserChanged user && user.before() != null) {
            forget.accept(user.username());
          }
        });
    tickets().onRevoked(ticket -> forget.accept(ticket.authid()));
  }

  public void onRealmRemoved(Consumer<Uri> forget) {
    directory.onChange(
        change -> {
          if (change instanceof Change.RealmRemoved gone) {
            forget.accept(gone.realm());
          }
        });
  }

  /** Returns the realm whose administrators manage all realms. */
  public Uri masterRealm() {
    return masterRealm;
  }

  public MasterAccess masterAccess() {
    return masterAccess;
  }

  /** Returns the writer that changes the directory and stores the result. */
  public Changes changes() {
    return durable;
  }

  /** Returns the callback that stores upgraded password hashes. */
  RecordUpgrade recordUpgrade() {
    return (realm, username, expected, improved) ->
        durable.call(draft -> draft.restatePasswords(realm, username, expected, improved));
  }

  public Backups backups() {
    return backups;
  }

  public AdminProcedures procedures() {
    return procedures;
  }

  /** Returns the first administrator's login. */
  public Bootstrap bootstrap() {
    return bootstrap;
  }

  /** Connects the router, which publishes change events and answers queries about sessions. */
  public void follow(Router router) {
    asked.complete(router);
    durable.followClocks(() -> router.clockOffsets().getMax());
    witnesses.add(new ActEvents(router, masterRealm));
  }

  /** Returns this node's id, which lasts as long as its data. */
  public UUID nodeId() {
    return store.self().node();
  }

  public Store store() {
    return store;
  }

  /** Returns the stored form of the {@link #directory}. */
  public DurableDirectory durable() {
    return durable;
  }

  /** Returns the node's memory for parsed requests, which also provides the memory budget. */
  public ValueMemory values() {
    return values;
  }

  /** Returns the documents that administrators upload in parts. */
  public Uploads uploads() {
    return uploads;
  }

  /** Returns the number of actions missing from the audit log. */
  public long auditFailures() {
    return auditing == null ? 0 : auditing.failures();
  }

  /** Waits for running calls, and closes the audit log and the store. */
  @Override
  public void close() {
    asked.cancel(false); // After a failed start, a call would wait for the router forever.
    executor.close();
    if (auditing != null) {
      auditing.close();
    }
    close(audit, store);
  }

  private static void close(@Nullable AuditLog audit, @Nullable Store store) {
    try (store;
        audit) {
      LOG.debug("the store is closed");
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the data directory could not be closed");
    }
  }

  /** Opens the users' tickets and their signing keys. */
  private static Tickets openTickets(
      SecuritySettings security, SecurityDirectory directory, SecretStore secrets, Clock clock) {
    return new Tickets(
        directory,
        new RealmKeys(
            secrets, security.ticket().maxExpiryTime().plus(security.clockLeeway()), clock),
        new TokenVerifier(clock, security.clockLeeway()),
        security.ticket(),
        secrets,
        clock);
  }

  /** The default is small, because documents take several times their size when parsed. */
  private static long uploadSize(LimitSettings limits) {
    long said = limits.uploadSize().bytes();
    return said == 0 ? Runtime.getRuntime().maxMemory() / 16 : said;
  }
}
