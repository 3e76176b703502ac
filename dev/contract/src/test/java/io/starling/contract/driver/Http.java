package io.starling.contract.driver;

import io.starling.contract.node.Tenant;
import io.starling.contract.wire.HttpMessage;
import io.starling.contract.wire.Wire;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** HTTP requests to the node. */
public final class Http {

  private Http() {}

  public static HttpMessage post(
      Tenant tenant, String path, Map<String, String> headers, Object json) throws IOException {
    return exchange(tenant, HttpMessage.post(path, headers, json));
  }

  /** Sends a request as the tenant's service, on a connection of its own. */
  public static HttpMessage exchange(Tenant tenant, HttpMessage request) throws IOException {
    return exchange(tenant, Tenant.SERVICE, request);
  }

  public static HttpMessage exchange(Tenant tenant, String user, HttpMessage request)
      throws IOException {
    try (Wire wire = Wire.connect(tenant.node().address("http"))) {
      as(user, request).write(wire);
      return HttpMessage.read(wire);
    }
  }

  public static HttpMessage as(String user, HttpMessage request) {
    Map<String, String> headers = new HashMap<>(request.headers());
    headers.put("authorization", Tenant.authorization(user));
    return new HttpMessage(request.firstLine(), headers, request.body());
  }
}
