package io.starling.distribution.cli;

import io.starling.cli.launch.CommandSet;
import io.starling.node.cli.InstalledCommands;

/** Adds the commands of this package to those of the node and its features. */
public final class AllCommands {
  /** Every subcommand of {@code starling}. */
  public static final CommandSet SET =
      InstalledCommands.SET.insertBefore("bench", BackupCommand.class, CacheCommand.class);

  private AllCommands() {}
}
