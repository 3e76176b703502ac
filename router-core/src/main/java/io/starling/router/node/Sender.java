package io.starling.router.node;

import io.starling.router.meta.Refusal;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;

/** The node that has sent a request, and the realm that it named. */
record Sender(RemoteNode node, Uri realm) {

  Refusal noSuchRealm() {
    return new Refusal(WampUris.NO_SUCH_REALM, "no such realm: " + ClusterNames.realm(realm));
  }
}
