package io.starling.administration;

import io.starling.router.port.GrantRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of an administrative procedure. Its URIs, argument checks, HTTP routes, OpenAPI
 * description and row in the manual are derived from it.
 *
 * <pre>{@code
 * ofRealm("user.update", this::update, text("name"), object("changes"))
 *     .accepts("UserChanges")
 *     .returns("User")
 *     .tells("user.updated")
 *     .at("PUT /realms/{realm}/users/{name}")
 * }</pre>
 *
 * <p>Threads: built by one, then only read.
 */
public final class AdminProcedure {

  /** The sessions that can call a procedure, if they also have the grant. */
  public enum Scope {
    /** A session of the master realm. */
    MASTER,
    /** Any session, about itself. */
    SELF,
    /**
     * Any logged-in user, for their own objects. The procedure decides who may act for other users.
     */
    OWN,
    /**
     * A session of the target realm, or a master realm session that passes the realm as the first
     * argument.
     */
    REALM;

    /** Returns whether a realm name may precede the arguments. */
    public boolean namesRealm() {
      return this == OWN || this == REALM;
    }

    /** Returns which grants allow a call. */
    public GrantRule grantRule() {
      return switch (this) {
        case MASTER, REALM -> GrantRule.NAMED;
        case SELF, OWN -> GrantRule.COVERING;
      };
    }
  }

  /** The procedure's implementation. */
  @FunctionalInterface
  public interface Work {

    /**
     * Handles a call.
     *
     * @return the result; null for none. A list is sent as one positional value.
     */
    @Nullable Object run(AdminCall call);
  }

  /** The {@link #resultShape} of a procedure without a result. */
  public static final String NOTHING = "null";

  /** The shape of a result or an object argument that has not been declared. */
  public static final String UNDECLARED = "any";

  private final String name;
  private final Scope scope;
  private final Work work;
  private final List<Argument> arguments;
  private final List<Argument> keywords = new ArrayList<>();
  private final List<Argument> selectors = new ArrayList<>();
  private final List<HttpPath> paths = new ArrayList<>();
  private final List<String> bondyNames = new ArrayList<>();
  private final List<String> ignoredFromBondy = new ArrayList<>();
  private String resultShape = UNDECLARED;
  private String objectShape = UNDECLARED;
  private @Nullable String topic;
  private boolean isReplicated;
  private boolean isOnlyForBondy;
  private boolean showsPayloads;
  private boolean actsAsUsers;
  private boolean changesNothing;
  private boolean needsNamedRealm;
  private boolean isExternal;
  private boolean limitsItsOwnTime;
  private List<String> pageKeys = List.of();

  private AdminProcedure(String name, Scope scope, Work work, Argument... arguments) {
    this.name = name;
    this.scope = scope;
    this.work = work;
    this.arguments = List.of(arguments);
  }

  /**
   * Declares a procedure that acts on the session's realm, or on one that the master realm names.
   *
   * @param name its name without a prefix
   * @param work runs on a thread that may block
   * @param arguments the positional arguments, without the realm name
   */
  public static AdminProcedure ofRealm(String name, Work work, Argument... arguments) {
    return new AdminProcedure(name, Scope.REALM, work, arguments);
  }

  /** Declares a procedure for sessions of the master realm. */
  public static AdminProcedure ofMaster(String name, Work work, Argument... arguments) {
    return new AdminProcedure(name, Scope.MASTER, work, arguments);
  }

  /** Declares a procedure with which any user manages their own objects. */
  static AdminProcedure ofUser(String name, Work work, Argument... arguments) {
    return new AdminProcedure(name, Scope.OWN, work, arguments);
  }

  /** Declares a procedure for any session, about itself. */
  static AdminProcedure ofSession(String name, Work work, Argument... arguments) {
    return new AdminProcedure(name, Scope.SELF, work, arguments);
  }

  /**
   * Declares the result. A shape is parsed only when the OpenAPI description is requested.
   *
   * @param shape such as {@code Key {id: string, retired_at: integer | null, tags?: string[]}[]};
   *     {@code docs/internals/shapes.md} has the notation
   */
  public AdminProcedure returns(String shape) {
    resultShape = shape;
    return this;
  }

  /** Declares that there is no result. */
  public AdminProcedure returnsNothing() {
    return returns(NOTHING);
  }

  /** Declares the {@linkplain #returns shape} of the positional object or document argument. */
  public AdminProcedure accepts(String shape) {
    objectShape = shape;
    return this;
  }

  /** Returns what {@link #returns} has declared. */
  public String resultShape() {
    return resultShape;
  }

