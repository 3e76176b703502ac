package io.starling.cluster.link;

import io.starling.cluster.link.Hello.Versions;
import io.starling.cluster.port.Counts;
import io.starling.cluster.port.Generation;
import io.starling.cluster.port.NodeIdentity;
import io.starling.router.port.RemoteNode;
import java.util.UUID;

/** What nodes say of themselves, for tests. */
public final class Hellos {

  private Hellos() {}

  /**
   * Returns a node.
   *
   * @param number its id, the number of its process, its port and when it started
   */
  static Hello of(String name, int number) {
    return new Hello(
        Versions.OURS,
        "prod",
        new NodeIdentity(name, new UUID(0, number), 1, "1.0", ""),
        new UUID(1, number),
        number,
        2,
        null,
        number,
        Generation.ORIGINAL);
  }

  static Hello in(String cluster, Hello hello) {
    return new Hello(
        hello.versions(),
        cluster,
        hello.node(),
        hello.process(),
        hello.startedMillis(),
        hello.loops(),
        hello.advertised(),
        hello.port(),
        Generation.ORIGINAL);
  }

  static Hello speaking(Versions versions, Hello hello) {
    return new Hello(
        versions,
        hello.cluster(),
        hello.node(),
        hello.process(),
        hello.startedMillis(),
        hello.loops(),
        hello.advertised(),
        hello.port(),
        Generation.ORIGINAL);
  }

  /** The same id in another process. */
  static Hello copyOf(Hello hello, int number) {
    return new Hello(
        hello.versions(),
        hello.cluster(),
        hello.node(),
        new UUID(1, number),
        number,
        hello.loops(),
        hello.advertised(),
        number,
        Generation.ORIGINAL);
  }

  /** Returns another node that is not linked. */
  public static RemoteNode node(String name) {
    return new LinkedNode(of(name, 1), "", false, new Counts(1, null));
  }
}
