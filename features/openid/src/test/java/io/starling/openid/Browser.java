package io.starling.openid;

import io.starling.kit.testing.HttpApi;
import java.net.http.HttpResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cookie jar, and the requests of a browser to one node. */
final class Browser {

  final Map<String, String> jar = new LinkedHashMap<>();

  /** All headers and bodies that it has received. */
  final StringBuilder seen = new StringBuilder();

  private final Site site;

  Browser(Site site) {
    this.site = site;
  }

  Browser copy() {
    Browser copy = new Browser(site);
    copy.jar.putAll(jar);
    return copy;
  }

  String cookies() {
    return jar.entrySet().stream().map(Object::toString).collect(Collectors.joining("; "));
  }

  HttpResponse<String> send(String method, String path, String... headers) {
    Stream<String> cookie = jar.isEmpty() ? Stream.empty() : Stream.of("Cookie", cookies());
    HttpResponse<String> response =
        new HttpApi(site.node.listeners())
            .send(
                method, path, "", Stream.concat(cookie, Stream.of(headers)).toArray(String[]::new));
    response.headers().allValues("Set-Cookie").forEach(this::store);
    seen.append(response.headers().map()).append(response.body());
    return response;
  }

  void store(String header) {
    String[] pair = header.split(";", 2)[0].split("=", 2);
    jar.compute(pair[0], (_, _) -> header.contains("Max-Age=0") ? null : pair[1]);
  }

  /** Begins a login, and returns the path of its callback. */
  String callback(String subject, String sessionId) {
    String loginUrl = location(send("GET", Site.PATH + "login"));
    return Site.PATH + "callback?" + site.provider.authorize(loginUrl, subject, sessionId);
  }

  HttpResponse<String> logIn() {
    return logIn("u1", "s1");
  }

  HttpResponse<String> logIn(String subject, String sessionId) {
    return send("GET", callback(subject, sessionId));
  }

  int verify(String... headers) {
    return send("GET", Site.PATH + "verify", headers).statusCode();
  }

  Tab open(String origin) {
    return new Tab(
        site.address(),
        jar.isEmpty() ? Map.of("Origin", origin) : Map.of("Origin", origin, "Cookie", cookies()));
  }

  /** Returns what a new connection of the application's page is told. */
  Map<?, ?> welcome() {
    return open(Site.PAGE).join(Site.REALM, Map.of());
  }

  Tab joined() {
    Tab tab = open(Site.PAGE);
    Objects.requireNonNull(tab.join(Site.REALM, Map.of()).get("authid"), "the login was refused");
    return tab;
  }

  static String location(HttpResponse<String> response) {
    return response
        .headers()
        .firstValue("Location")
        .orElseThrow(() -> new AssertionError(response.body()));
  }
}
