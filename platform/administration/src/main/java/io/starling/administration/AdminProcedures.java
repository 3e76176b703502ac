package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofMaster;
import static io.starling.administration.AdminProcedure.ofRealm;

import io.starling.administration.AdminProcedure.Scope;
import io.starling.administration.backup.Backups;
import io.starling.administration.backup.CombinedArchive;
import io.starling.administration.backup.EventArchive;
import io.starling.router.port.GrantRule;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.router.port.Quotas;
import io.starling.router.port.ServiceCall;
import io.starling.router.port.Services;
import io.starling.router.port.ValueMemory;
import io.starling.security.authentication.FairPool;
import io.starling.security.authorization.ProtectedProcedures;
import io.starling.security.authorization.Question;
import io.starling.security.authorization.Subjects;
import io.starling.security.directory.Changer;
import io.starling.security.directory.Findings;
import io.starling.security.directory.IneffectiveLogins;
import io.starling.security.directory.MissingRegisterGrants;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.DocumentException;
import io.starling.security.durable.QuotaExceeded;
import io.starling.security.model.DecidingProcedure;
import io.starling.security.model.Permission;
import io.starling.security.ticket.Tickets;
import io.starling.store.StoreException;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The administrative procedures, under {@code starling.} and, as aliases, under Bondy's prefixes:
 * {@code bondy.}, {@code com.bondy.} and {@code com.leapsight.bondy.}. An alias behaves the same,
 * but returns errors in Bondy's format.
 *
 * <p>A session may administer its own realm, and a master realm session any realm. It needs a grant
 * that names the procedure or its namespace; a grant for all URIs is not enough. A realm without
 * security is administered only from the master realm, because its clients can claim any identity.
 *
 * <p>Threads: safe for all. Procedures run on the executor, which must allow blocking.
 */
public final class AdminProcedures implements Services {

  private static final Logger LOG = LoggerFactory.getLogger(AdminProcedures.class);
  private static final String OURS = "starling.";
  private static final List<String> ALIASES =
      List.of("bondy.", "com.bondy.", "com.leapsight.bondy.");

  /**
   * Few, because they take processors from event loops; several, because some wait for the disk.
   */
  private static final int DOCUMENTS_AT_ONCE = 2;

  private static final int DOCUMENTS_WAITING = 200;

  private static final String NOT_JOINED =
      "this node has not joined its cluster yet, so it does not have the cluster's data; use"
          + " another node, or see 'starling alarm list'";

  private record Named(AdminProcedure procedure, boolean isAlias) {}

  private final AdminContext context;
  private final SecurityDirectory directory;
  private final Uri masterRealm;
  private final Executor executor;
  private final RealmSections sections;
  private volatile UnaryOperator<String> secrets =
      name -> {
        throw new IllegalArgumentException("this node has no secret '" + name + "'");
      };
  private final LossGuard guard;

  /** Parses and checks large documents. A realm that sends many delays only itself. */
  private final FairPool documents =
      new FairPool("administration", DOCUMENTS_AT_ONCE, DOCUMENTS_WAITING);

  private final List<AdminProcedure> declared = new ArrayList<>();
  private final Map<Uri, Named> procedures = new HashMap<>();
  private volatile ProtectedProcedures protection = ProtectedProcedures.NONE;
  private volatile Function<Uri, List<HistoryReader>> historyReaders = _ -> List.of();
  private volatile Supplier<List<DurableLoss>> durableLosses = List::of;
  private volatile Supplier<List<DurableLoss>> skips = List::of;
  private volatile String nodeName = "";
  private volatile Explainer explainer = Explainer.NONE;
  private volatile EventArchive eventArchive = new CombinedArchive(Map.of());
  private volatile Runnable saveLosses = () -> {};
  private volatile BooleanSupplier awaitHolders = () -> true;
  private volatile BooleanSupplier hasJoined = () -> true;
  private volatile Supplier<List<String>> absentNodes = List::of;
  private volatile BiPredicate<Uri, Uri> isRegistered = (_, _) -> false;
  private volatile @Nullable ExternalUsers externals;
  private @Nullable TraceProcedures traces;

