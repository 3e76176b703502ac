package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.administration.HttpPath;
import io.starling.client.AbortException;
import io.starling.client.Event;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.admin.AdminApi;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.NodeInternals;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients of one realm learn nothing about another realm from HTTP paths, events or logins. {@link
 * ProcedureIsolationTest} covers procedures.
 */
@FullTier
class RealmIsolationTest extends TwoTenants {

  /** The bodies of requests; the first is none. */
  private static final List<Function<Names, @Nullable Object>> BODIES =
      List.of(
          n -> null,
          n -> Map.of("uri", n.realm(), "username", n.user(), "name", n.group()),
          n -> Map.of("username", n.user(), "new_password", "password of other", "alias", n.user()),
          n -> Map.of("name", n.group(), "groups", List.of(n.group())),
          n -> Map.of("procedure", "starling.user.list", "args", List.of(n.realm())),
          n -> Map.of("filename", n.realm(), "realms", List.of(n.realm())),
          n -> grant(List.of(n.group()), List.of("wamp.call"), n.uri()),
          n ->
              Map.of("usernames", List.of(n.user()), "authmethod", "trust", "cidr", "127.0.0.0/8"));

  @ParameterizedTest
  @ValueSource(strings = {"ann", "admin"})
  void nothingIsLearntByAnyPathOfHttp(String user) {
    String before = kept();
    HttpAdmin http = HttpAdmin.basic(node.listeners(), OURS, user, "password of own");
    int answered = 0;
    Map<HttpPath, List<Function<Names, @Nullable Object>>> paths = new LinkedHashMap<>();
    paths.put(AdminApi.CALL, BODIES);
    for (AdminProcedure procedure : NodeInternals.procedures(node).all()) {
      procedure.paths().forEach(path -> paths.put(path, bodies(procedure, path)));
    }
    for (HttpPath path : paths.keySet()) {
      for (boolean isTheirs : List.of(true, false)) {
        for (Function<Names, @Nullable Object> body : paths.get(path)) {
          String notFound = ask(http, path, isTheirs, body, OF_NOBODY);
          String found = ask(http, path, isTheirs, body, ofTheirs);
          if (!found.equals(notFound)) { // What is made at random is another each time.
            String again = ask(http, path, isTheirs, body, OF_NOBODY);
            assertThat(kind(found)).as("%s", path).isEqualTo(kind(again));
            assertThat(again).as("%s is answered with %s", path, found).isNotEqualTo(notFound);
          }
          answered += found.startsWith("2") ? 1 : 0;
        }
      }
    }
    assertThat(answered).isGreaterThan(user.equals("admin") ? 30 : -1);
    assertThat(kept()).isEqualTo(before);
    assertThat(theirs.call("com.shop.buy").join().value()).isEqualTo(SECRET + "answer");
  }

  /** Returns only bodies that the path reads, because others are refused before the call. */
  private static List<Function<Names, @Nullable Object>> bodies(
      AdminProcedure procedure, HttpPath path) {
    List<Argument> wanted = path.argumentsOutside(procedure);
    if (wanted.isEmpty() || !path.hasBody()) {
      return BODIES.subList(0, 1);
    }
    return switch (wanted.getFirst().kind()) {
      case OBJECT, DOCUMENT -> BODIES;
      default ->
          List.of(
              n ->
                  wanted.stream()
                      .filter(it -> !it.isOptional())
                      .collect(
                          Collectors.toMap(
                              Argument::name,
                              it ->
                                  it.name().equals("new_password")
                                      ? "password of other"
                                      : n.user())));
    };
  }

  private static String query(HttpPath path, Names names) {
    Map<String, String> values =
        Map.of(
            "cidr",
            "10.66.0.0/16",
            "ip",
            "10.66.1.2",
            "permission",
            "wamp.call",
            "uri",
            names.uri());
    return path.query().stream()
        .filter(values::containsKey)
        .map(name -> name + "=" + values.get(name))
        .collect(Collectors.joining("&", "?", ""));
  }

  private String ask(
      HttpAdmin http,
      HttpPath path,
      boolean isTheirs,
      Function<Names, @Nullable Object> body,
      Names names) {
    long id =
        path.template().contains("registrations")
            ? names.registration()
            : path.template().contains("subscriptions") ? names.subscription() : names.session();
    String target =
        path.template()
            .replace("{realm}", isTheirs ? names.realm() : OURS)
            .replace("{name}", path.template().contains("/users/") ? names.user() : names.group())
            .replace("{group}", names.group())
            .replace("{alias}", names.user())
            .replace("{login}", names.user())
            .replace("{uri}", names.uri())
            .replace("{topic}", names.uri())
            .replace("{id}", String.valueOf(id));
    String answer = http.tells(path.method(), target + query(path, names), body.apply(names));
    assertThat(answer)
        .as("%s must reach its procedure", path)
        .doesNotContain("nothing was changed: unknown");
    if (answer.startsWith("2") && !path.method().equals("GET")) {
      restore();
    }
    for (String own : List.of(names.realm(), names.user(), names.group(), names.uri())) {
      answer = answer.replace(own, "NAME");
    }
    assertThat(answer).as("%s", path).doesNotContain(SECRET, THEIRS);
    return NUMBER.matcher(answer).replaceAll("NUMBER");
  }