  /** Returns what {@link #accepts} has declared. */
  public String objectShape() {
    return objectShape;
  }

  /** Adds keyword arguments. */
  public AdminProcedure keywords(Argument... added) {
    keywords.addAll(Arrays.asList(added));
    return this;
  }

  /**
   * Adds keywords that choose what it acts on. A procedure that changes something refuses null for
   * them, because a caller's unset variable must not select something else.
   */
  public AdminProcedure selectsBy(Argument... added) {
    selectors.addAll(Arrays.asList(added));
    return keywords(added);
  }

  /** Returns whether null differs from a missing keyword; see {@link #selectsBy}. */
  public boolean refusesNull(Argument keyword) {
    return selectors.contains(keyword) && refusesUnreadInput();
  }

  void checkSelectors(Map<String, ? extends @Nullable Object> given) {
    for (Argument selector : selectors) {
      String key = selector.name();
      if (given.containsKey(key) && given.get(key) == null && refusesNull(selector)) {
        throw AdminException.invalid(
            "nothing was changed: '" + key + "' is null; set it or omit it");
      }
    }
  }

  /** Refuses a call with an argument that exceeds its declared limit. */
  void checkSizes(AdminCall call) {
    for (int i = 0; i < arguments.size(); i++) {
      arguments.get(i).checkSize(call.has(i) ? call.value(i) : null);
    }
    keywords.forEach(keyword -> keyword.checkSize(call.call().kwargs().get(keyword.name())));
  }

  /** Says that the master realm must name a realm, which could be mistaken for an argument. */
  public AdminProcedure withNamedRealm() {
    needsNamedRealm = true;
    return this;
  }

  boolean needsNamedRealm() {
    return needsNamedRealm;
  }

  /** Adds the keywords for paging through a list by name. */
  public AdminProcedure inPages() {
    return inPages(Argument.text("after"));
  }

  /**
   * Says that the work returns a whole list of objects, from which the requested page is cut.
   *
   * @param keys the first of them that an object has is its name, which need not be unique
   */
  public AdminProcedure inPagesBy(String... keys) {
    pageKeys = List.of(keys);
    return inPages();
  }

  /** Returns whether it lists in pages. Its work then calls {@link AdminCall#continuesAfter}. */
  public boolean isPaged() {
    return keywords.stream().map(Argument::name).toList().containsAll(List.of("limit", "after"));
  }

  /** Adds the paging keywords, with a cursor of another type. */
  AdminProcedure inPages(Argument after) {
    return keywords(
        Argument.number("limit"), after, Argument.text("search"), Argument.text("sort"));
  }

  /**
   * Says that it changes stored data. Each call is {@linkplain #audited audited}, and its answer
   * waits until other nodes have the change.
   */
  public AdminProcedure tells(String changed) {
    isReplicated = true;
    return audited(changed);
  }

  /**
   * Says that each call is written to the audit log, and announced on a topic, without a prefix.
   * Use it for a sensitive read, or for an action that stores nothing, such as closing a session.
   */
  public AdminProcedure audited(String announced) {
    topic = announced;
    return this;
  }

  /**
   * Adds where it is called over HTTP, such as {@code GET /realms/{realm}}. Segments in braces are
   * the first arguments. The other arguments and all keywords come from the query or the body.
   */
  public AdminProcedure at(String path) {
    paths.add(HttpPath.of(path, null, ""));
    return this;
  }

  /** Adds a POST that creates an object, which a key of the result names. */
  public AdminProcedure at(String path, String key) {
    return at(path, key, "");
  }

  /** Adds a POST that creates an object under another collection's path. */
  public AdminProcedure at(String path, String key, String collection) {
    paths.add(HttpPath.of(path, key, collection));
    return this;
  }

  /**
   * Says that it changes nothing, so input that it does not read is no reason to refuse a request.
   * A procedure whose paths all use GET need not say so.
   */
  public AdminProcedure changesNothing() {
    changesNothing = true;
    return this;
  }

  /** Says that it can take long but ends by itself, so the time limit for HTTP does not apply. */
  public AdminProcedure withOwnTimeLimit() {
    limitsItsOwnTime = true;
    return this;
  }

  /** Returns what {@link #withOwnTimeLimit} has declared. */
  public boolean hasOwnTimeLimit() {
    return limitsItsOwnTime;
  }

  /** Returns whether it may change something, which ignored input could have limited. */
  public boolean refusesUnreadInput() {
    boolean onlyReads =
        paths.isEmpty() ? !changes() : paths.stream().allMatch(path -> path.method().equals("GET"));
    return !onlyReads && !changesNothing;
  }

