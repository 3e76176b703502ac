package io.starling.distribution.load;

import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.distribution.load.Ledger.Account;
import java.util.random.RandomGenerator;

/** Processes the events of a consumer. Some always fail, and any event fails now and then. */
final class Worker extends Application {

  private static final int POISON_ONE_IN = 17;
  private static final int FAILURE_ONE_IN = 10;
  private static final int WORK_MILLIS_MAX = 50;

  private final String procedure;
  private final Account account;
  private final RandomGenerator random;

  Worker(Cluster cluster, String procedure, Account account, RandomGenerator random) {
    super(cluster);
    this.procedure = procedure;
    this.account = account;
    this.random = random;
  }

  @Override
  void joined(WampClient client) {
    client
        .register(procedure, call -> process(((Number) call.args().getFirst()).intValue()))
        .join();
  }

  private Object process(int event) throws InterruptedException {
    Thread.sleep(random.nextInt(WORK_MILLIS_MAX));
    if (event % POISON_ONE_IN == 0 || random.nextInt(FAILURE_ONE_IN) == 0) {
      throw new WampException("com.billing.failed", "event " + event);
    }
    account.received(event);
    return true;
  }
}
