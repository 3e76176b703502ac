package io.starling.router.port;

import io.starling.router.policy.CallPolicies;

/**
 * The interfaces that a router needs from other modules.
 *
 * @param services procedures that modules outside the core implement
 * @param nodes the other nodes of the cluster
 * @param outlet exports publications to other systems
 * @param descriptions administrators' descriptions of procedures and topics
 * @param values the memory for the parsed arguments of service calls
 */
public record Ports(
    RealmDirectory realms,
    Authenticator authenticator,
    Authorizer authorizer,
    Services services,
    RemoteRoutes nodes,
    Outlet outlet,
    Descriptions descriptions,
    ValueMemory values,
    Tracer tracer,
    CallPolicies policies) {

  /** The ports of a node without call policies. */
  public Ports(
      RealmDirectory realms,
      Authenticator authenticator,
      Authorizer authorizer,
      Services services,
      RemoteRoutes nodes,
      Outlet outlet,
      Descriptions descriptions,
      ValueMemory values,
      Tracer tracer) {
    this(
        realms,
        authenticator,
        authorizer,
        services,
        nodes,
        outlet,
        descriptions,
        values,
        tracer,
        new CallPolicies());
  }

  /** The ports of a node that records no traces. */
  public Ports(
      RealmDirectory realms,
      Authenticator authenticator,
      Authorizer authorizer,
      Services services,
      RemoteRoutes nodes,
      Outlet outlet,
      Descriptions descriptions,
      ValueMemory values) {
    this(
        realms,
        authenticator,
        authorizer,
        services,
        nodes,
        outlet,
        descriptions,
        values,
        Tracer.NONE);
  }

  /** The ports of a node with the default memory limits for values. */
  public Ports(
      RealmDirectory realms,
      Authenticator authenticator,
      Authorizer authorizer,
      Services services,
      RemoteRoutes nodes,
      Outlet outlet,
      Descriptions descriptions) {
    this(
        realms,
        authenticator,
        authorizer,
        services,
        nodes,
        outlet,
        descriptions,
        new ValueMemory(ValueLimits.DEFAULT));
  }

  /** The ports of a node without stored descriptions. */
  public Ports(
      RealmDirectory realms,
      Authenticator authenticator,
      Authorizer authorizer,
      Services services,
      RemoteRoutes nodes,
      Outlet outlet) {
    this(realms, authenticator, authorizer, services, nodes, outlet, Descriptions.NONE);
  }

  /** The ports of a node without bridges. */
  public Ports(
      RealmDirectory realms,
      Authenticator authenticator,
      Authorizer authorizer,
      Services services,
      RemoteRoutes nodes) {
    this(realms, authenticator, authorizer, services, nodes, Outlet.NONE);
  }

  /** The ports of a node without a cluster. */
  public Ports(
      RealmDirectory realms,
      Authenticator authenticator,
      Authorizer authorizer,
      Services services) {
    this(realms, authenticator, authorizer, services, RemoteRoutes.NONE);
  }

  /** Returns ports that admit anonymous clients and allow everything. */
  public static Ports open(RealmDirectory realms) {
    return new Ports(realms, new AnonymousAuthenticator(), Authorizer.ALLOW_ALL, Services.NONE);
  }
}
