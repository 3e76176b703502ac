package io.starling.cli.launch;

import io.starling.cli.ContextCommand;
import io.starling.cli.apply.ApplyCommand;
import io.starling.cli.apply.DiffCommand;
import io.starling.cli.apply.ExportCommand;
import io.starling.cli.bench.BenchCommand;
import io.starling.cli.events.ConsumerCommand;
import io.starling.cli.events.HistoryCommand;
import io.starling.cli.events.RetainedCommand;
import io.starling.cli.identity.GrantCommand;
import io.starling.cli.identity.GroupCommand;
import io.starling.cli.identity.KeyCommand;
import io.starling.cli.identity.KeygenCommand;
import io.starling.cli.identity.RealmCommand;
import io.starling.cli.identity.SourceCommand;
import io.starling.cli.identity.TicketCommand;
import io.starling.cli.identity.UserCommand;
import io.starling.cli.messaging.CallCommand;
import io.starling.cli.messaging.PublishCommand;
import io.starling.cli.messaging.RegisterCommand;
import io.starling.cli.messaging.SubscribeCommand;
import io.starling.cli.operations.AlarmCommand;
import io.starling.cli.operations.AuditCommand;
import io.starling.cli.operations.ClusterCommand;
import io.starling.cli.operations.DoctorCommand;
import io.starling.cli.operations.ListenerCommand;
import io.starling.cli.operations.LogCommand;
import io.starling.cli.operations.RegistrationCommand;
import io.starling.cli.operations.ReportCommand;
import io.starling.cli.operations.SessionCommand;
import io.starling.cli.operations.StatusCommand;
import io.starling.cli.operations.SubscriptionCommand;
import io.starling.cli.operations.TopCommand;
import io.starling.cli.operations.TraceCommand;
import io.starling.cli.operations.WhyCommand;
import io.starling.cli.tasks.TaskCommand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/**
 * The subcommands of {@code starling}, in the groups of the help. Immutable.
 *
 * <p>A subcommand is a picocli class that is named after it, such as {@code StartCommand} for
 * {@code start}. Its constructor can take a {@link io.starling.cli.Terminal}. The first sentence of
 * its description is its line in the help. A script runs one instance for many lines, so a command
 * must not keep anything in its fields except its options and arguments.
 */
public final class CommandSet {
  /** The sections of the help, in order. */
  public enum Group {
    NODES("Run nodes"),
    CONFIGURATION("Configure with files"),
    CLIENT("Send and receive messages"),
    ACCESS("Manage realms and access"),
    DATA("Manage stored data"),
    FEATURES("Manage gateways, bridges and other features"),
    MONITORING("Monitor and troubleshoot"),
    SHELL("Use this command line");

    private final String heading;

    Group(String heading) {
      this.heading = heading;
    }
  }

  private record Entry(Group group, Class<?> command) {
    Command declared() {
      return command.getAnnotation(Command.class);
    }
  }

  private final List<Entry> commands;
  private final List<Class<? extends Exception>> reported;

  private CommandSet(List<Entry> commands, List<Class<? extends Exception>> reported) {
    this.commands = List.copyOf(commands);
    this.reported = List.copyOf(reported);
  }

  /** Returns the commands of this module. None of them needs a node in its own process. */
  public static CommandSet standard() {
    return new CommandSet(List.of(), List.of())
        .with(Group.NODES, ClusterCommand.class, ListenerCommand.class, LogCommand.class)
        .with(Group.CONFIGURATION, ApplyCommand.class, DiffCommand.class, ExportCommand.class)
        .with(
            Group.MONITORING,
            StatusCommand.class,
            TopCommand.class,
            AlarmCommand.class,
            WhyCommand.class,
            TraceCommand.class,
            SessionCommand.class,
            RegistrationCommand.class,
            SubscriptionCommand.class,
            DoctorCommand.class,
            AuditCommand.class,
            ReportCommand.class)
        .with(
            Group.CLIENT,
            CallCommand.class,
            PublishCommand.class,
            SubscribeCommand.class,
            RegisterCommand.class,
            BenchCommand.class)
        .with(
            Group.ACCESS,
            RealmCommand.class,
            UserCommand.class,
            GroupCommand.class,
            GrantCommand.class,
            SourceCommand.class,
            TicketCommand.class,
            KeyCommand.class,
            KeygenCommand.class)
        .with(
            Group.DATA,
            HistoryCommand.class,
            RetainedCommand.class,
            ConsumerCommand.class,
            TaskCommand.class)
        .with(
            Group.SHELL,
            ContextCommand.class,
            ScriptCommand.class,
            CompletionCommand.class,
            VersionCommand.class);
  }

  /** Returns a set with more commands, which the help lists first in their group. */
  public CommandSet with(Group group, Class<?>... added) {
    List<Entry> all = new ArrayList<>(commands);
    all.addAll(0, Stream.of(added).map(command -> new Entry(group, command)).toList());
    all.sort(Comparator.comparing(Entry::group));
    return new CommandSet(all, reported);
  }

  /** Returns a set that reports this exception as one line, without a stack trace. */
  public CommandSet reporting(Class<? extends Exception> type) {
    List<Class<? extends Exception>> all = new ArrayList<>(reported);
    all.add(type);
    return new CommandSet(commands, all);
  }

  /** Finds a command by its class name, because the annotations take longer to read. */
  @Nullable Class<?> find(String name) {
    for (Entry entry : commands) {
      if (entry.command().getSimpleName().equalsIgnoreCase(name + "Command")) {
        return entry.command();
      }
    }
    return null;
  }

  Map<String, Class<?>> byName() {
    Map<String, Class<?>> named = new LinkedHashMap<>();
    commands.forEach(entry -> named.put(entry.declared().name(), entry.command()));
    return named;
  }

  /** Returns the help's list of commands, without building them. */
  String overview() {
    StringBuilder text = new StringBuilder();
    Group group = null;
    for (Entry entry : commands) {
      if (entry.group() != group) {
        group = entry.group();
        text.append('\n').append(group.heading).append(":\n");
      }
      String summary = String.join(" ", entry.declared().description()).split("(?<=\\.) ", 2)[0];
      text.append(String.format(Locale.ROOT, "  %-13s %s\n", entry.declared().name(), summary));
    }
    return text.toString();
  }

  boolean reports(Exception failure) {
    return reported.stream().anyMatch(type -> type.isInstance(failure));
  }
}