  /**
   * Creates the basic procedures.
   *
   * @param masterRealm the realm whose sessions may administer all realms
   * @param executor runs tasks that may block
   */
  public AdminProcedures(AdminContext context, Uri masterRealm, Executor executor) {
    this.context = context;
    this.directory = context.directory();
    this.masterRealm = masterRealm;
    this.executor = executor;
    this.sections = new RealmSections(context);
    this.guard = new LossGuard(directory, this::readersIn, () -> explainer);
    UserProcedures users = new UserProcedures(context, masterRealm);
    with(
        List.of(
            ofRealm("ping", _ -> "pong").returns("string"),
            ofMaster("doctor", this::findings).returns("string[]").at("GET /doctor")));
    with(
        new RealmProcedures(
                context, masterRealm, this::readersIn, sections, guard, name -> secrets.apply(name))
            .all());
    with(users.all());
    with(new OAuthProcedures(context, users).all());
    with(new GroupProcedures(context, masterRealm).all());
    with(rightsProcedures().all());
    with(new SourceProcedures(context, masterRealm).all());
  }

  private RightsProcedures rightsProcedures() {
    return new RightsProcedures(context, this::ruleOf, () -> protection, () -> externals);
  }

  /** Makes {@code why.call} and {@code rbac.*} take these protected procedures into account. */
  public void explain(ProtectedProcedures protectedProcedures) {
    protection = protectedProcedures;
  }

  /** Makes {@code why.call} and {@code why.event} include the checks of features. */
  public void explain(Explainer features) {
    explainer = features;
  }

  /** Makes {@code history.*} and {@code why.dropped} include these readers, losses and skips. */
  public void consult(
      Function<Uri, List<HistoryReader>> readers,
      Supplier<List<DurableLoss>> losses,
      Supplier<List<DurableLoss>> skipped) {
    historyReaders = readers;
    durableLosses = losses;
    skips = skipped;
  }

  /** Sets how {@code doctor} checks whether a procedure has a callee. */
  public void findCalleesWith(BiPredicate<Uri, Uri> hasCallee) {
    isRegistered = hasCallee;
  }

  /** Answers a change only when the losses that it has counted are on disk too. */
  public void saveLossesWith(Runnable save) {
    saveLosses = save;
  }

  /** Sets the archive from which backups take events, and by which deletions count them. */
  public void backUp(EventArchive events) {
    eventArchive = events;
  }

  /** Returns the check that every change of histories must pass. */
  public LossGuard lossGuard() {
    return guard;
  }

  private List<HistoryReader> readersIn(Uri realm) {
    return historyReaders.apply(realm);
  }

  private List<String> findings(AdminCall call) {
    explainer.risks().forEach(call::warn);
    for (Realm realm : directory.realms()) {
      IneffectiveLogins.in(realm).forEach(warning -> call.warn(realm + ": " + warning));
      call.remark(new MissingHashes(context.changes()).warnings(realm));
    }
    List<String> all = new ArrayList<>(Findings.of(directory));
    for (DecidingProcedure procedure : MissingRegisterGrants.in(directory)) {
      String finding = procedure.realm() + ": " + MissingRegisterGrants.describe(procedure);
      // Its callee needs no grant, or is still connected to a node of an earlier release.
      if (isRegistered.test(procedure.realm(), procedure.uri())) {
        call.warn(finding);
      } else {
        all.add(finding);
      }
    }
    all.addAll(context.changes().overruled());
    return all;
  }

  /** Adds the procedures of sessions, registrations, subscriptions and histories. */
  public AdminProcedures with(MetaApi meta) {
    guard.countWith(new RealmInventory(ofAllNodes(meta), () -> eventArchive));
    return with(new MetaApiProcedures(
                context, ofAllNodes(meta), masterRealm, () -> durableLosses.get(), () -> nodeName)
            .all())
        .with(
            new BondyRegistryProcedures(ofAllNodes(meta), () -> nodeName)
                .all(named("registration.callee.list")))
        .with(new HistoryProcedures(context, ofAllNodes(meta), this::readersIn, guard).all());
  }

