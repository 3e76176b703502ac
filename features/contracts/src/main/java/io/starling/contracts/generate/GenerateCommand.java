package io.starling.contracts.generate;

import io.starling.cli.AdminOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.Documents;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.contracts.model.Contract;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling generate}. */
@Command(name = "generate", description = "Generates typed client code from a contract.")
public final class GenerateCommand {

  private static final Pattern JAVA_CLASS = Pattern.compile("[A-Z][A-Za-z0-9_]*");
  private static final Pattern JAVA_PACKAGE = Pattern.compile("([a-z]\\w*(\\.[a-z]\\w*)*)?");

  /** Where the contract comes from, and where the code goes. */
  static final class Job {
    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The contract, in JSON or YAML.")
    private @Nullable Path file;

    @Option(
        names = "--realm",
        paramLabel = "URI",
        description = "Reads this realm's contracts and descriptions from a node, instead of FILE.")
    private @Nullable String realm;

    @Option(
        names = "--prefix",
        paramLabel = "URI",
        description =
            "Includes only the URIs with this prefix. The generated names omit the prefix.")
    private @Nullable String prefix;

    @Option(
        names = "--output",
        paramLabel = "FILE",
        description = "Writes this file, unless it is up to date. Default: standard output.")
    private @Nullable Path output;

    String prefix() {
      return prefix == null ? "" : prefix;
    }

    ParameterException misuse(String problem) {
      return new ParameterException(Objects.requireNonNull(command).commandLine(), problem);
    }
  }

  private final Terminal terminal;

  GenerateCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Command(name = "typescript", description = "Generates a module for the TypeScript client.")
  int typescript(@Mixin Job job, @Mixin AdminOptions admin) {
    return run(job, admin, contract -> TypeScriptWriter.write(contract, job.prefix()));
  }

  @Command(name = "python", description = "Generates a module for the Python client.")
  int python(@Mixin Job job, @Mixin AdminOptions admin) {
    return run(job, admin, contract -> PythonWriter.write(contract, job.prefix()));
  }

  @Command(
      name = "java",
      description = "Generates a class for the Java client, named after --output or the contract.")
  int java(
      @Mixin Job job,
      @Mixin AdminOptions admin,
      @Option(names = "--package", paramLabel = "NAME", description = "The class's package.")
          @Nullable String given) {
    String packageName = given == null ? "" : given;
    if (!JAVA_PACKAGE.matcher(packageName).matches()
        || Arrays.stream(packageName.split("\\.")).anyMatch(JavaSource.KEYWORDS::contains)) {
      throw job.misuse("--package: expected a name such as com.example.shop, found " + given);
    }
    String named = job.output == null ? null : classOf(job, job.output);
    return run(
        job,
        admin,
        contract ->
            JavaWriter.write(
                contract,
                job.prefix(),
                packageName,
                named == null ? JavaWriter.className(contract.name()) : named));
  }

  private static String classOf(Job job, Path output) {
    String file = String.valueOf(output.getFileName());
    String name = file.replaceFirst("\\.java$", "");
    if (name.equals(file) || !JAVA_CLASS.matcher(name).matches()) {
      throw job.misuse("--output: expected a Java file name such as Shop.java, found " + file);
    }
    return name;
  }

  private int run(Job job, AdminOptions admin, Function<Contract, String> writer) {
    String code;
    try {
      code = writer.apply(read(job, admin));
    } catch (IllegalArgumentException e) {
      String source = (job.file == null ? job.realm : job.file) + ": ";
      throw new CommandFailure(
          "starling: " + source + String.valueOf(e.getMessage()).replace("\n", "\n" + source));
    }
    if (job.output == null) {
      terminal.out().print(code);
      terminal.out().flush();
    } else {
      save(job.output, code.getBytes(StandardCharsets.UTF_8));
    }
    return ExitCode.DONE;
  }

  private Contract read(Job job, AdminOptions admin) {
    if (job.file != null && job.realm == null) {
      return Contract.read(Documents.read(job.file), it -> terminal.complain("warning: " + it));
    }
    if (job.file != null || job.realm == null) {
      throw job.misuse("give either a contract FILE or --realm");
    }
    try (AdminOptions.Session session = admin.session()) {
      return Contract.of(
          Untyped.members(session.call("contract.export", List.of(job.realm), Map.of())));
    }
  }

  /** An unchanged file keeps its time, so that builds and file watchers stay idle. */
  private static void save(Path file, byte[] code) {
    try {
      if (Files.isRegularFile(file)) {
        byte[] old = Files.readAllBytes(file);
        if (Arrays.equals(old, code)) {
          return;
        }
        if (old.length > 0 && !new String(old, StandardCharsets.UTF_8).contains(Source.NOTICE)) {
          throw new CommandFailure(
              "starling: "
                  + file
                  + " is not a generated file; delete it or choose another --output");
        }
      }
      Path folder = file.toAbsolutePath().getParent();
      if (folder != null && !Files.isDirectory(folder)) {
        Files.createDirectories(folder);
      }
      Files.write(file, code);
    } catch (IOException e) {
      throw new CommandFailure("starling: cannot write " + file + ": " + FailureText.of(e));
    }
  }
}