  // ---------------------------------------------------------------------------- events

  @Test
  void noEventOfAnotherRealmIsHeard() {
    Queue<Event> heard = new ConcurrentLinkedQueue<>();
    List<WampClient> observers =
        List.of(
            observer(OURS, Authentication.anonymous()),
            observer(OURS, own("ann")),
            observer(OURS, own("admin")),
            observer(OPEN, Authentication.anonymous()));
    for (WampClient observer : observers) {
      List<CompletableFuture<?>> subscribed = new ArrayList<>();
      for (String name : topics()) {
        subscribed.add(observer.subscribe(SubscribeRequest.to(name).withRetained(), heard::add));
      }
      for (String prefix : List.of("", "wamp.", "starling.", "bondy.", "com.", "com.shop.")) {
        subscribed.add(
            observer.subscribe(
                SubscribeRequest.to(prefix).withMatch(MatchPolicy.PREFIX).withRetained(),
                heard::add));
      }
      for (String wildcard : List.of("..", "starling..", "bondy..", ".shop.", "wamp.session.")) {
        subscribed.add(
            observer.subscribe(
                SubscribeRequest.to(wildcard).withMatch(MatchPolicy.WILDCARD).withRetained(),
                heard::add));
      }
      int refused = 0;
      for (CompletableFuture<?> each : subscribed) {
        refused += each.handle((done, failure) -> failure == null ? 0 : 1).join();
      }
      assertThat(refused).isLessThan(subscribed.size() / 2);
    }
    String url = "com.shop.last";
    observers
        .getFirst()
        .publish(PublishRequest.to(url).withArgs("before").withAcknowledge())
        .join();
    flush(observers);
    assertThat(heard).anyMatch(event -> event.args().contains("before"));
    heard.clear();

    doEverythingInTheirRealm();

    flush(observers);
    assertThat(heard).isEmpty();
  }

  private Set<String> topics() {
    Set<String> topics = new HashSet<>(names());
    topics.add("com.shop.sold");
    for (String topic : NodeInternals.procedures(node).topics()) {
      topics.add("starling." + topic);
      topics.add("bondy." + topic);
    }
    return topics;
  }

  /** Returns once the observers have handled all events that were published so far. */
  private void flush(List<WampClient> observers) {
    NodeInternals.awaitDelivery(node);
    for (WampClient observer : observers) {
      observer.call("wamp.session.count").join();
    }
  }

  private void doEverythingInTheirRealm() {
    for (String procedure :
        NodeInternals.procedures(node).uris().stream()
            .filter(uri -> uri.startsWith("starling."))
            .sorted()
            .toList()) {
      if (procedure.startsWith("starling.realm.")
          || procedure.equals("starling.listener.suspend")) { // Others end the caller's session.
        continue;
      }
      for (Function<Names, List<?>> form : FORMS) {
        answer(master, procedure, form.apply(ofTheirs), Map.of()).join();
      }
    }
    for (String procedure : List.of("realm.update", "realm.security.disable", "realm.apply")) {
      for (Function<Names, List<?>> form : FORMS) {
        answer(master, "starling." + procedure, form.apply(ofTheirs), Map.of()).join();
      }
    }
    WampClient another = join(THEIRS, Authentication.anonymous());
    another.register("com.shop.sell", call -> "").join();
    another.publish(PublishRequest.to("com.shop.sold").withArgs(SECRET).withAcknowledge()).join();
    another.close();
    answer(master, "starling.realm.delete", List.of(THEIRS), Map.of("force", true)).join();
  }

  // ---------------------------------------------------------------------------- the rest

  @Test
  void proceduresTopicsAndPasswordsOfAnotherRealmAreNotThere() {
    WampClient ours = join(OURS, own("ann"));
    assertThat(answer(ours, "com.shop.buy", List.of(), Map.of()).join())
        .startsWith("error:wamp.error.no_such_procedure");
    for (String user : List.of("ann", SECRET + "user", "nobody")) {
      assertThatThrownBy(() -> join(THEIRS, own(user)))
          .cause()
          .isInstanceOfSatisfying(
              AbortException.class,
              e ->
                  assertThat(e.uri() + e.args())
                      .startsWith("wamp.error.authentication_denied")
                      .doesNotContain(user));
      assertThatThrownBy(() -> join(OURS, Authentication.wampCra(user, "password of " + SECRET)))
          .cause()
          .isInstanceOf(AbortException.class);
    }
  }
}
