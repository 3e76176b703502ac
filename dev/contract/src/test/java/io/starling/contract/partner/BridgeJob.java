package io.starling.contract.partner;

import io.starling.client.WampClient;
import io.starling.contract.Member;
import io.starling.contract.wire.RawSocket;
import io.starling.contract.wire.Wire;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A bridge with one topic or procedure. */
final class BridgeJob extends FakePartnerJob {

  private final boolean calls;
  private final String options;

  BridgeJob(Cell cell, String options) throws IOException {
    this(cell, false, options);
  }

  private BridgeJob(Cell cell, boolean calls, String options) throws IOException {
    super(cell);
    this.calls = calls;
    this.options = options;
  }

  static BridgeJob calling(Cell cell) throws IOException {
    return new BridgeJob(cell, true, "direction: in");
  }

  @Override
  public void load(Member node) {
    String bridge =
        """
        name: %s
        urls: ["%s"]
        realms: [{uri: shop, %s: [{uri: %s, %s}]}]
        """
            .formatted(
                cell.name(),
                route.url("rs"),
                calls ? "procedures" : "topics",
                cell.topic(),
                options);
    String tls = "tls: {ca: '" + cell.certificates().authority() + "'}";
    node.call("bridge.load", cell.usesTls() ? bridge + tls : bridge).orFail();
  }

  @Override
  public void send(Member node, WampClient client) {
    if (calls) {
      var _ = client.call(cell.topic());
    } else {
      client.publish(cell.topic(), 1).join();
    }
  }

  @Override
  void serve(Wire wire) throws IOException {
    RawSocket socket = RawSocket.accept(wire);
    socket.receive();
    Failure failure = route.current();
    if (failure.refusesLogin() || failure == Failure.TARGET_MISSING) {
      socket.send(RawSocket.ABORT, Map.of(), refusal(failure));
      return;
    }
    socket.send(
        RawSocket.WELCOME, 1L, Map.of("roles", Map.of("broker", Map.of(), "dealer", Map.of())));
    for (List<?> request; !(request = socket.receive()).getFirst().equals(RawSocket.GOODBYE); ) {
      long type = (Long) request.getFirst();
      if (route.current() == Failure.PERMISSION_REFUSED) {
        socket.send(RawSocket.ERROR, type, request.get(1), Map.of(), refusal(cell.failure()));
      } else if (calls) {
        socket.send(RawSocket.RESULT, request.get(1), Map.of());
        worked();
      } else {
        long answer = type == RawSocket.PUBLISH ? RawSocket.PUBLISHED : RawSocket.SUBSCRIBED;
        socket.send(answer, request.get(1), 1L);
        worked();
      }
    }
  }

  @Override
  public String refusal(Failure failure) {
    return switch (failure) {
      case TARGET_MISSING -> "wamp.error.no_such_realm";
      case PERMISSION_REFUSED -> "wamp.error.not_authorized";
      default -> "wamp.error.authentication_denied";
    };
  }
}
