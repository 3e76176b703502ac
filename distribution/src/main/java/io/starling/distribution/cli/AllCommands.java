package io.starling.distribution.cli;

import io.starling.cli.CommandSet;
import io.starling.distribution.node.NodeException;
import io.starling.kit.FeatureException;

/** Adds the commands of this package to those of the module {@code cli}. */
public final class AllCommands {
  /** Every subcommand of {@code starling}. */
  public static final CommandSet SET =
      CommandSet.standard()
          .insertBefore("status", StartCommand.class)
          .insertBefore("call", HealthCommand.class, ConfigCommand.class)
          .insertBefore("tool", ApiCommand.class)
          .insertBefore("session", KafkaCommand.class, BridgeCommand.class)
          .insertBefore("bench", BackupCommand.class)
          .reporting(NodeException.class)
          .reporting(FeatureException.class);

  private AllCommands() {}
}
