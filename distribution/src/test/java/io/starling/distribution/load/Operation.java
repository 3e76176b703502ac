package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.BRIDGE;
import static io.starling.distribution.load.Deployment.BRIDGE_USER;
import static io.starling.distribution.load.Deployment.CONSUMER;
import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.PREFIX;
import static io.starling.distribution.load.Deployment.REALM;

import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/**
 * What happens to a deployment while it works. To add an operation, add a constant.
 *
 * <p>An operation that lasts, such as a pause, returns how to end it. Other operations run before
 * it ends, on top of it. An operation that destroys events on request tells the {@link Ledger}.
 */
enum Operation {
  LIMIT_HISTORY {
    @Override
    End begin(Deployment on) throws Exception {
      String full = on.random.nextBoolean() ? "refuse" : "drop_oldest";
      on.setHistory(Map.of("events", 5 + on.random.nextInt(20), "full", full));
      return () -> on.setHistory(Map.of("events", 1_000_000, "full", "drop_oldest"));
    }
  },

  ADD_NARROW_HISTORY {
    @Override
    End begin(Deployment on) throws Exception {
      on.site.change("history.set", REALM, Map.of("uri", ORDERS, "durable", true));
      on.hasNarrowHistory = true;
      return () -> deleteNarrowHistory(on);
    }
  },

  RECREATE_HISTORY {
    @Override
    End begin(Deployment on) throws Exception {
      deleteNarrowHistory(on);
      on.ledger.deleteHistory();
      on.site.change("history.delete", REALM, PREFIX, "prefix");
      Thread.sleep(on.random.nextInt(1000));
      on.createHistory();
      return End.NOTHING;
    }
  },

  RECREATE_REALM {
    @Override
    End begin(Deployment on) throws Exception {
      on.ledger.deleteRealm();
      on.site.change("realm.delete", REALM);
      on.createRealm();
      on.site.change("bridge.resume", BRIDGE);
      return End.NOTHING;
    }
  },

  EDIT_CONSUMER {
    @Override
    End begin(Deployment on) throws Exception {
      on.setConsumer();
      return End.NOTHING;
    }
  },

  PAUSE_CONSUMER {
    @Override
    End begin(Deployment on) throws Exception {
      on.site.change("consumer.pause", REALM, CONSUMER);
      return () -> on.site.change("consumer.resume", REALM, CONSUMER);
    }
  },

  SEEK_CONSUMER {
    @Override
    End begin(Deployment on) throws Exception {
      on.site.change("consumer.seek", REALM, CONSUMER, "now");
      on.consumed.open();
      return End.NOTHING;
    }
  },

  RECREATE_CONSUMER {
    @Override
    End begin(Deployment on) throws Exception {
      on.site.change("consumer.delete", REALM, CONSUMER);
      on.createConsumer();
      return End.NOTHING;
    }
  },

  SCHEDULE_CONSUMER {
    @Override
    End begin(Deployment on) throws Exception {
      on.editConsumer("delay", pick(on, List.of("", "200ms", "5s")));
      on.editConsumer("key", pick(on, List.of("", "{{event.topic}}", "{{event.args}}")));
      on.editConsumer("backoff", pick(on, List.of("50ms", "1s,10s", "initial=1s,max=1h")));
      return () -> on.editConsumer("backoff", "");
    }
  },

  REPLAY_DEAD_LETTERS {
    @Override
    End begin(Deployment on) throws Exception {
      on.resolveDeadLetters("replay");
      return End.NOTHING;
    }
  },

  DISCARD_DEAD_LETTERS {
    @Override
    End begin(Deployment on) throws Exception {
      on.resolveDeadLetters("discard");
      return End.NOTHING;
    }
  },

  SKIP_EVENT {
    @Override
    End begin(Deployment on) throws Exception {
      on.site.attempt("consumer.skip", Map.of(), REALM, CONSUMER);
      return End.NOTHING;
    }
  },

  STOP_WORKER {
    @Override
    End begin(Deployment on) {
      on.worker.stop();
      return on.worker::start;
    }
  },

  STOP_FOLLOWER {
    @Override
    End begin(Deployment on) {
      on.follower.stop();
      return on.follower::start;
    }
  },

  WIDEN_BRIDGE {
    @Override
    End begin(Deployment on) throws Exception {
      on.loadBridge(true);
      return () -> on.loadBridge(false);
    }
  },

