package io.starling.contract.traffic;

import static io.starling.contract.driver.Driver.Trait.BACKLOG;
import static io.starling.contract.driver.Driver.Trait.DEAD_LETTERS;
import static io.starling.contract.driver.Driver.Trait.MULTIPLEXING;
import static io.starling.contract.driver.Driver.Trait.RECEIVER_LISTS;
import static io.starling.contract.driver.Driver.Trait.SECRETS;
import static io.starling.contract.driver.Driver.Trait.STORAGE;
import static io.starling.contract.driver.Driver.Trait.USER;

import io.starling.contract.driver.Driver;
import io.starling.contract.driver.Driver.Trait;
import io.starling.contract.node.Tenant;
import java.util.List;

/** The rules of {@code docs/internals/feature-contract.md} that run with real messages. */
@SuppressWarnings("ImmutableEnumChecker") // References to static methods, and immutable lists.
public enum TrafficRule {
  BACKLOG_OF_MANY_CLIENTS(LoadRules::backlogOfManyClients, BACKLOG, STORAGE),
  BACKLOG_OF_ONE_CLIENT(LoadRules::backlogOfOneClient, BACKLOG, STORAGE, MULTIPLEXING),
  FAN_OUT_TO_MANY_CLIENTS(LoadRules::fanOutToManyClients),
  FAN_OUT_TO_ONE_CLIENT(LoadRules::fanOutToOneClient, MULTIPLEXING),
  STALLED_RECEIVER(LoadRules::stalledReceiver),
  CONSERVES_MESSAGES(LoadRules::conservation),
  REPORTS_BACKLOG(LoadRules::reportedBacklog, BACKLOG),
  OBEYS_RECEIVER_LISTS(AccessRules::receiverLists, RECEIVER_LISTS),
  DEMOTION_WHILE_ONLINE(AccessRules::demotionWhileOnline, RECEIVER_LISTS, USER),
  DEMOTION_WHILE_OFFLINE(AccessRules::demotionWhileOffline, RECEIVER_LISTS, USER, BACKLOG),
  REVOCATION_WHILE_OFFLINE(AccessRules::revocation, USER, BACKLOG),
  ADDRESSED_DEAD_LETTERS(AccessRules::deadLetters, DEAD_LETTERS),
  NAMESAKE_GETS_NO_BACKLOG(AccessRules::namesake, BACKLOG, STORAGE),
  NEW_REALM_SEES_NO_TRACES(AccessRules::recreatedRealm),
  KEEPS_SECRETS(SecretRule::check, SECRETS);

  @FunctionalInterface
  private interface Check {
    void run(Trial trial) throws Exception;
  }

  private final Check check;
  private final List<Trait> needs;

  TrafficRule(Check check, Trait... needs) {
    this.check = check;
    this.needs = List.of(needs);
  }

  /** Returns whether the rule moves so much data that it takes several seconds. */
  boolean isHeavy() {
    return name().matches("(BACKLOG|FAN_OUT|STALLED)_.*");
  }

  boolean appliesTo(Driver driver) {
    return needs.stream().allMatch(trait -> trait.appliesTo(driver));
  }

  void check(Driver driver, Tenant tenant) throws Exception {
    check.run(new Trial(driver, tenant));
  }
}
