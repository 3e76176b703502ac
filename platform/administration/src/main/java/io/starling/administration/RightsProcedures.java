package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.router.port.Access;
import io.starling.router.port.GrantRule;
import io.starling.router.port.Principal.Rights;
import io.starling.security.authorization.Explanation;
import io.starling.security.authorization.ProtectedProcedures;
import io.starling.security.authorization.Question;
import io.starling.security.authorization.StrictGrant;
import io.starling.security.authorization.Subjects;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Grant;
import io.starling.security.model.Permission;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.grant.*} and {@code starling.rbac.*}. */
final class RightsProcedures {

  private static final String EXPLANATION_SHAPE =
      """
      Explanation {
        allowed: boolean, outcome: string, decision: string, roles: string[][],
        rule: {grant: Grant, via: string[]} | null,
        near_misses: {grant: Grant, differs: string}[]
      }
      """;

  private final AdminContext context;
  private final BiFunction<Uri, Uri, GrantRule> rules;
  private final Supplier<ProtectedProcedures> protection;
  private final Supplier<@Nullable ExternalUsers> externals;

  /**
   * Creates the procedures.
   *
   * @param rules returns a procedure's grant rule, given the realm and the URI
   */
  RightsProcedures(
      AdminContext context,
      BiFunction<Uri, Uri, GrantRule> rules,
      Supplier<ProtectedProcedures> protection,
      Supplier<@Nullable ExternalUsers> externals) {
    this.externals = externals;
    this.protection = protection;
    this.context = context;
    this.rules = rules;
  }

  List<AdminProcedure> all() {
    Argument[] question = {text("name"), text("permission"), text("uri"), text("match").optional()};
    return List.of(
        ofRealm("grant.create", this::create, object("grant"))
            .accepts("GrantDocument")
            .returns("Grant[] | null")
            .keywords(flag("dry_run"))
            .tells("grant.created")
            .at("POST /realms/{realm}/grants"),
        ofRealm("grant.revoke", this::revoke, object("grant"))
            .accepts("GrantDocument")
            .returnsNothing()
            .tells("grant.revoked")
            .at("PUT /realms/{realm}/grants"),
        ofRealm("grant.list", RightsProcedures::list)
            .returns(Views.GRANT_SHAPE + "[]")
            .inPages()
            .keywords(flag(InheritedRules.KEYWORD))
            .at("GET /realms/{realm}/grants"),
        ofRealm(
                "rbac.authorize",
                call ->
                    judge(call.realm(), rights(call.realm(), call.text(0)), question(call))
                        .why()
                        .isAllowed(),
                question)
            .returns("boolean"),
        ofRealm("rbac.explain", this::explanation, question)
            .returns(EXPLANATION_SHAPE)
            .keywords(ExternalUsers.GROUPS)
            .at("GET /realms/{realm}/users/{name}/rights"));
  }

  private static Object list(AdminCall call) {
    call.warnIfOpen("grants");
    return page(call, Views::grant);
  }

  /** A dry run returns the grants as the node reads them. */
  private @Nullable Object create(AdminCall call) {
    if (call.flagKeyword("dry_run")) {
      call.markAsPreview();
    }
    List<Grant> grants = context.documents(call, call.realm()).grants(call.dict(0));
    if (call.isPreview()) {
      return grants.stream().map(Views::grant).toList();
    }
    call.about(urisOf(grants));
    context.changes().run(draft -> draft.addGrants(call.realm().uri(), grants));
    return null;
  }

  /** Removes the named permissions from each grant with the same role, resource and effect. */
  private @Nullable Object revoke(AdminCall call) {
    List<Grant> revoked = context.documents(call, call.realm()).revoked(call.dict(0));
    call.about(urisOf(revoked));
    Realm prototype = call.realm().prototype();
    boolean isInherited =
        prototype != null && revoked.stream().anyMatch(less -> !touched(prototype, less).isEmpty());
    context
        .changes()
        .run(
            draft -> {
              boolean isTaken = false;
              for (Grant less : revoked) {
                isTaken |= take(draft, call.realm(draft), less);
              }
              if (!isTaken) {
                throw new AdminException(
                    "no_such_grant",
                    isInherited
                        ? InheritedRules.unchangeable(call.realm(), "the grant")
                        : "no grant has this role, permission, URI and match policy;"
                            + " starling.grant.list shows the existing grants");
              }
            });
    if (isInherited) {
      call.warn(InheritedRules.unchangeable(call.realm(), "a grant like it"));
    }
    return null;
  }