  /**
   * Adds the procedures that trace and explain message delivery.
   *
   * @param node the name of this node
   * @param quotas the node's defaults, for realms without their own
   * @param budget is charged for the messages that traces keep
   */
  public AdminProcedures with(
      MetaApi meta, String node, TraceSettings settings, Quotas quotas, MemoryBudget budget) {
    nodeName = node;
    MetaApi all = ofAllNodes(meta);
    externals = new ExternalUsers(all);
    RightsProcedures rights = rightsProcedures();
    TraceProcedures added =
        new TraceProcedures(
            context,
            all,
            masterRealm,
            node,
            settings,
            budget,
            () -> durableLosses.get(),
            () -> skips.get());
    traces = added;
    return with(new WhyProcedures(all, rights, masterRealm, quotas, () -> explainer).all())
        .with(added.all());
  }

  /** Returns a meta API whose results also name the unlinked nodes as {@code unreachable}. */
  public MetaApi ofAllNodes(MetaApi meta) {
    return new AllNodes(meta, () -> absentNodes.get());
  }

  /** Adds the features' documents to {@code realm.export}, {@code diff} and {@code apply}. */
  public AdminProcedures withSections(List<RealmSection> added) {
    sections.add(added);
    return this;
  }

  /** Lets definitions of realms name secrets as passwords; see {@code SecretPasswords}. */
  public AdminProcedures withSecrets(UnaryOperator<String> values) {
    secrets = values;
    return this;
  }

  /** Adds the procedures of backups. */
  public AdminProcedures with(Backups backups) {
    return with(new BackupProcedures(context, backups, sections, guard, () -> eventArchive).all());
  }

  /** Adds the procedures of tickets, and of the keys that they are signed with. */
  public AdminProcedures with(Tickets tickets) {
    return with(new TicketProcedures(context, tickets).all())
        .with(new KeyProcedures(tickets.keys()).all());
  }

  /**
   * Delays the response to each change until it is replicated.
   *
   * @param holders waits until enough nodes have this node's changes; returns false if they do not
   */
  public void awaitHolders(BooleanSupplier holders) {
    awaitHolders = holders;
  }

  /**
   * Refuses changes to stored data until the node has joined its cluster, because the join would
   * discard them. Until then, results have a warning, and a missing object is a temporary error.
   */
  public void restrictUntil(BooleanSupplier joined) {
    hasJoined = joined;
  }

  /** Sets the source of unlinked members, which cluster-wide results list as unreachable. */
  public void nameAbsentNodes(Supplier<List<String>> absent) {
    absentNodes = absent;
  }

  public AdminProcedures with(List<AdminProcedure> added) {
    for (AdminProcedure procedure : added) {
      Named alias = new Named(procedure, true);
      if (procedure.isOnlyForBondy()) {
        ALIASES.forEach(prefix -> procedures.put(Uri.of(prefix + procedure.name()), alias));
        continue;
      }
      declared.add(procedure);
      put(OURS + procedure.name(), new Named(procedure, false));
      for (String prefix : ALIASES) {
        put(prefix + procedure.name(), alias);
        procedure.bondyNames().forEach(name -> put(prefix + name, alias));
      }
    }
    return this;
  }

  private AdminProcedure named(String name) {
    return Objects.requireNonNull(procedures.get(Uri.of(OURS + name)), name).procedure;
  }

  private void put(String uri, Named named) {
    if (procedures.put(Uri.of(uri), named) != null) {
      throw new IllegalArgumentException("there already: " + uri);
    }
  }

  public List<AdminProcedure> all() {
    return declared;
  }

  /** Returns all procedure URIs, including aliases. */
  public Set<String> uris() {
    return procedures.keySet().stream().map(Uri::text).collect(Collectors.toUnmodifiableSet());
  }

  /** Returns which grants allow a call of any procedure. */
  private GrantRule ruleOf(Uri realm, Uri uri) {
    Named named = procedures.get(uri);
    return named == null ? protection.ruleOf(realm, uri) : named.procedure.scope().grantRule();
  }

  /** Returns {@link AdminProcedure#refusesUnreadInput}; true for any other procedure. */
  public boolean refusesUnreadInput(Uri uri) {
    Named named = procedures.get(uri);
    return named == null || named.procedure.refusesUnreadInput();
  }