  PAUSE_BRIDGE {
    @Override
    End begin(Deployment on) throws Exception {
      on.site.change("bridge.pause", BRIDGE);
      return () -> on.site.change("bridge.resume", BRIDGE);
    }
  },

  RECREATE_BRIDGE {
    @Override
    End begin(Deployment on) throws Exception {
      on.site.change("bridge.delete", BRIDGE);
      on.createBridge();
      return End.NOTHING;
    }
  },

  REVOKE_SITE_GRANT {
    @Override
    End begin(Deployment on) throws Exception {
      String permission = pick(on, List.of("wamp.publish", "wamp.subscribe", "wamp.register"));
      return revoke(on.site, Deployment.grant(Application.USER, permission));
    }
  },

  REVOKE_BRIDGE_GRANT {
    @Override
    End begin(Deployment on) throws Exception {
      return revoke(on.centre, Deployment.grant(BRIDGE_USER, "wamp.publish"));
    }
  },

  KILL_CENTRE {
    @Override
    End begin(Deployment on) {
      on.centre.anyHost().kill();
      return on.centre::startAll;
    }
  },

  KILL_NODE {
    @Override
    End begin(Deployment on) {
      on.site.anyHost().kill();
      return on.site::startAll;
    }
  },

  /** Only a cluster can keep the events that a node has stored since its snapshot. */
  RESTORE_SNAPSHOT {
    @Override
    End begin(Deployment on) throws Exception {
      on.site.startAll();
      Host host = on.site.anyHost();
      BitSet inSnapshot = on.ledger.acknowledgedSoFar();
      host.takeSnapshot();
      Thread.sleep(2000 + on.random.nextInt(2000));
      host.kill();
      host.restoreSnapshot();
      if (on.site.hosts().size() == 1) {
        on.ledger.releaseAllBut(inSnapshot);
      }
      host.start();
      return End.NOTHING;
    }
  },

  ERASE_PUBLICATION {
    @Override
    End begin(Deployment on) throws Exception {
      long publication = on.ledger.eraseLatest();
      if (publication != 0) {
        on.site.erase(REALM, Map.of("publication", publication));
      }
      return End.NOTHING;
    }
  },

  /** Returns are retained and have no readers, so it does not matter where the erasure ends. */
  ERASE_TOPIC {
    @Override
    End begin(Deployment on) throws Exception {
      on.site.startAll();
      BitSet before = on.ledger.acknowledgedSoFar();
      on.site.erase(REALM, Map.of("topic", Deployment.RETURNS));
      on.ledger.erase(Deployment.RETURNS, before);
      return End.NOTHING;
    }
  },

  /** The whole site is lost, and rebuilt from a backup. */
  RESTORE_BACKUP {
    @Override
    End begin(Deployment on) throws Exception {
      on.site.startAll();
      BitSet inBackup = on.ledger.acknowledgedSoFar();
      Path backup = on.site.backUp();
      Thread.sleep(on.random.nextInt(2000));
      List<Host> hosts = on.site.hosts();
      hosts.forEach(Host::kill);
      hosts.getFirst().load(backup);
      for (Host other : hosts.subList(1, hosts.size())) {
        other.wipe();
      }
      on.ledger.releaseAllBut(inBackup);
      on.site.startAll();
      return End.NOTHING;
    }
  },

  SKEW_CLOCK {
    @Override
    End begin(Deployment on) {
      Host host = on.site.anyHost();
      host.skewClock(
          pick(on, List.of(Duration.ofMinutes(-2), Duration.ofMinutes(2), Duration.ofDays(8))));
      return () -> host.skewClock(Duration.ZERO);
    }
  };

  /** Ends an operation that lasts. */
  @FunctionalInterface
  interface End {
    End NOTHING = () -> {};

    void run() throws Exception;
  }

  abstract End begin(Deployment on) throws Exception;

  private static void deleteNarrowHistory(Deployment on) throws InterruptedException {
    if (on.hasNarrowHistory) {
      on.site.change("history.delete", REALM, ORDERS);
      on.hasNarrowHistory = false;
    }
  }

  private static End revoke(Cluster cluster, Map<String, Object> grant)
      throws InterruptedException {
    cluster.change("grant.revoke", REALM, grant);
    return () -> cluster.change("grant.create", REALM, grant);
  }

  private static <T> T pick(Deployment on, List<T> choices) {
    return choices.get(on.random.nextInt(choices.size()));
  }
}
