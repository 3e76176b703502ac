package io.starling.security.authorization;

import io.starling.router.port.Authorizer;
import io.starling.router.port.Principal;
import io.starling.router.port.RealmRights;
import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes by the groups and grants of a directory. A realm without security allows everything,
 * and a missing realm allows nothing.
 *
 * <pre>{@code
 * Router router = new Router(limits, new Ports(directory, ..., new DirectoryAuthorizer(directory), ...), ...);
 * directory.onChange(new Enforcement(directory, router));
 * }</pre>
 *
 * <p>{@link Principal.Rights} determines a session's roles. {@code ANONYMOUS} has the role
 * anonymous. Other rights name a user, who must exist and be enabled, with either {@code all} of
 * its groups or the named groups that it still belongs to. The current groups apply, not those at
 * login.
 *
 * <p>Threads: safe for all. A change applies to every decision that starts after the directory has
 * notified its listeners.
 */
public final class DirectoryAuthorizer implements Authorizer, ProtectedProcedures {

  private final SecurityDirectory directory;
  private final ProtectedProcedures ofFeatures;
  private final DecidingProcedures deciding = new DecidingProcedures();
  private final ConcurrentMap<Uri, DirectoryRights> rights = new ConcurrentHashMap<>();
  private volatile Consumer<Uri> onDecidingChange = _ -> {};

  /** Creates an authorizer that follows a directory's changes. */
  public DirectoryAuthorizer(SecurityDirectory directory) {
    this(directory, ProtectedProcedures.NONE);
  }

  /** Creates an authorizer that also protects the procedures of features. */
  public DirectoryAuthorizer(SecurityDirectory directory, ProtectedProcedures ofFeatures) {
    this.directory = directory;
    this.ofFeatures = ofFeatures;
    directory.onChange(this::changed);
    directory.realms().forEach(realm -> findDeciding(realm.uri()));
  }

  /**
   * Reports each realm in which a procedure starts or stops deciding access. The cause can be a
   * change of another realm, so {@link Enforcement} does not check that realm's registrations.
   */
  public void onDecidingChange(Consumer<Uri> listener) {
    onDecidingChange = listener;
  }

  @Override
  public boolean decidesAccess(Uri realm, Uri procedure) {
    Realm found = deciding.contain(realm, procedure) ? directory.realm(realm) : null;
    return found != null && found.isSecurityEnabled();
  }

  @Override
  public @Nullable String protector(Uri realm, Uri procedure) {
    return deciding.contain(realm, procedure)
        ? "its use as an authenticator or authorizer"
        : ofFeatures.protector(realm, procedure);
  }

  /** A change of an authenticator or authorizer raises only the version of the affected realm. */
  @Override
  public long version() {
    return ofFeatures.version();
  }

  @Override
  public RealmRights in(Uri realm) {
    return rights.computeIfAbsent(
        realm, uri -> new DirectoryRights(uri, () -> directory.realm(uri), this));
  }

  private void changed(Change change) {
    switch (change) {
      case Change.RealmRemoved(Uri realm) -> {
        findDeciding(realm);
        outdate(realm);
        rights.remove(realm);
        // A loop can still ask about a deleted realm, until the router has closed it.
        rights.keySet().removeIf(other -> directory.realm(other) == null);
      }
      case Change.RealmAdded(Uri realm) -> {
        findDecidingWithHeirs(realm);
        outdate(realm);
      }
      case Change.DefinitionChanged(Uri realm) -> {
        findDecidingWithHeirs(realm);
        withHeirs(realm, this::outdate);
      }
      case Change.RulesChanged(Uri realm) -> withHeirs(realm, this::outdate);
      case Change.UserChanged user -> {
        if (changesRights(user.before(), user.after())) {
          outdate(user.realm());
          directory.relyingOn(user.realm(), user.username()).forEach(realm -> outdate(realm.uri()));
        }
      }
      case Change.SourcesChanged(Uri realm) -> findDecidingWithHeirs(realm);
    }
  }

  /** Returns whether a change of a user can affect the permissions of its sessions. */
  static boolean changesRights(@Nullable User before, @Nullable User after) {
    return before == null
        || after == null
        || before.enabled() != after.enabled()
        || !before.groups().equals(after.groups());
  }

  private void withHeirs(Uri realm, Consumer<Uri> action) {
    action.accept(realm);
    directory.inheriting(realm).forEach(heir -> action.accept(heir.uri()));
  }

  /** The search for heirs reads all realms, so it runs only if there is something to inherit. */
  private void findDecidingWithHeirs(Uri realm) {
    boolean hadAny = deciding.hasAnyOf(realm);
    findDeciding(realm);
    if (hadAny || deciding.hasAnyOf(realm)) {
      directory.inheriting(realm).forEach(heir -> findDeciding(heir.uri()));
    }
  }

  private void findDeciding(Uri realm) {
    deciding.update(
        realm,
        directory.realm(realm),
        affected -> {
          outdate(affected);
          onDecidingChange.accept(affected);
        });
  }

  private void outdate(Uri realm) {
    DirectoryRights known = rights.get(realm);
    if (known != null) {
      known.outdate();
    }
  }
}
