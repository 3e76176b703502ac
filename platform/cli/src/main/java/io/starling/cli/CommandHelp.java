package io.starling.cli;

import java.lang.reflect.Member;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The help of a command. It only refers to the connection options, which have their own help. */
public final class CommandHelp extends Help {
  /** Starts a command's footer, and is followed by a command line. */
  public static final String EXAMPLE = "%nExample:%n  ";

  private static final int WIDTH = 80;

  /** Picocli also breaks lines inside URLs and keys, so it gets a width that no line reaches. */
  private static final int UNWRAPPED = 2000;

  /** What precedes the text of a line: the start of a synopsis, or the first column of a table. */
  private static final Pattern MARGIN = Pattern.compile("Usage: |.* {2}");

  private static final Pattern STYLE = Pattern.compile("\\e\\[[\\d;]*m");

  private CommandHelp(CommandSpec command, ColorScheme colors) {
    super(command, colors);
  }

  /** Applies the layout to a command and its subcommands. */
  public static void install(CommandLine line) {
    Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>(line.getHelpSectionMap());
    sections.remove(UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING);
    sections.put(UsageMessageSpec.SECTION_KEY_SYNOPSIS, Help::fullSynopsis);
    sections.replaceAll((_, section) -> help -> wrapped(section.render(help)));
    line.setHelpSectionMap(sections);
    line.setHelpFactory(CommandHelp::new);
    line.setUsageHelpWidth(UNWRAPPED);
    line.setUsageHelpLongOptionsMaxWidth(24);
  }

  /** Returns the text of {@code starling help connection}. */
  public static String ofConnection(Terminal terminal) {
    CommandLine line = new CommandLine(new AdminOptions(terminal));
    install(line);
    Help help = line.setColorScheme(defaultColorScheme(Ansi.OFF)).getHelp();
    List<OptionSpec> all = line.getCommandSpec().options();
    return wrapped(
        "Options of all commands that connect to a router:\n"
            + help.optionListExcludingGroups(declaredIn(ConnectionOptions.class, all))
            + "\nAdditional options of administration commands:\n"
            + help.optionListExcludingGroups(declaredIn(AdminOptions.class, all)));
  }

  @Override
  protected Ansi.Text createDetailedSynopsisOptionsText(
      Collection<ArgSpec> done, Comparator<OptionSpec> order, boolean clustersFlags) {
    return ansi()
        .text(connects() ? " [CONNECTION OPTIONS]" : "")
        .concat(createDetailedSynopsisOptionsText(done, ownOptions(), order, clustersFlags));
  }

  @Override
  public String optionList() {
    return optionListExcludingGroups(ownOptions())
        + optionListGroupSections()
        + (connects()
            ? "\nFor connection options such as --url, run 'starling help connection'.\n"
            : "");
  }

  @Override
  public String parameterList() {
    return parameterList(
        commandSpec().positionalParameters().stream()
            .filter(argument -> argument.group() == null)
            .map(this::described)
            .toList());
  }

  /** Describes the arguments that most commands have, unless the command does so itself. */
  private PositionalParamSpec described(PositionalParamSpec argument) {
    String text =
        switch (argument.paramLabel()) {
          case "REALM" -> "The realm's URI.";
          case "NAME" -> "The name of the " + commandSpec().parent().name() + ".";
          default -> "";
        };
    return argument.description().length > 0
        ? argument
        : argument.toBuilder().description(text).build();
  }

  private boolean connects() {
    return !declaredIn(ConnectionOptions.class, commandSpec().options()).isEmpty();
  }

  private List<OptionSpec> ownOptions() {
    List<OptionSpec> all = commandSpec().options();
    List<OptionSpec> shared =
        Stream.of(ConnectionOptions.class, AdminOptions.class)
            .flatMap(mixin -> declaredIn(mixin, all).stream())
            .toList();
    return all.stream().filter(option -> !shared.contains(option)).toList();
  }

  /** {@code --json} is shared too, but it is about the output. */
  private static List<OptionSpec> declaredIn(Class<?> mixin, List<OptionSpec> options) {
    return options.stream()
        .filter(it -> it.userObject() instanceof Member field && field.getDeclaringClass() == mixin)
        .filter(it -> !it.longestName().equals("--json"))
        .toList();
  }

  private static String wrapped(String text) {
    return Stream.of(text.split("\n", -1))
        .map(CommandHelp::wrappedLine)
        .collect(Collectors.joining("\n"));
  }

  /** Breaks a line at spaces, and continues it below the start of its text. */
  private static String wrappedLine(String line) {
    Matcher margin = MARGIN.matcher(line);
    int start = margin.lookingAt() ? margin.end() : 0;
    int indent = width(line.substring(0, start));
    StringBuilder lines = new StringBuilder(line.substring(0, start));
    int column = indent;
    for (String word : line.substring(start).split(" ", -1)) {
      if (column > indent) {
        boolean fits = column + 1 + width(word) <= WIDTH;
        lines.append(fits ? " " : "\n" + " ".repeat(indent));
        column = fits ? column + 1 : indent;
      }
      lines.append(word);
      column += width(word);
    }
    return lines.toString();
  }

  private static int width(String text) {
    return STYLE.matcher(text).replaceAll("").length();
  }
}