  /**
   * Says that it waits for another system. Its large calls then bypass the few threads that read
   * all realms' large documents.
   */
  public AdminProcedure external() {
    isExternal = true;
    return this;
  }

  boolean isExternal() {
    return isExternal;
  }

  /** Says that it returns payloads, so callers also need the grant to see those. */
  public AdminProcedure showsPayloads() {
    showsPayloads = true;
    return this;
  }

  /**
   * Says that it acts with any user's permissions. Callers also need the grants to see payloads and
   * to update users, with which they could obtain those permissions anyway.
   */
  public AdminProcedure actsAsUsers() {
    actsAsUsers = true;
    return showsPayloads();
  }

  boolean needsUserUpdateGrant() {
    return actsAsUsers;
  }

  boolean needsPayloadGrant() {
    return showsPayloads;
  }

  /** Adds the names that it has in Bondy, under Bondy's prefixes only. */
  public AdminProcedure alsoInBondy(String... names) {
    bondyNames.addAll(Arrays.asList(names));
    return this;
  }

  /**
   * Says that it exists only under Bondy's prefixes, with Bondy's signature. There it replaces an
   * earlier procedure of the same name, so it must still accept that procedure's calls.
   */
  public AdminProcedure onlyForBondy() {
    isOnlyForBondy = true;
    return this;
  }

  boolean isOnlyForBondy() {
    return isOnlyForBondy;
  }

  /** Accepts a keyword under Bondy's prefixes, with a warning that it has no effect. */
  public AdminProcedure ignoresFromBondy(String keyword) {
    ignoredFromBondy.add(keyword);
    return this;
  }

  /** Checks the keywords of a call under Bondy's prefixes, whose clients may send unread ones. */
  void checkBondyKeywords(AdminCall call) {
    List<String> given = new ArrayList<>(call.call().kwargs().keySet());
    given.remove("security"); // Bondy's API specifications pass the HTTP caller's identity in it.
    for (String keyword : ignoredFromBondy) {
      if (given.remove(keyword)) {
        call.warn("the keyword " + keyword + " has no effect");
      }
    }
    if (refusesUnreadInput()) {
      checkKeywords(given);
    }
  }

  /** Returns its name without a prefix. */
  public String name() {
    return name;
  }

  public Scope scope() {
    return scope;
  }

  /** Returns the positional arguments, without the realm name. */
  public List<Argument> arguments() {
    return arguments;
  }

  /** Returns the keyword arguments. */
  public List<Argument> keywords() {
    return keywords;
  }

  boolean canBeForced() {
    return keywords.stream().anyMatch(keyword -> keyword.name().equals("force"));
  }

  /** Returns its HTTP routes. */
  public List<HttpPath> paths() {
    return paths.stream().map(path -> path.withQueryOf(this)).toList();
  }

  List<String> bondyNames() {
    return bondyNames;
  }

  Work work() {
    return pageKeys.isEmpty()
        ? work
        : call -> Pages.ofFew(call, (List<?>) Objects.requireNonNull(work.run(call)), pageKeys);
  }

  /** Returns the topic of its event, without a prefix; null if it is not audited. */
  @Nullable String topic() {
    return topic;
  }

  /** Returns whether it is {@linkplain #audited audited}. */
  public boolean changes() {
    return topic != null;
  }

  boolean isReplicated() {
    return isReplicated;
  }

  /** Returns whether it adds or creates an object. */
  boolean isAdding() {
    return name.endsWith(".add") || name.endsWith(".create");
  }

  boolean takes(int number) {
    return number >= least() && number <= arguments.size();
  }

  private long least() {
    return arguments.stream().filter(argument -> !argument.isOptional()).count();
  }

  /** Returns the allowed number of arguments, for error messages. */
  String numberOfArguments() {
    int most = arguments.size();
    return least() == most ? "" + most : least() + " to " + most;
  }

  /**
   * Refuses unknown keywords. Otherwise a caller who types {@code purge} for {@code prune} would
   * believe that something was deleted.
   */
  void checkKeywords(Iterable<String> given) {
    List<String> known = keywords.stream().map(Argument::name).sorted().toList();
    List<String> unknown = new ArrayList<>();
    for (String key : given) {
      if (!known.contains(key) && !(key.equals(Pages.PAGED) && isPaged())) {
        unknown.add(key);
      }
    }
    if (!unknown.isEmpty()) {
      throw AdminException.invalid(
          "unknown keyword "
              + String.join(", ", unknown)
              + (known.isEmpty()
                  ? "; this procedure takes no keyword arguments"
                  : "; known here: " + String.join(", ", known)));
    }
  }
}
