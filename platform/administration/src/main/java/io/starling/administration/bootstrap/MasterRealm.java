package io.starling.administration.bootstrap;

import io.starling.router.port.RealmSettings;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The built-in master realm, used if the configuration does not define one. */
final class MasterRealm {
  static final String ADMINISTRATORS = "administrators";
  static final String OBSERVERS = "observers";

  private static final List<AuthMethod> METHODS =
      List.of(
          AuthMethod.CRYPTOSIGN,
          AuthMethod.WAMP_SCRAM,
          AuthMethod.WAMPCRA,
          AuthMethod.PASSWORD,
          AuthMethod.TICKET);

  /** The namespaces of administration, and the meta API. */
  private static final List<String> NAMESPACES =
      List.of("starling.", "bondy.", "com.bondy.", "com.leapsight.bondy.", "wamp.");

  /**
   * The procedures that observers may call, which change nothing and reveal no secrets. {@code
   * starling.api.list} is excluded, because APIs contain the node's credentials for services.
   */
  private static final List<Resource> READING =
      Stream.of(
              resources(
                  MatchPolicy.WILDCARD,
                  "starling...list",
                  "starling..count",
                  "starling..grants",
                  "starling..status"),
              resources(MatchPolicy.PREFIX, "starling.why."),
              resources(
                  MatchPolicy.EXACT,
                  "starling.top",
                  "starling.trace",
                  "starling.alarm.history",
                  "starling.alarm.list",
                  "starling.backup.list",
                  "starling.bridge.list",
                  "starling.cluster.members",
                  "starling.cluster.overview",
                  "starling.consumer.list",
                  "starling.contract.export",
                  "starling.doctor",
                  "starling.grant.list",
                  "starling.group.get",
                  "starling.group.list",
                  "starling.history.list",
                  "starling.key.list",
                  "starling.listener.list",
                  "starling.node.last_hour",
                  "starling.rbac.authorize",
                  "starling.rbac.explain",
                  "starling.realm.get",
                  "starling.realm.list",
                  "starling.realm.task.get",
                  "starling.realm.task.status",
                  "starling.registration.get",
                  "starling.registration.list",
                  "starling.session.get",
                  "starling.session.inspect",
                  "starling.session.list",
                  "starling.session.self",
                  "starling.source.list",
                  "starling.source.match",
                  "starling.subscription.get",
                  "starling.subscription.list",
                  "starling.ticket.list",
                  "starling.user.get",
                  "starling.user.list"))
          .flatMap(each -> each)
          .toList();

  private MasterRealm() {}

  /**
   * Returns the realm's definition, groups, sources and grants.
   *
   * @param hasObservers false if operators already use a group of that name for something else
   * @param observable procedures of features that observers may call too
   */
  static RealmContent content(Uri uri, boolean hasObservers, List<String> observable) {
    Stream<Resource> ofFeatures = resources(MatchPolicy.EXACT, observable.toArray(String[]::new));
    List<Resource> reading =
        hasObservers ? Stream.concat(READING.stream(), ofFeatures).distinct().toList() : List.of();
    return new RealmContent(
        new RealmDefinition(
            uri,
            "Administrators of all realms",
            false,
            null,
            false,
            null,
            true,
            METHODS,
            true,
            RealmSettings.lenient(uri)),
        List.of(),
        (hasObservers ? Stream.of(ADMINISTRATORS, OBSERVERS) : Stream.of(ADMINISTRATORS))
            .map(name -> new Group(name, Set.of(), Map.of()))
            .toList(),
        METHODS.stream().map(method -> Source.everywhere(Role.ALL, method)).toList(),
        Stream.concat(
                NAMESPACES.stream()
                    .map(
                        namespace ->
                            grant(
                                ADMINISTRATORS,
                                new Resource(Uri.of(namespace), MatchPolicy.PREFIX),
                                Set.of("wamp.call", "wamp.subscribe"))),
                reading.stream().map(resource -> grant(OBSERVERS, resource, Set.of("wamp.call"))))
            .toList());
  }

  private static Stream<Resource> resources(MatchPolicy match, String... uris) {
    return Stream.of(uris).map(uri -> new Resource(Uri.of(uri), match));
  }

  private static Grant grant(String group, Resource resource, Set<String> permissions) {
    return new Grant(new Role.OfGroup(group), resource, Grant.Effect.ALLOW, permissions);
  }
}
