package io.starling.kit.rule;

import io.starling.kit.job.Job;
import io.starling.kit.report.Status;
import java.util.List;

/** A rule that runs on this node. Its methods are called on any thread. */
public interface BrokerRuleJob extends Job {

  Status status();

  /** Returns how many messages have been sent or received, and are not acknowledged yet. */
  int inFlight();

  @Override
  default List<Status> statuses() {
    return List.of(status());
  }
}
