package io.starling.contract.partner;

import io.starling.contract.wire.HttpMessage;
import io.starling.contract.wire.Wire;
import java.io.IOException;
import java.util.Map;

/** A job whose partner is an HTTP service. */
abstract class HttpJob extends FakePartnerJob {

  HttpJob(Cell cell) throws IOException {
    super(cell);
  }

  @Override
  final void serve(Wire wire) throws IOException {
    while (true) {
      respond(HttpMessage.read(wire), status(route.current())).write(wire);
    }
  }

  HttpMessage respond(HttpMessage request, int status) {
    if (status == 200) {
      worked();
    }
    return HttpMessage.response(status, Map.of());
  }

  private static int status(Failure failure) {
    return switch (failure) {
      case LOGIN_REFUSED, LOGIN_REVOKED -> 401;
      case PERMISSION_REFUSED -> 403;
      case TARGET_MISSING -> 404;
      default -> 200;
    };
  }

  @Override
  public String refusal(Failure failure) {
    return "status " + status(failure);
  }
}
