package io.starling.cluster.wire;

import io.starling.cluster.wire.ControlMessage.ListedRoutes;
import io.starling.cluster.wire.ControlMessage.RouteDigest;
import io.starling.cluster.wire.ControlMessage.RouteDigestWanted;
import io.starling.router.port.Route;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;

/** The fields of the messages with which a node checks the routes that it has from another. */
final class RouteCheckFields {

  private RouteCheckFields() {}

  static void write(RouteDigestWanted request, FieldWriter out) {
    request.skipped().forEach(realm -> out.uri(1, realm));
    if (request.withRoutes()) {
      out.integer(2, 1);
    }
  }

  static RouteDigestWanted digestWanted(FieldReader in) {
    List<Uri> skipped = new ArrayList<>();
    boolean withRoutes = false;
    while (in.next()) {
      switch (in.number()) {
        case 1 -> skipped.add(in.uri());
        case 2 -> withRoutes = in.integer(1) == 1;
        default -> {}
      }
    }
    return new RouteDigestWanted(skipped, withRoutes);
  }

  static void write(ListedRoutes listed, FieldWriter out) {
    out.uri(1, listed.realm());
    listed.routes().forEach(route -> out.fields(2, fields -> RouteFields.write(route, fields)));
  }

  static ListedRoutes listedRoutes(FieldReader in) {
    Uri realm = null;
    List<Route> routes = new ArrayList<>();
    RouteFields reader = new RouteFields();
    while (in.next()) {
      switch (in.number()) {
        case 1 -> realm = in.uri();
        case 2 -> reader.read(in.fields(), routes);
        default -> {}
      }
    }
    if (realm == null) {
      throw FieldReader.missing("the realm of the routes");
    }
    return new ListedRoutes(realm, routes);
  }

  static void write(RouteDigest digest, FieldWriter out) {
    out.integer(1, digest.count());
    out.integer(2, digest.hash());
    digest.skipped().forEach(realm -> out.uri(3, realm));
  }

  static RouteDigest digest(FieldReader in) {
    long count = 0;
    long hash = 0;
    List<Uri> skipped = new ArrayList<>();
    while (in.next()) {
      switch (in.number()) {
        case 1 -> count = in.integer();
        case 2 -> hash = in.integer();
        case 3 -> skipped.add(in.uri());
        default -> {}
      }
    }
    return new RouteDigest(count, hash, skipped);
  }
}
