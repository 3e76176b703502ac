package io.starling.distribution.cli;

import io.starling.cli.launch.CommandSet;
import io.starling.cli.launch.CommandSet.Group;
import io.starling.node.cli.InstalledCommands;

/** All commands of the product: the ones in this package, the node's and the features'. */
public final class AllCommands {
  /** Every subcommand of {@code starling}. */
  public static final CommandSet SET =
      InstalledCommands.SET
          .with(Group.CONFIGURATION, InitCommand.class)
          .with(Group.DATA, BackupCommand.class)
          .with(Group.SHELL, CacheCommand.class);

  private AllCommands() {}
}