  private static String urisOf(List<Grant> grants) {
    return grants.stream()
        .map(Grant::resource)
        .map(resource -> resource.equals(Resource.ANY) ? "*" : resource.uri().text())
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /** Returns the realm's own grants that have one of the permissions to revoke. */
  private static List<Grant> touched(Realm realm, Grant less) {
    return realm.rules().grants().stream()
        .filter(
            grant ->
                grant.role().equals(less.role())
                    && grant.resource().equals(less.resource())
                    && grant.effect() == less.effect()
                    && grant.permissions().stream().anyMatch(less.permissions()::contains))
        .toList();
  }

  /** Returns whether any permission was removed. */
  private static boolean take(SecurityDirectory draft, Realm realm, Grant less) {
    List<Grant> touched = touched(realm, less);
    List<Grant> kept =
        touched.stream().flatMap(grant -> grant.without(less.permissions()).stream()).toList();
    draft.removeGrants(realm.uri(), touched);
    draft.addGrants(realm.uri(), kept);
    return !touched.isEmpty();
  }

  // ---------------------------------------------------------------------------- questions

  /** Returns the grants of a user or group, including those inherited from groups. */
  static List<Map<String, Object>> grantsOf(Realm realm, Role role) {
    return effectiveGrants(realm, Subjects.roles(realm, role)::contains);
  }

  /** Returns the own and inherited grants of some roles. */
  static List<Map<String, Object>> effectiveGrants(Realm realm, Predicate<Role> roles) {
    return realm.effectiveRules().grants().stream()
        .filter(grant -> roles.test(grant.role()))
        .map(InheritedRules.effectiveGrant(realm))
        .toList();
  }

  private static Question question(AdminCall call) {
    String mistake = Permission.mistake(call.text(1));
    if (mistake != null) {
      throw AdminException.invalid("permission: " + mistake);
    }
    return new Question(call.text(1), Uri.of(call.text(2)), match(call));
  }

  private Object explanation(AdminCall call) {
    Question question = question(call);
    Judgement judgement = judge(call.realm(), subject(call), question);
    Map<String, @Nullable Object> answer = view(call.realm(), judgement.why());
    answer.put("decision", lower(judgement.decision()));
    return answer;
  }

  /** Returns a stored user with all of their groups, or else an external user. */
  private Rights subject(AdminCall call) {
    String name = call.text(0);
    ExternalUsers lookup = externals.get();
    boolean isStored = name.equals("anonymous") || call.realm().userByNameOrAlias(name) != null;
    List<Set<String>> groups =
        lookup == null || (isStored && call.call().kwargs().get("groups") == null)
            ? List.of()
            : lookup.groupsFor(call, name);
    if (groups.size() > 1) {
      throw AdminException.invalid(
          "the sessions of "
              + name
              + " have different groups, "
              + groups
              + "; choose with --group");
    }
    return groups.isEmpty() ? rights(call.realm(), name) : Rights.vouched(name, groups.getFirst());
  }

  /**
   * The router's decision on a request, with its reasons.
   *
   * @param lacking the strict grant that the subject lacks, which {@code why} is then about
   */
  record Judgement(Access decision, Explanation why, @Nullable StrictGrant lacking) {}

  /** Decides and explains whether a subject may do something. */
  Judgement judge(Realm realm, Rights subject, Question question) {
    Explanation why = Subjects.explain(realm, Subjects.policy(realm), subject, question);
    if (why.outcome() == Explanation.Outcome.MALFORMED) {
      return new Judgement(Access.DENY, why, null);
    }
    StrictGrant needed =
        StrictGrant.neededFor(
            question,
            uri -> rules.apply(realm.uri(), uri),
            uri -> protection.get().decidesAccess(realm.uri(), uri));
    if (needed != null && why.outcome() != Explanation.Outcome.DENIED) {
      Explanation strict =
          Subjects.explain(realm, needed.policy(realm), subject, needed.question());
      if (!strict.isAllowed()) {
        boolean asks = needed.rule().asksAuthorizer();
        return new Judgement(
            asks ? decide(realm, subject, question, strict) : Access.DENY, strict, needed);
      }
      why = needed.question().equals(question) ? strict : why;
    }
    return new Judgement(decide(realm, subject, question, why), why, null);
  }

  private Access decide(Realm realm, Rights subject, Question question, Explanation why) {
    return why.isAllowed()
        ? Access.ALLOW
        : Objects.requireNonNullElse(
            Subjects.decide(realm, protection.get(), subject, question), Access.DENY);
  }

  /** Returns what demands an exact grant for a call; null if nothing does. */
  @Nullable String protector(Realm realm, Uri procedure) {
    return protection.get().protector(realm.uri(), procedure);
  }

  /** Returns the rights of a stored user with all of their groups, or of {@code anonymous}. */
  static Rights rights(Realm realm, String authid) {
    if (authid.equals("anonymous")) {
      return Rights.ANONYMOUS;
    }
    User user = realm.userByNameOrAlias(authid);
    if (user == null) {
      throw new AdminException("no_such_user", "there is no user " + authid + " in " + realm);
    }
    return new Rights(user.username(), Set.of("all"));
  }

  private static MatchPolicy match(AdminCall call) {
    MatchPolicy match = call.has(3) ? MatchPolicy.ofSubscription(call.text(3)) : MatchPolicy.EXACT;
    if (match == null) {
      throw AdminException.invalid("match: expected exact, prefix, wildcard or mqtt");
    }
    return match;
  }

  private static Map<String, @Nullable Object> view(Realm realm, Explanation why) {
    Function<Grant, Map<String, Object>> shown = InheritedRules.effectiveGrant(realm);
    Map<String, @Nullable Object> answer = new LinkedHashMap<>();
    answer.put("allowed", why.isAllowed());
    answer.put("outcome", lower(why.outcome()));
    answer.put(
        "rule",
        why.rule()
            .map(rule -> Map.of("grant", shown.apply(rule.grant()), "via", texts(rule.via())))
            .orElse(null));
    answer.put("roles", why.roles().stream().map(RightsProcedures::texts).toList());
    answer.put(
        "near_misses",
        why.nearMisses().stream()
            .map(
                miss ->
                    Map.of("grant", shown.apply(miss.grant()), "differs", lower(miss.difference())))
            .toList());
    return answer;
  }

  private static List<String> texts(List<Role> roles) {
    return roles.stream().map(Role::toString).toList();
  }

  private static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the requested page of grants. */
  static List<Map<String, ?>> page(AdminCall call, Function<Grant, Map<String, ?>> view) {
    return Pages.ofNameless(
        call,
        Stream.concat(
            call.realm().rules().grants().stream().map(view), InheritedRules.grants(call)),
        shown -> shown,
        "roles",
        "resources",
        "permissions",
        "effect",
        InheritedRules.FROM);
  }
}
