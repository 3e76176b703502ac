package io.starling.tasks;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The procedures whose tasks an operator has held. A hold is an entry of the replicated store and
 * no part of a policy, so a deployment that loads its policies again leaves the hold in place.
 *
 * <p>Threads: safe for all.
 */
final class TaskHolds {

  private static final String KIND = "task_hold";

  /** The id of a hold on a whole realm. No URI contains this character. */
  private static final String ALL = "#";

  private static final int HOLDS_MAX = 50;

  private final SecretStore store;
  private final BiPredicate<Uri, Uri> isDurable;
  private final Map<Uri, Set<String>> byRealm = new ConcurrentHashMap<>();

  /** {@code isDurable} takes a realm and a procedure. */
  TaskHolds(SecretStore store, BiPredicate<Uri, Uri> isDurable) {
    this.store = store;
    this.isDurable = isDurable;
    store.follow(KIND, changes -> changes.forEach(this::apply));
  }

  private void apply(SecretStore.Kept change) {
    byRealm.compute(
        change.latest().realm(),
        (_, before) -> {
          Set<String> ids = before == null ? new TreeSet<>() : new TreeSet<>(before);
          if (change.after() == null) {
            ids.remove(change.latest().id());
          } else {
            ids.add(change.latest().id());
          }
          return ids.isEmpty() ? null : ids;
        });
  }

  private Set<String> of(Uri realm) {
    return byRealm.getOrDefault(realm, Set.of());
  }

  boolean isHeld(Uri realm, Uri procedure) {
    Set<String> ids = of(realm);
    return ids.contains(ALL) || ids.contains(procedure.text());
  }

  boolean holdsAll(Uri realm) {
    return of(realm).contains(ALL);
  }

  /** Adds a warning to a call for each hold in its realm. */
  void warnOfHolds(AdminCall call) {
    for (String id : of(call.realm().uri())) {
      call.warn(id.equals(ALL) ? "all tasks are held" : "the tasks of " + id + " are held");
    }
  }

  List<AdminProcedure> procedures() {
    return List.of(
        ofRealm("realm.task.hold", this::hold)
            .returnsNothing()
            .keywords(text("procedure"))
            .tells("realm.task.held")
            .at("POST /realms/{realm}/services/hold_tasks"),
        ofRealm("realm.task.release", this::release)
            .returnsNothing()
            .keywords(text("procedure"))
            .tells("realm.task.released")
            .at("POST /realms/{realm}/services/release_tasks"));
  }

  private static String idOf(AdminCall call) {
    if (call.textKeyword("procedure") == null) {
      return ALL;
    }
    String procedure = ClientFormat.text(call.call(), "procedure");
    if (procedure.isEmpty() || procedure.contains(ALL)) {
      throw AdminException.invalid("procedure: expected a URI");
    }
    call.about(procedure);
    return procedure;
  }

  private @Nullable Object hold(AdminCall call) {
    Uri realm = call.realm().uri();
    String id = idOf(call);
    if (!id.equals(ALL) && !of(realm).contains(id)) {
      if (!isDurable.test(realm, Uri.of(id))) {
        throw AdminException.invalid("no active call policy makes " + id + " durable");
      }
      if (of(realm).size() >= HOLDS_MAX) {
        throw new AdminException(
            "limit_exceeded",
            "a realm can have " + HOLDS_MAX + " holds; hold all its tasks instead");
      }
    }
    store.change(
        writing -> {
          writing.put(new Entry(realm, KIND, id, "{}", null));
          return true;
        });
    return null;
  }

  private @Nullable Object release(AdminCall call) {
    Uri realm = call.realm().uri();
    String id = idOf(call);
    Set<String> held = of(realm);
    if (!id.equals(ALL) && held.contains(ALL)) {
      throw AdminException.invalid("all tasks of the realm are held; release them together");
    }
    List<String> released = held.stream().filter(it -> id.equals(ALL) || id.equals(it)).toList();
    if (released.isEmpty()) {
      call.warn("these tasks were not held");
    }
    store.change(
        writing -> {
          released.forEach(it -> writing.remove(realm, KIND, it));
          return true;
        });
    return null;
  }
}
