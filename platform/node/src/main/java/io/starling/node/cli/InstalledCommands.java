package io.starling.node.cli;

import io.starling.cli.launch.CommandSet;
import io.starling.cli.launch.CommandSet.Group;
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
          .with(Group.NODES, StartCommand.class, HealthCommand.class)
          .with(Group.CONFIGURATION, ConfigCommand.class, SchemaCommand.class)
          .with(Group.FEATURES, ofFeatures())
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