  /** Returns the topics of change events, without a prefix. */
  public Set<String> topics() {
    return procedures.values().stream()
        .map(named -> named.procedure.topic())
        .filter(Objects::nonNull)
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public @Nullable Service find(Uri realm, Uri procedure) {
    Named named = procedures.get(procedure);
    if (named == null) {
      return null;
    }
    return new Service() {
      @Override
      public void handle(ServiceCall call) {
        begin(named, call);
      }

      @Override
      public void denied(Principal principal, long session, Origin origin) {
        context
            .witness()
            .sawDenial(new AdminAct.Caller(realm, principal, session, origin), procedure);
      }

      @Override
      public ValueMemory.Share openMemory(ValueMemory values, Uri caller) {
        return caller.equals(masterRealm) ? values.open() : values.openAdministration(caller);
      }
    };
  }

  private void begin(Named named, ServiceCall call) {
    context.uploads().begins(call.session());
    if (call.isLong() && !named.procedure.isExternal()) {
      documents.run(
          false,
          call.realm(),
          () -> handle(named, call),
          () ->
              call.error(
                  WampUris.UNAVAILABLE,
                  "the node is processing too many large documents; try again later"));
    } else {
      executor.execute(() -> handle(named, call));
    }
  }

  @Override
  public void ended(long session) {
    context.uploads().ended(session);
    if (traces != null) {
      traces.ended(session);
    }
  }

  // ---------------------------------------------------------------------------- one call

  private void handle(Named named, ServiceCall call) {
    Changer.as(
        call.session(), () -> handle(named, call, new Acting(context, named.procedure, call)));
  }

  private void handle(Named named, ServiceCall call, Acting acting) {
    boolean isWaiting = !hasJoined.getAsBoolean();
    try {
      AdminCall admitted = admitted(named.procedure, call);
      named.procedure.checkSizes(admitted);
      admitted.nameArguments(named.procedure.arguments());
      admitted.invokeWith(this);
      acting.begins(admitted);
      if (named.isAlias) {
        named.procedure.checkBondyKeywords(admitted);
      } else {
        named.procedure.checkKeywords(call.kwargs().keySet());
      }
      named.procedure.checkSelectors(call.kwargs());
      checkNodeState(named.procedure, admitted, isWaiting);
      boolean wantsNext = named.procedure.isPaged() && admitted.flagKeyword(Pages.PAGED);
      Object result = named.procedure.work().run(admitted);
      String excess = AnswerSize.excess(result, call);
      if (excess != null && !named.procedure.changes()) {
        throw new AdminException(AdminException.TOO_LONG, excess);
      }
      acting.returned(result);
      if (acting.ended(null)) {
        if (excess == null) {
          call.result(
              result == null ? List.of() : Collections.singletonList(result),
              remarks(named.procedure, admitted, wantsNext));
        } else {
          error(named, call, AdminException.TOO_LONG, "the call succeeded, but " + excess);
        }
      } else {
        error(
            named,
            call,
            AdminException.AUDIT_FAILED,
            "the action was performed but not recorded: the audit log cannot be written");
      }
    } catch (AdminException refusal) {
      AdminException reported =
          isWaiting && refusal.isAboutMissingObject()
              ? AdminException.unavailable(refusal.text() + ", but " + NOT_JOINED)
              : refusal;
      acting.ended(reported.code());
      error(named, call, reported);
    } catch (ValueMemory.Refusal full) {
      acting.ended(full.error().text());
      call.error(full.error(), full.text());
    } catch (QuotaExceeded full) {
      refuse(named, acting, call, "limit_exceeded", full.getMessage());
    } catch (DocumentException wrong) {
      refuse(named, acting, call, AdminException.INVALID_ARGUMENT, wrong.getMessage());
    } catch (IllegalArgumentException unsound) {
      refuse(named, acting, call, AdminException.INVALID_ARGUMENT, unsound.getMessage());
    } catch (StoreException unkept) {
      LOG.atError().addKeyValue("error", unkept.getMessage()).log("A change could not be saved");
      refuse(named, acting, call, AdminException.STORAGE_FAILED, unkept.getMessage());
    } catch (RuntimeException failure) {
      LOG.atError()
          .setCause(failure)
          .addKeyValue("procedure", call.procedure())
          .log("An administrative call failed");
      acting.ended("internal_error");
      call.error(WampUris.INTERNAL_ERROR, "the router failed while it handled the call");
    }
  }

  private void checkNodeState(AdminProcedure procedure, AdminCall call, boolean isWaiting) {
    if (procedure.changes() && context.witness().refuses()) {
      throw new AdminException(
          AdminException.AUDIT_FAILED, "nothing was changed: the audit log cannot be written");
    }
    if (isWaiting) {
      if (procedure.isReplicated()) {
        throw AdminException.unavailable("nothing was changed: " + NOT_JOINED);
      }
      call.warn(NOT_JOINED);
    }
  }

  @Nullable Object invoke(AdminCall outer, String name, List<?> args, Map<String, ?> kwargs) {
    NestedCall call = new NestedCall(outer, Uri.of(OURS + name), args, kwargs);
    Named named = Objects.requireNonNull(procedures.get(call.procedure()), name);
    handle(named, call, new Acting(context, named.procedure, call));
    return call.value();
  }

  /** Returns the response's keywords. For a change, it first waits for the disk and other nodes. */
  private Map<String, @Nullable Object> remarks(
      AdminProcedure procedure, AdminCall call, boolean wantsNext) {
    Map<String, @Nullable Object> remarks = new LinkedHashMap<>();
    if (wantsNext) {
      remarks.put(Pages.NEXT, call.next());
    }
    if (procedure.changes()) {
      saveLosses.run();
    }
    if (procedure.isReplicated() && !call.isPreview() && !awaitHolders.getAsBoolean()) {
      remarks.put("durability", "local"); // The change is on fewer nodes than it should be.
    }
    if (call.hasRefusal()) {
      remarks.put("refused", true);
    }
    if (!call.remarks().isEmpty()) {
      remarks.put("warnings", call.remarks());
    }
    return remarks;
  }

  /**
   * Checks a long-running call against its caller's current permissions.
   *
   * @throws AdminException if the call would be refused now
   */
  public void checkAdmitted(AdminCall call) {
    admitted(
        Objects.requireNonNull(procedures.get(call.call().procedure())).procedure, call.call());
  }

  /** Resolves a call's target realm, and checks that the caller may administer it. */
  private AdminCall admitted(AdminProcedure procedure, ServiceCall call) {
    boolean isMaster = call.realm().equals(masterRealm);
    List<@Nullable Object> args = call.args();
    Realm own = directory.realm(call.realm());
    if (own == null) {
      throw new AdminException(AdminException.NOT_AUTHORIZED, "this realm no longer exists");
    }
    if (procedure.scope() == Scope.SELF) {
      checkNumber(procedure, args);
      return new AdminCall(call, own, args);
    }
    checkPermission(procedure, call.procedure(), own, call);
    if (procedure.scope() != Scope.MASTER
        && !args.isEmpty()
        && args.getFirst() instanceof String name
        && procedure.takes(args.size() - 1)) {
      boolean mayName = isMaster || own.uri().text().equals(name);
      Realm named = mayName ? directory.realm(Uri.of(name)) : null;
      if (named != null) {
        return new AdminCall(call, named, args.subList(1, args.size()));
      }
      if (!procedure.takes(args.size())) {
        throw mayName
            ? new AdminException("no_such_realm", "there is no realm " + name)
            : new AdminException(
                AdminException.NOT_AUTHORIZED,
                "only sessions of the realm " + masterRealm + " may name another realm");
      }
    }
    if (isMaster && procedure.needsNamedRealm()) {
      throw AdminException.invalid(
          "expected the arguments realm, "
              + procedure.arguments().stream()
                  .map(Argument::name)
                  .collect(Collectors.joining(", ")));
    }
    checkNumber(procedure, args);
    return new AdminCall(call, own, args);
  }

  /** Refuses a caller from the realm {@code own} who may not call a procedure by this URI. */
  private void checkPermission(AdminProcedure procedure, Uri uri, Realm own, ServiceCall call) {
    if (!own.isSecurityEnabled() && !call.principal().rights().equals(Principal.Rights.RECOVERY)) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "this realm has security disabled; it is administered from the realm " + masterRealm);
    }
    if (procedure.scope() == Scope.OWN && context.userOf(call) == null) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "allowed only for users of the realm, not for anonymous or externally"
              + " authenticated clients");
    }
    GrantRule rule = procedure.scope().grantRule();
    if (rule.isStrict() && !context.isAdministrator(own, call.principal(), uri)) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED, "the caller needs " + rule.describe(Permission.CALL, uri));
    }
    if (procedure.needsPayloadGrant()
        && !context.isAdministrator(own, call.principal(), TraceProcedures.PAYLOADS)) {
      throw TraceProcedures.withoutPayloadGrant();
    }
    if (procedure.needsUserUpdateGrant() && !context.mayForOthers(call)) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "acting as a user needs a wamp.call grant that names starling.user.update");
    }
    if (procedure.scope() == Scope.MASTER && !call.realm().equals(masterRealm)) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "only sessions of the realm " + masterRealm + " may call this procedure");
    }
  }

  /**
   * Returns the names of the procedures that a caller may not call, or only for their own user.
   * {@code trace.payload} stands for the grant to see payloads.
   */
  List<String> deniedTo(ServiceCall call, Realm own) {
    List<String> denied = new ArrayList<>();
    for (AdminProcedure procedure : declared) {
      if (procedure.scope() != Scope.SELF && !administers(procedure, own, call)) {
        denied.add(procedure.name());
      }
    }
    if (!context.isAdministrator(own, call.principal(), TraceProcedures.PAYLOADS)) {
      denied.add(TraceProcedures.PAYLOADS.text().substring(OURS.length()));
    }
    return denied;
  }

  private boolean administers(AdminProcedure procedure, Realm own, ServiceCall call) {
    try {
      Uri uri = Uri.of(OURS + procedure.name());
      checkPermission(procedure, uri, own, call);
      Question question = new Question(Permission.CALL, uri, MatchPolicy.EXACT);
      if (procedure.scope() != Scope.OWN) {
        return true;
      }
      return switch (Subjects.decide(own, protection, call.principal().rights(), question)) {
        case ALLOW, ASK -> context.mayForOthers(call); // An authorizer decides at the call.
        case DENY -> false;
        case null -> false;
      };
    } catch (AdminException _) {
      return false;
    }
  }

  private static void checkNumber(AdminProcedure procedure, List<?> args) {
    if (!procedure.takes(args.size())) {
      throw AdminException.invalid(
          "expected " + procedure.numberOfArguments() + " arguments, found " + args.size());
    }
  }

  private static void refuse(
      Named named, Acting acting, ServiceCall call, String code, @Nullable String message) {
    acting.ended(code);
    error(named, call, code, String.valueOf(message));
  }

  private static void error(Named named, ServiceCall call, String code, String text) {
    error(named, call, new AdminException(code, text));
  }

  private static void error(Named named, ServiceCall call, AdminException refusal) {
    if (call instanceof NestedCall nested) {
      nested.refuse(refusal);
      return;
    }
    String code = refusal.code();
    String text = refusal.text();
    Map<String, Object> details = new LinkedHashMap<>();
    Uri error =
        switch (code) {
          case AdminException.INVALID_ARGUMENT -> WampUris.INVALID_ARGUMENT;
          case AdminException.NOT_AUTHORIZED -> WampUris.NOT_AUTHORIZED;
          case AdminException.TOO_LONG -> WampUris.PAYLOAD_SIZE_EXCEEDED;
          default -> {
            details.put("code", code);
            if (named.isAlias) {
              details.putAll(Map.of("message", text, "description", text));
            }
            yield Uri.of((named.isAlias ? "bondy.error." : "starling.error.") + code);
          }
        };
    Remedy remedy = refusal.remedy();
    if (remedy != null && (!remedy.isForce() || named.procedure.canBeForced())) {
      details.put(Remedy.KEY, remedy.view());
    }
    call.error(error, List.of(text), details);
  }
}
