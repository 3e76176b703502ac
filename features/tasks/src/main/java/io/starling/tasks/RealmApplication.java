package io.starling.tasks;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.starling.kit.ClusterNodes;
import io.starling.kit.RealmStore;
import io.starling.kit.delivery.LastKeyword;
import io.starling.kit.report.LossCause;
import io.starling.router.Router;
import io.starling.router.heap.HeapSize;
import io.starling.router.policy.CallPolicies;
import io.starling.router.policy.TaskPolicy;
import io.starling.router.port.Access;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.Principal;
import io.starling.router.port.Principal.Rights;
import io.starling.router.port.Privilege;
import io.starling.router.port.RealmRights;
import io.starling.router.port.TaskCall;
import io.starling.router.port.TaskUris;
import io.starling.security.authentication.NodeLogins;
import io.starling.security.authentication.Roles;
import io.starling.security.authorization.BindingDenials;
import io.starling.security.directory.NameHistory;
import io.starling.security.directory.Realm;
import io.starling.security.directory.UserStatus;
import io.starling.security.ticket.Tickets;
import io.starling.tasks.run.Application;
import io.starling.tasks.run.Signal;
import io.starling.tasks.run.TaskIds;
import io.starling.tasks.run.TaskSettings;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Mandate;
import io.starling.tasks.state.Payloads;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Copies;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Connects a realm's tasks to its permissions, its policies and its dealer.
 *
 * <p>Threads: confined to the realm's thread.
 */
final class RealmApplication implements Application {

  private static final int RIGHTS_BYTES_MAX = 256 << 10;
  private static final Duration ASK_AGAIN_AFTER = Duration.ofSeconds(5);

  private final Uri clusterName;
  private final Uri realm;
  private final TaskSettings settings;
  private final RealmStore realms;
  private final ClusterNodes cluster;
  private final Tickets tickets;
  private final Router router;
  private final CallPolicies policies;
  private final TaskHolds holds;
  private final RealmRights grants;

  /** The router caches its decisions by the identity of these objects. */
  private final Cache<Caller.Grantee, Rights> rights =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .maximumWeight(RIGHTS_BYTES_MAX)
          .weigher((Caller.Grantee key, Rights _) -> (int) HeapSize.of(key))
          .build();

  /** The mandates that a dynamic authorizer has not allowed lately. Event loops add to it. */
  private final Cache<Mandate, Boolean> unconfirmed =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .weakKeys()
          .expireAfterWrite(ASK_AGAIN_AFTER)
          .build();

  RealmApplication(
      Uri clusterName,
      TaskSettings settings,
      RealmStore realms,
      ClusterNodes cluster,
      Tickets tickets,
      Router router,
      CallPolicies policies,
      TaskHolds holds) {
    this.clusterName = clusterName;
    this.realm = ClusterNames.realm(clusterName);
    this.settings = settings;
    this.realms = realms;
    this.cluster = cluster;
    this.tickets = tickets;
    this.router = router;
    this.policies = policies;
    this.holds = holds;
    this.grants = router.rights(realm);
  }

  @Override
  public @Nullable TaskPolicy policy(Uri procedure) {
    return policies.tasks(realm, procedure);
  }

  @Override
  public @Nullable Duration keep(Uri procedure) {
    TaskPolicy policy = policy(procedure);
    return policy == null || policies.isPaused(realm, procedure) ? null : policy.keep();
  }

  @Override
  public boolean isHeld(Uri procedure) {
    return holds.isHeld(realm, procedure);
  }

  @Override
  public boolean hasWorker(Uri procedure) {
    return router.hasConnectedCallee(realm, procedure);
  }

  @Override
  public void countLoss(LossCause cause, long tasks, @Nullable Uri procedure) {
    realms
        .losses()
        .count(
            TaskStorage.subjectOf(realm),
            cause,
            tasks,
            procedure == null ? null : procedure.text());
  }

  @Override
  public Runnable invoke(Assignment assignment, Consumer<Signal> signals) {
    Mandate mandate = assignment.task().mandate();
    String id = TaskIds.text(assignment.task().id());
    Map<String, Object> details =
        new AttemptDetails(id, assignment.task().attempt(), assignment.checkpoint());
    Payload payload = Payloads.unpack(assignment.input().payload());
    String keyword = assignment.policy().detailsArg();
    Map<String, Object> attributes = Map.of(TaskUris.DETAILS, details);
    TraceContext trace = assignment.input().trace();
    CallOptions options =
        CallOptions.DEFAULT
            .withReceiveProgress(true)
            .withDiscloseMe(mandate.isDisclosed())
            .withRoutingKey(id)
            .withAttributes(trace == null ? attributes : trace.addedTo(attributes));
    WorkerAnswers answers =
        new WorkerAnswers(settings, signals, () -> unconfirmed.put(mandate, true));
    return router
        .client()
        .call(
            new TaskCall(
                clusterName,
                principalOf(mandate.caller()),
                mandate.procedure(),
                options,
                keyword == null ? payload : LastKeyword.append(payload, keyword, details),
                mandate.isApproved() ? Payloads.unpack(assignment.input().question()) : null,
                answers,
                answers::revoked));
  }

  // ----------------------------------------------------------------------------- permissions

