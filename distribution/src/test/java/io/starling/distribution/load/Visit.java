package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.REALM;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.SessionListener;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** The connections of an application, an administrator and some devices to one node. */
final class Visit implements AutoCloseable {
  final WampClient app;
  private final WampClient root;
  private final Host host;
  private final List<Device> devices = new ArrayList<>();

  Visit(Cluster cluster, Host host) {
    this.host = host;
    this.app = cluster.join(host, REALM, Application.USER, new SessionListener() {});
    this.root = cluster.join(host, "starling.master", "root", new SessionListener() {});
  }

  /** Calls an administrative procedure whose first argument is the realm. */
  Object administer(String procedure, Map<String, ?> kwargs, Object... rest) {
    List<Object> args = Stream.concat(Stream.of(REALM), Stream.of(rest)).toList();
    return root.call(CallRequest.to("starling." + procedure).withArgs(args).withKwargs(kwargs))
        .join()
        .value();
  }

  /** Returns the id of the acknowledged publication. */
  long publish(PublishRequest request) {
    return app.publish(request.withAcknowledge()).join().orElseThrow();
  }

  void subscribe(SubscribeRequest request, IntConsumer receiver) {
    app.subscribe(request, event -> receiver.accept(((Number) event.value()).intValue())).join();
  }

  Device connect(String clientId, IntConsumer receiver) throws Exception {
    Device device = new Device(host, clientId, receiver);
    devices.add(device);
    return device;
  }

  /** Does not wait for the application, whose publications a stalled node never answers. */
  @Override
  public void close() {
    devices.forEach(Device::close);
    var _ = app.leave();
    root.close();
  }
}
