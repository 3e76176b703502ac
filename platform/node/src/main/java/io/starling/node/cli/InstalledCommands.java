package io.starling.node.cli;

import io.starling.cli.launch.CommandSet;
import io.starling.kit.FeatureException;
import io.starling.kit.FeatureProvider;
import io.starling.node.host.NodeException;
import io.starling.settings.SectionProvider;
import java.util.ArrayList;
import java.util.List;

/** Adds the node's and the features' commands to the basic ones in the module {@code cli}. */
public final class InstalledCommands {
  /** The commands for the features that are on the class path. */
  public static final CommandSet SET =
      CommandSet.standard()
          .insertBefore("status", StartCommand.class)
          .insertBefore("call", HealthCommand.class, ConfigCommand.class)
          .insertBefore("session", ApiCommand.class)
          .insertBefore("session", ofFeatures())
          .reporting(NodeException.class)
          .reporting(FeatureException.class);

  private InstalledCommands() {}

  private static Class<?>[] ofFeatures() {
    List<Class<?>> commands = new ArrayList<>();
    for (FeatureProvider<?> provider : SectionProvider.load(FeatureProvider.class)) {
      commands.addAll(provider.commands());
    }
    return commands.toArray(Class<?>[]::new);
  }
}
