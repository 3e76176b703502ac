package io.starling.events.consumer.definition;

import io.starling.router.memory.KeptEvent;
import io.starling.router.port.Access;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.EventReceivers;
import io.starling.router.port.Fate;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Principal.Rights;
import io.starling.router.port.RealmRights;
import io.starling.security.authentication.Roles;
import io.starling.security.authorization.BindingDenials;
import io.starling.security.authorization.ByName;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Permission;
import io.starling.security.model.User;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies a creator's current permissions and role to their consumer, as if it were one of their
 * sessions.
 *
 * <p>Threads: safe for all.
 */
public final class CreatorRights {

  /**
   * The cached result for one version of the permissions.
   *
   * @param refusal why the consumer must wait; null if it may run
   * @param createdMillis when the user was created
   */
  private record Decision(
      long version,
      @Nullable String refusal,
      String authid,
      String authrole,
      Set<String> bindingGroups,
      long createdMillis) {

    boolean isAmong(Receivers lists) {
      return lists.include(0, authid, authrole, bindingGroups);
    }
  }

  private final RealmRights grants;
  private final SecurityDirectory directory;
  private final Definitions definitions;
  private final Definition definition;
  private final String creator;
  private final Rights rights;
  private volatile @Nullable Decision last;

  public CreatorRights(
      RealmRights grants,
      SecurityDirectory directory,
      Definitions definitions,
      Definition definition) {
    this.grants = grants;
    this.directory = directory;
    this.definitions = definitions;
    this.definition = definition;
    this.creator = definition.creator().name();
    Set<String> limit = definition.roleLimit(directory.realm(definition.realm()));
    this.rights = new Rights(creator, limit.isEmpty() ? Set.of(Definition.ALL_ROLES) : limit);
  }

  /** Returns why the consumer must wait; null if it may run. */
  public @Nullable String refusal() {
    return decision().refusal;
  }

  /** Returns whether the creator is an administrator of the realm now. */
  public boolean isAdministrator() {
    return switch (definition.creator().kind()) {
      case ADMINISTRATOR -> true;
      case REMOVED -> false;
      case USER -> grants.isAdministrator(rights);
    };
  }

  /** Returns why the creator may not read the dead-letter topic; null if they may. */
  public @Nullable String deadLetterRefusal() {
    Uri topic = definition.document().deadLetter();
    String refusal = refusal();
    if (refusal != null
        || topic == null
        || definition.creator().kind() != Definition.Creator.Kind.USER) {
      return refusal;
    }
    String lack = missing(Action.SUBSCRIBE, topic, MatchPolicy.EXACT);
    return lack == null ? null : "its creator " + creator + " " + lack;
  }

  /**
   * Returns whether an event's receiver lists exclude the creator. While the consumer must wait,
   * nothing is excluded: skipping an event is final, and the creator's role may come back.
   */
  public boolean isExcludedFrom(KeptEvent event) {
    if (event.isUnrestricted()) {
      return false;
    }
    Decision now = decision();
    return now.refusal == null
        && (!now.isAmong(event.receivers()) || event.predates(now.createdMillis));
  }

  /** Returns whether receiver lists include the creator. */
  public boolean isAmong(Receivers lists) {
    return decision().isAmong(lists);
  }

  /**
   * Describes what the consumer does with an event; null while it must wait, and so cannot know. It
   * names no user of another realm.
   */
  public @Nullable Passage passage(KeptEvent event) {
    if (refusal() != null) {
      return null;
    }
    Party consumer =
        Party.ofQueue(definition.subject().label(), definition.runsAsUser() ? creator : "");
    return event.passage(
        definition.realm(), consumer, isExcludedFrom(event) ? Fate.NOT_LISTED : Fate.QUEUED);
  }

  /**
   * Returns the receiver lists for a copy of an event that is published now. They omit the users
   * who have taken a receiver's name since the event was published.
   */
  public Receivers receiversOf(KeptEvent event) {
    return EventReceivers.ofDeadLetter(
        event.receivers(),
        name -> !event.predates(directory.createdMillis(definition.realm(), name)));
  }

  /**
   * Returns whether the creator may keep others from calling the consumer's procedure: they may
   * register it, and no other creator has protected it.
   */
  public boolean mayProtect() {
    return definitions.rivalOf(definition) == null
        && missing(Action.REGISTER, definition.document().procedure(), MatchPolicy.EXACT) == null;
  }

  /** Returns whether the creator has a grant to register exactly the consumer's procedure. */
  public boolean hasExactRegisterGrant() {
    Realm realm = directory.realm(definition.realm());
    return realm != null
        && ByName.isGranted(realm, rights, Permission.REGISTER, definition.document().procedure());
  }

  /** Returns whether the consumer must wait if another creator protects its procedure. */
  public boolean yieldsToProtection() {
    Realm realm = directory.realm(definition.realm());
    return realm != null
        && definition.creator().kind() == Definition.Creator.Kind.USER
        && !definition.isAssigned()
        && !grants.allowEverything()
        && !ByName.isCallGranted(realm, rights, definition.document().procedure());
  }

  private Decision decision() {
    long version = grants.version() + definitions.protectionVersion(); // Both only rise.
    Decision known = last;
    if (known == null || known.version != version) {
      known =
          switch (definition.creator().kind()) {
            case ADMINISTRATOR -> new Decision(version, null, "", "", Set.of(), 0);
            case REMOVED ->
                refused(
                    version,
                    "was removed; run 'starling consumer create' again as another user, who then"
                        + " owns the consumer");
            case USER -> decideForUser(version);
          };
      last = known;
    }
    return known;
  }

  private Decision decideForUser(long version) {
    Realm realm = directory.realm(definition.realm());
    User user = realm == null ? null : realm.user(creator);
    if (realm == null || user == null) {
      return refused(version, "is not a user of the realm");
    }
    String authrole = Roles.authrole(realm, user, Roles.limitOf(rights));
    if (authrole == null) {
      return refused(version, "does not have the role " + definition.role());
    }
    String lack = missingGrant();
    return lack == null
        ? new Decision(
            version,
            null,
            creator,
            authrole,
            BindingDenials.groups(realm, rights),
            directory.createdMillis(realm.uri(), creator))
        : refused(version, lack);
  }

  private Decision refused(long version, String reason) {
    return new Decision(version, "its creator " + creator + " " + reason, "", "", Set.of(), 0);
  }

  private @Nullable String missingGrant() {
    ConsumerDocument document = definition.document();
    String lack = missing(Action.SUBSCRIBE, document.topic(), document.match());
    if (lack == null) {
      lack = missing(Action.CALL, document.procedure(), MatchPolicy.EXACT);
    }
    if (lack == null && document.deadLetter() != null) {
      lack = missing(Action.PUBLISH, document.deadLetter(), MatchPolicy.EXACT);
    }
    return lack == null ? missingExactGrant(document.procedure()) : lack;
  }

  private @Nullable String missing(Action action, Uri uri, MatchPolicy match) {
    return Access.decide(grants, rights, action, uri, match) == Access.ALLOW
        ? null
        : "has no grant of wamp." + action.name().toLowerCase(Locale.ROOT) + " on " + uri;
  }

  private @Nullable String missingExactGrant(Uri procedure) {
    String rival = definitions.rivalOf(definition);
    if (rival == null || !yieldsToProtection()) {
      return null;
    }
    return "needs a grant of wamp.call on exactly "
        + procedure
        + ", because consumer "
        + rival
        + " protects that procedure";
  }
}
