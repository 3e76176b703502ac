package io.starling.crossbar.convert;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriRule;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts a realm with its roles and its store. */
final class Realms {

  private static final String MASTER_REALM = "starling.master";
  private static final int HISTORY_LIMIT = 100;
  private static final int QUEUE_LIMIT = 1000;
  private static final int QUEUE_MAX = 1_000_000;

  private final ImportedNode node;
  private final int version;

  Realms(ImportedNode node, int version) {
    this.node = node;
    this.version = version;
  }

  /** Reads a key whose value must be an exact URI. */
  static String uri(Section section, String key) {
    String uri = section.text(key);
    if (!Uri.of(uri).isValid(UriRule.LOOSE)) {
      throw section.invalid(key, "is not a valid URI");
    }
    return uri;
  }

  /** Adds a realm to the node, or returns null if it cannot be converted. */
  @Nullable ImportedRealm read(Section section) {
    ImportedRealm realm = new ImportedRealm(uri(section, "name"));
    if (realm.name().equals(MASTER_REALM)) {
      section.omit("the realm " + MASTER_REALM, "Starling reserves this name. Rename the realm.");
      return null;
    }
    if (!node.addRealm(realm)) {
      section.omit(
          "a second realm named " + realm.name(),
          "Another worker already defines this realm, and Starling needs unique realm names. To"
              + " keep the two realms separate, rename one. To merge them, move this worker's"
              + " transports to the other worker.");
      return null;
    }
    section.skip("id");
    section.ignoreTuning("trace", "stats");
    section.sections("roles").forEach(role -> readRole(role, realm));
    readOptions(section.section("options"), realm);
    readStore(section.section("store"), realm);
    if (section.has("rlinks")) {
      section.omit(
          "rlinks",
          "links to other routers",
          "Run the nodes as a cluster (docs/cluster.md), or connect them with a bridge"
              + " (docs/edge.md).");
    }
    return realm;
  }

  private void readRole(Section role, ImportedRealm realm) {
    String name = role.text("name");
    role.skip("id");
    boolean isUsable =
        name.equals(ImportedRealm.ANONYMOUS)
            || (ImportedRealm.isUsableName(name)
                && !name.equals(ImportedRealm.TRUSTED)
                && !name.contains(","));
    if (!isUsable) {
      role.omit(
          "the role " + name + ", because its name is reserved or contains a slash or a comma",
          "Rename the role.");
      return;
    }
    if (role.has("authorizer") && role.has("permissions")) {
      throw role.invalid("authorizer", "cannot be combined with permissions");
    }
    if (!realm.addRole(name, rules(role))) {
      throw role.invalid("name", "is already used by another role");
    }
    if (role.has("authorizer")) {
      String procedure = uri(role, "authorizer");
      realm.addAuthorizer(name, procedure);
      realm.addDecidingProcedure(procedure, role);
    }
  }

  private List<Rule> rules(Section role) {
    boolean allowsAll = role.flag("allow-by-default", false);
    if (role.has("authorizer")) { // It takes effect only where the authorizer allows registering.
      return List.of(Rule.allowEverywhere(List.of(Rule.FORCE_REREGISTER)));
    }
    if (allowsAll && !role.has("permissions")) {
      return List.of(Rule.allowEverywhere(Rule.ACTIONS));
    }
    return Permissions.convert(
        role.sections("permissions").stream().map(it -> Permission.read(it, version)).toList());
  }

  private static void readOptions(Section options, ImportedRealm realm) {
    options.ignoreTuning("event_dispatching_chunk_size", "uri_check", "bridge_meta_api");
    if (!options.flag("enable_meta_api", true)) {
      realm.disableMetaApi();
    }
  }

  private static void readStore(Section store, ImportedRealm realm) {
    boolean isDurable = !store.text("type", "memory").equals("memory");
    store.ignoreTuning("path", "maxsize", "buffer-flush", "max-buffer", "readonly", "sync");
    int usualLimit = store.number("limit", isDurable ? 0 : HISTORY_LIMIT);
    Set<Object> seen = new HashSet<>();
    for (Section history : store.sections("event-history")) {
      int limit = Math.min(history.number("limit", usualLimit), 100_000_000);
      Mapping converted = pattern(history, new Mapping());
      if (limit == 0 && !isDurable) {
        history.note("this event history was left out, because its limit is 0");
      } else if (seen.add(converted.toYaml())) {
        realm.addHistory(converted.with("events", limit).with("durable", isDurable ? true : null));
      }
      if (isDurable) {
        history.note(
            "Crossbar.io's stored events are not imported. The new durable history starts empty,"
                + " and keeps events for 7 days");
      }
    }
    readQueues(store, realm);
  }

  private static void readQueues(Section store, ImportedRealm realm) {
    Set<Object> seen = new HashSet<>();
    for (Section queue : store.sections("call-queue")) {
      int limit = queue.number("limit", QUEUE_LIMIT);
      if (!seen.add(pattern(queue, new Mapping()).toYaml())) {
        throw queue.invalid("uri", "is already used by another call queue");
      }
      realm.addPolicy(
          pattern(queue, Mapping.of("name", "call-queue-" + seen.size()))
              .with("wait", "1h")
              .with("max_waiting", limit == 0 ? null : Math.min(limit, QUEUE_MAX)));
      queue.note(
          "this call queue became a call policy. Unlike in Crossbar.io, a call waits for up to an"
              + " hour even if no callee is registered (docs/call-policies.md)");
    }
  }

  private static Mapping pattern(Section entry, Mapping converted) {
    MatchPolicy match = Permission.match(entry, MatchPolicy.EXACT);
    String uri = entry.text("uri");
    if (!Uri.of(uri).isValid(match.rule(false))) {
      throw entry.invalid("uri", "is not a valid URI for match: " + match.wireName());
    }
    return converted.with("uri", uri).with("match", match.wireName());
  }
}
