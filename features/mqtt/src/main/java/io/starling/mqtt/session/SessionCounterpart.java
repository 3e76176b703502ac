package io.starling.mqtt.session;

import io.starling.mqtt.persistent.Host;
import io.starling.mqtt.persistent.StoreExecutor;
import io.starling.mqtt.persistent.state.DelayedWill;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.Principal;
import io.starling.router.port.SessionPeers;
import io.starling.wamp.message.Ids;
import io.starling.wamp.uri.Uri;
import java.util.Map;

/**
 * Publishes delayed wills through the router, and tells it which wills are void.
 *
 * <p>Threads: safe for all.
 */
public final class SessionCounterpart implements SessionPeers {

  private final StoreExecutor sessions;

  /** Creates the counterpart of a store. */
  public SessionCounterpart(StoreExecutor sessions) {
    this.sessions = sessions;
  }

  /** Publishes a delayed will with the permissions of its client. */
  public static void publishWill(
      Host host, Services router, Owner owner, DelayedWill will, Runnable then) {
    if (host.isUserDeleted(owner)) { // It would use the permissions of the name's next holder.
      then.run();
      return;
    }
    String user = owner.user();
    Principal.Rights rights =
        will.isVouched()
            ? Principal.Rights.vouched(will.subject(), will.roles())
            : new Principal.Rights(will.subject(), will.roles());
    Principal client =
        new Principal(
            user == null ? will.subject() : user,
            owner.role(),
            "",
            "",
            Map.of(),
            user == null ? Principal.Rights.ANONYMOUS : rights);
    router.publishTestament(
        ClusterNames.of(Uri.of(owner.realm()), owner.incarnation()),
        client.withClientId(owner.clientId()),
        Publications.of(Ids.MAX, will.message(), false, false),
        then);
  }

  /** Returns the owner of an MQTT client's session. */
  static Owner ownerOf(Uri realm, int incarnation, Principal client, String clientId) {
    boolean isAnonymous = client.rights().shared().equals(Principal.Rights.ANONYMOUS);
    return new Owner(
        realm.text(),
        incarnation,
        isAnonymous ? null : client.authid(),
        clientId,
        client.createdMillis(),
        client.authrole());
  }

  @Override
  public boolean isReplaced(Uri realm, long session, Principal client) {
    String clientId = client.rights().clientId();
    int incarnation = sessions.host().incarnation(realm.text());
    return clientId != null
        && sessions
            .store()
            .claims()
            .isReplaced(ownerOf(realm, incarnation, client, clientId).id(), session);
  }
}
