package io.starling.router.dealer;

import io.starling.router.heap.HeapSize;
import io.starling.router.loop.Peer;
import io.starling.router.memory.ValueSize;
import io.starling.router.meta.Argument;
import io.starling.router.meta.CallerAccess;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.Signature;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Quota;
import io.starling.router.port.Services;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.lang.ref.WeakReference;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.procedure...}, which list and describe procedures. A caller sees
 * only those that it may call, so these need no grant.
 *
 * <p>Threads: belongs to one loop.
 */
final class ProcedureMeta {

  /** The inputs of the list. A change to any of them raises the version. */
  private record Seen(long procedures, long rights, Map<?, ?> written, Map<?, ?> topics) {

    @SuppressWarnings("ReferenceEquality") // Each change yields a new map, so identity is enough.
    boolean isSame(Seen other) {
      return procedures == other.procedures
          && rights == other.rights
          && written == other.written
          && topics == other.topics;
    }
  }

  private final Rules rules;
  private final Procedures procedures;
  private final Descriptions written;
  private final PolicyLookup policies;

  /** A procedure's entry in the list, for callers that may call it. */
  private record Entry(Uri uri, Map<String, Object> told) {}

  /** The cached entries of one version, because many callers may ask after a change. */
  private record Listed(long version, List<String> prefixes, List<Entry> entries) {}

  private Services services = Services.NONE;
  private Seen seen = new Seen(-1, 0, Map.of(), Map.of());
  private long version;

  /**
   * Weak, because the prefixes and the descriptions of departed callees are charged to no account.
   */
  private WeakReference<Listed> lastListed = new WeakReference<>(null);

  ProcedureMeta(Rules rules, Procedures procedures, Descriptions written, PolicyLookup policies) {
    this.rules = rules;
    this.procedures = procedures;
    this.written = written;
    this.policies = policies;
  }

  void addTo(MetaProcedures meta) {
    services = meta.services();
    meta.add(BuiltInProcedure.PROCEDURE_LIST, Signature.NONE, this::list);
    meta.add(BuiltInProcedure.PROCEDURE_DESCRIBE, Signature.of(Argument.TEXT), this::describe);
    meta.add(
        BuiltInProcedure.PROCEDURE_SET_DESCRIPTION,
        Signature.of(Argument.TEXT).optionally(Argument.DICT).onlyKeywords(),
        this::setDescription);
  }

  // ------------------------------------------------------------------------------- listing

  /**
   * Lists the described procedures, and all that start with {@code prefix}, a string or a list of
   * strings. If {@code since} is the current version, the list is omitted.
   */
  private void list(MetaCall call) {
    boolean isAgain = call.keyword("since") != null;
    long now = isAgain ? version() + rules.reauthorizations(call.caller()) : 0;
    if (isAgain && call.positiveKeyword("since", 0) == now) {
      call.result(Payload.of(List.of(), Map.of("version", now)));
    } else {
      find(
          call,
          page ->
              call.result(Payload.of(List.of(page), isAgain ? Map.of("version", now) : Map.of())));
    }
  }

  /** Returns a number that rises whenever the list may have changed. */
  private long version() {
    Uri realm = rules.settings().uri();
    Seen present =
        new Seen(
            procedures.version() + services.version() + policies.version(),
            rules.rightsVersion(),
            written.of(realm),
            written.topics(realm));
    if (!present.isSame(seen)) {
      seen = present;
      version++;
    }
    return version;
  }

  private void find(MetaCall call, Consumer<List<Map<String, Object>>> then) {
    String after = call.textKeyword("after");
    long limit = call.positiveKeyword("limit", Long.MAX_VALUE);
    List<Entry> all = entries(prefixes(call));
    CallerAccess.browse(
        rules,
        call,
        after == null
            ? all
            : all.stream().filter(it -> it.uri.text().compareTo(after) > 0).toList(),
        entry -> AccessRequest.of(Action.CALL, entry.uri),
        limit,
        page -> then.accept(page.stream().map(Entry::told).toList()));
  }

  /** Returns the entries sorted by URI, before the permission check. */
  private List<Entry> entries(List<String> prefixes) {
    long now = version();
    Listed listed = lastListed.get();
    if (listed == null || listed.version != now || !listed.prefixes.equals(prefixes)) {
      listed = new Listed(now, prefixes, List.copyOf(sorted(prefixes).values()));
      lastListed = new WeakReference<>(listed);
    }
    return listed.entries;
  }

  private SortedMap<String, Entry> sorted(List<String> prefixes) {
    SortedMap<String, Entry> found = new TreeMap<>();
    written
        .of(rules.settings().uri())
        .forEach(
            (uri, description) -> {
              if (procedures.match(uri) != null) {
                found.put(uri.text(), new Entry(uri, told(uri, MatchPolicy.EXACT, description)));
              }
            });
    procedures.forEach(
        registration -> {
          Map<String, Object> description = registration.description();
          Uri uri = registration.uri;
          if (description != null || prefixes.stream().anyMatch(uri.text()::startsWith)) {
            found.putIfAbsent(
                uri.text(), new Entry(uri, told(uri, registration.match, description)));
          }
        });
    found.putAll(served());
    return found;
  }