  private Principal principalOf(Caller caller) {
    return caller.toPrincipal(rightsOf(caller));
  }

  /** A stored user's rights already refer to their present groups. An external user's list them. */
  private Caller current(Caller stored) {
    return stored.grantee().kind() == Caller.Kind.EXTERNAL
        ? Caller.of(router.current(realm, principalOf(stored)), stored.createdMillis())
        : stored;
  }

  private Rights rightsOf(Caller caller) {
    return rights.get(
        caller.grantee(),
        grantee -> {
          Rights shared =
              switch (grantee.kind()) {
                case ANONYMOUS, OPERATOR -> Rights.ANONYMOUS;
                case USER -> new Rights(grantee.subject(), Copies.ofSet(grantee.roles()));
                case EXTERNAL -> Rights.vouched(grantee.subject(), Copies.ofSet(grantee.roles()));
              };
          return grantee.clientId().isEmpty()
              ? shared
              : caller.toPrincipal(shared).withClientId(grantee.clientId()).rights();
        });
  }

  @Override
  public Standing standing(Mandate mandate) {
    Caller caller = mandate.caller();
    Realm present = realms.directory().realm(realm);
    if (caller.grantee().kind() == Caller.Kind.USER && present != null) {
      NameHistory name = realms.directory().historyOf(realm, caller.authid());
      if (name.isNewerThan(caller.createdMillis())) {
        UserStatus status = name.statusOf(caller.createdMillis(), cluster.hasAllChanges());
        return status == UserStatus.DELETED ? Standing.USER_DELETED : Standing.FORBIDDEN;
      }
      if (present.user(caller.grantee().subject()) == null) {
        return Standing.FORBIDDEN; // A task can reach this node before its user does.
      }
    }
    if (tickets.revoked().contains(realm, principalOf(caller))) {
      return Standing.REVOKED;
    }
    if (!mayCall(current(caller), mandate)) {
      return Standing.FORBIDDEN;
    }
    return unconfirmed.getIfPresent(mandate) == null ? Standing.ALLOWED : Standing.UNCONFIRMED;
  }

  @Override
  public Consumer<Stream<Caller>> planDeletionOfRevocations() {
    Consumer<Stream<Principal>> deletion = tickets.revoked().planDeletion(realm);
    return callers -> deletion.accept(callers.map(this::principalOf));
  }

  /** The authorizer is asked later: for each attempt, and on the node of a reader. */
  private boolean mayCall(Caller caller, Mandate mandate) {
    if (grants.allowEverything()) {
      return true;
    }
    return switch (Access.decide(
        grants, rightsOf(caller), Action.CALL, mandate.procedure(), MatchPolicy.EXACT)) {
      case ALLOW -> true;
      case ASK -> mandate.isApproved();
      case DENY -> false;
    };
  }

  @Override
  public boolean mayRead(Caller caller, Mandate mandate) {
    return readsAll(caller, mandate) || (owns(caller, mandate) && mayCall(caller, mandate));
  }

  /** An anonymous task's id is its only protection. */
  @Override
  public boolean mayList(Caller caller, Mandate mandate) {
    if (caller.equals(Caller.OBSERVER)) {
      return !mandate.caller().isAnonymous() || grants.allowEverything();
    }
    return caller.isAnonymous() ? readsAll(caller, mandate) : mayRead(caller, mandate);
  }

  private boolean readsAll(Caller caller, Mandate mandate) {
    return caller.equals(Caller.OPERATOR)
        || grants.allowEverything()
        || grants.has(
            rightsOf(caller), Privilege.READ_TASKS, mandate.procedure(), MatchPolicy.EXACT);
  }

  /** A worker can have answered for any role of the start, so the credential needs them all. */
  @Override
  public boolean mayReadOutput(Caller caller, Mandate mandate) {
    return readsAll(caller, mandate) || covers(caller, current(mandate.caller()));
  }

  @Override
  public boolean owns(Caller caller, Mandate mandate) {
    Caller owner = mandate.caller();
    return caller.grantee().kind() == Caller.Kind.OPERATOR
        || (caller.isSameAs(owner) && (covers(caller, owner) || lacksOnlyLostRoles(caller, owner)));
  }

  /** Returns whether a credential has at least the roles of another one of its user. */
  private boolean covers(Caller caller, Caller owner) {
    Realm present = realms.directory().realm(realm);
    return caller.grantee().kind() == Caller.Kind.USER
        ? present != null
            && Roles.covers(present, principalOf(caller), Roles.limitOf(rightsOf(owner)))
        : caller.grantee().roles().containsAll(BindingDenials.chosen(owner.grantee().roles()));
  }

  /** Only their latest login says which roles an external user still has. */
  private boolean lacksOnlyLostRoles(Caller caller, Caller owner) {
    if (caller.grantee().kind() != Caller.Kind.USER) {
      return !caller.isAnonymous() && !NodeLogins.isOwn(owner.authmethod());
    }
    Realm present = realms.directory().realm(realm);
    Rights limited = rightsOf(owner);
    return present != null
        && !Roles.limitOf(limited).isEmpty()
        && Roles.covers(present, principalOf(caller), Roles.groupsOf(present, limited));
  }
}
