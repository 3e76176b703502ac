package io.starling.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.FullTier;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which target a service gets, and which paths never reach it. */
@Timeout(60)
@FullTier
class ForwardedPathsTest {

  private static final String PATHS =
      """
      /svc/[...]: {get: {action: {type: forward, host: "URL", path: "{{request.path_info}}"}}}
      /svc/admin/[...]: LOCKED
      /svc/Staff: LOCKED
      /svc/:id/secret: LOCKED
      /svc/tls: {schemes: [https], get: {action: {type: static}}}
      /same/[...]: {get: {action: {type: forward, host: "URL"}}}
      /same/admin: LOCKED
      /same/users/:name: {get: {action: {type: forward, host: "URL"}}}
      /same/users/me: {get: {action: {type: forward, host: "URL"}}}
      /same/orders: {get: {action: {type: forward, host: "URL", query_string: owner=ann}}}
      /same/hidden/[...]: {get: {action: {type: static}}}
      /same/staff: {security: {type: basic}, get: {action: {type: forward, host: "URL"}}}
      /site/[...]: {get: {action: {type: static}}}
      /site/:id: {get: {action: {type: forward, host: "URL", path: "{{request.bindings.id}}"}}}
      /club/[...]: LOCKED
      /club/:id: {get: {action: {type: forward, host: "URL"}}}
      /whole/[...]: {get: {action: {type: forward, host: "URL", path: '"/v2{{request.path}}"'}}}
      /meta/[...]:
        get: {action: {type: forward, host: "URL", path: '"/{{request.path_info}}/meta"'}}
      /one/:name: {get: {action: {type: forward, host: "URL", path: "{{request.bindings.name}}"}}}
      /one/admin/users: LOCKED
      /fixed/[...]: {get: {action: {type: forward, host: "URL", path: /page}}}
      /fixed/admin: LOCKED
      /find/[...]:
        get: {action: {type: forward, host: "URL", path: '"/find?in={{request.path_info}}"'}}
      /log/[...]:
        get:
          action:
            type: forward
            host: "URL"
            path: /log
            query_string: '"of={{request.path}}&q={{request.query_params.q}}"'
      """
          .replace("LOCKED", "{security: {type: basic}, get: {action: {type: static}}}");

  private static ProxiedService proxy;

  @BeforeAll
  static void start() throws IOException {
    proxy = new ProxiedService(PATHS);
  }

  @AfterAll
  static void stop() throws IOException {
    proxy.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      textBlock =
          """
          /t/svc /
          /t/svc/items/ /items/
          /t/svc/models/a:predict /models/a:predict
          /t/svc/group%2fproject/a+b%20c,d@e /group%2fproject/a+b%20c,d@e
          /t/svc/a//b;v=1?q=tea;milk /a//b;v=1?q=tea;milk
          /t/svc/100%25/caf%E9 /100%25/caf%E9
          /t/svc/café?q=é /caf%C3%A9?q=%C3%A9
          /t/svc/administrator/..a /administrator/..a
          /t/%73vc/Items /Items
          /t/same/café/ /t/same/caf%C3%A9/
          /t/same/users/a%2Fb /t/same/users/a%2Fb
          /t/same/users/Me /t/same/users/Me
          /t/same/Users//ann /t/same/Users//ann
          /t/site/group%2Fproject /group%2Fproject
          /t/whole/a%2Fb/ /v2/t/whole/a%2Fb/
          /t/meta/a:b/ /a:b/meta
          /t/one/a%2Fb%3Fc /a%2Fb%3Fc
          /t/fixed/ADMIN /page
          /t/find/a&all=1 /find?in=a%26all%3D1
          /t/log/a&all=1?q=.. /log?of=%2Ft%2Flog%2Fa%26all%3D1&q=..
          """)
  void theServiceGetsThePathAsItWasSent(String sent, String received) throws IOException {
    assertThat(proxy.send("GET " + sent)).startsWith("HTTP/1.1 200");
    assertThat(proxy.received().target()).isEqualTo(received);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/t/svc/admin%2Fusers",
        "/t/svc/admin%252Fusers",
        "/t/svc/%2561dmin/users",
        "/t/svc//admin/users",
        "/t/svc/%2Fadmin",
        "/t/svc/admin\\users",
        "/t/svc/admin%5Cusers",
        "/t/svc/admin;a=1/users",
        "/t/svc/admin%3B/users",
        "/t/svc/;/admin",
        "/t/svc/ADMIN/users",
        "/t/svc/staff",
        "/t/svc/%C5%BFtaff",
        "/t/svc/a%2Fb/secret;x",
        "/t/svc/tls",
        "/t/svc/a/../admin",
        "/t/svc/a/..;/admin",
        "/t/svc/.%2Fadmin",
        "/t/svc/..%2Foutside",
        "/t/svc/%252e%252e/outside",
        "/t/same/..\\outside",
        "/t/same/admin%2F",
        "/t/same/Orders",
        "/t/same/hidden%2Fa",
        "/t/same/Staff",
        "/t/club/a%2Fb",
        "/t/one/admin%2Fusers",
        "/t/one/..%2Foutside",
        "xt/same/a"
      })
  void aPathThatCouldLeadElsewhereIsRefused(String path) throws IOException {
    int before = proxy.service.asked().size();

    assertThat(proxy.send("GET " + path)).startsWith("HTTP/1.1 400").contains("path");
    assertThat(proxy.service.asked()).hasSize(before);
  }
}