  /** Returns the described services that no client's registration overrides entirely. */
  private Map<String, Entry> served() {
    Uri realm = rules.settings().uri();
    Map<String, Entry> served = new LinkedHashMap<>();
    services.describe(
        realm,
        (uri, own) -> {
          Registration registration = procedures.match(uri);
          if (registration == null || registration.isLastResort || policies.isSplit(uri)) {
            Map<String, Object> description = written.of(realm).getOrDefault(uri, own);
            served.put(uri.text(), new Entry(uri, told(uri, MatchPolicy.EXACT, description)));
          }
        });
    return served;
  }

  private static List<String> prefixes(MetaCall call) {
    if (call.keyword("prefix") instanceof List<?> several) {
      if (several.size() > Descriptions.PREFIXES_MAX) {
        throw Refusal.invalidArgument(
            "prefix: expected at most " + Descriptions.PREFIXES_MAX + " prefixes");
      }
      return several.stream().map(String::valueOf).toList();
    }
    String one = call.textKeyword("prefix");
    return one == null ? List.of() : List.of(one);
  }

  private void describe(MetaCall call) {
    Uri uri = Uri.of(call.text(0));
    CallerAccess.filter(
        rules,
        call,
        List.of(uri),
        it -> AccessRequest.of(Action.CALL, it),
        allowed -> {
          if (allowed.isEmpty()) {
            throw unknown(uri);
          }
          describe(call, uri);
        });
  }

  private void describe(MetaCall call, Uri uri) {
    Entry service =
        services.find(rules.settings().uri(), uri) == null ? null : served().get(uri.text());
    if (service != null) {
      call.result(service.told);
      return;
    }
    Registration registration = procedures.match(uri);
    if (registration == null) {
      throw unknown(uri);
    }
    Map<String, Object> description = written.of(rules.settings().uri()).get(uri);
    call.result(
        told(
            uri,
            registration.match,
            description == null ? registration.description() : description));
  }

  private static Refusal unknown(Uri uri) {
    return new Refusal(
        WampUris.NO_SUCH_PROCEDURE, "there is no procedure " + uri + " that you may call");
  }

  private static Map<String, Object> told(
      Uri uri, MatchPolicy match, @Nullable Map<String, Object> description) {
    Map<String, Object> told = new LinkedHashMap<>();
    told.put("uri", uri.text());
    told.put("match", match.wireName());
    if (description != null) {
      told.put("description", description);
    }
    return told;
  }

  // ------------------------------------------------------------------------------- setting

  /** Sets the description of a procedure that the caller has registered, or removes it. */
  private void setDescription(MetaCall call) {
    Uri uri = Uri.of(call.text(0));
    LocalCallee callee = callee(call.caller(), uri);
    if (callee == null) {
      throw new Refusal(WampUris.NO_SUCH_REGISTRATION, "you have not registered " + uri);
    }
    Map<String, @Nullable Object> given = call.has(1) ? call.dict(1) : null;
    check(call.caller(), given);
    long size = HeapSize.of(given);
    if (!call.caller().keep(size)) {
      throw noRoom();
    }
    call.caller().letGo(callee.descriptionBytes);
    callee.descriptionBytes = size;
    procedures.describe(callee, asValues(given));
    call.result();
  }

  @SuppressWarnings("NullAway") // A dict can contain nulls, despite the return type.
  private static @Nullable Map<String, Object> asValues(
      @Nullable Map<String, @Nullable Object> given) {
    return given;
  }

  private @Nullable LocalCallee callee(Peer caller, Uri uri) {
    for (MatchPolicy match : MatchPolicy.values()) {
      Registration registration = procedures.find(match, uri);
      if (registration != null && registration.find(caller.id()) instanceof LocalCallee callee) {
        return callee;
      }
    }
    return null;
  }

  /**
   * Checks what a callee has sent as its description, which can be null.
   *
   * @throws Refusal if it is not a dict, or is too large
   */
  void check(Peer callee, @Nullable Object description) {
    if (description == null) {
      return;
    }
    if (!(description instanceof Map<?, ?>)) {
      throw Refusal.invalidArgument(Descriptions.OPTION + ": expected a dict");
    }
    long size = ValueSize.of(description);
    long max = callee.limit(Quota.DESCRIPTION_SIZE);
    if (max > 0 && size > max) {
      callee.loop().counters().add(Quota.DESCRIPTION_SIZE);
      throw new Refusal(
          WampUris.PAYLOAD_SIZE_EXCEEDED,
          "the description needs "
              + size
              + " bytes, but limits.description-size allows only "
              + max);
    }
  }

  private static Refusal noRoom() {
    return new Refusal(
        WampUris.LIMIT_EXCEEDED,
        "there is no memory for the description; raise limits.routing-size");
  }
}
