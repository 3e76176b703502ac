package io.starling.router.session;

import io.starling.router.broker.InterestSnapshot;
import io.starling.router.dealer.OfferingSnapshot;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route;
import io.starling.router.port.Route.Interest;
import io.starling.router.port.Route.Offering;
import io.starling.router.port.RouteTable;
import io.starling.wamp.uri.Uri;
import java.util.function.Consumer;

/** Both routing tables of a realm at one moment. */
final class RealmRouteTable implements RouteTable {

  private final Realm realm;
  private final InterestSnapshot interests;
  private final OfferingSnapshot offerings;

  /** Must be called in the realm's write section. */
  RealmRouteTable(Realm realm) {
    this.realm = realm;
    this.interests = realm.topics().routes();
    this.offerings = realm.procedures().routes();
  }

  @Override
  public Uri realm() {
    return realm.clusterName();
  }

  @Override
  public void forEachOwn(Consumer<Route> visitor) {
    interests.forEachOwn(visitor);
    offerings.forEachOwn(visitor);
  }

  @Override
  public void forEachOf(RemoteNode owner, Consumer<Route> visitor) {
    interests.forEachOf(owner, visitor);
    offerings.forEachOf(owner, visitor);
  }

  @Override
  public void announceAgain(Route route) {
    switch (route) {
      case Interest interest -> realm.topics().announceAgain(interest);
      case Offering offering -> realm.procedures().announceAgain(offering);
    }
  }
}
