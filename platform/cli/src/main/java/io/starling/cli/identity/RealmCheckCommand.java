package io.starling.cli.identity;

import io.starling.cli.CommandFailure;
import io.starling.cli.DocumentCheck;
import io.starling.cli.Terminal;
import io.starling.cli.Upload;
import io.starling.kit.RealmCheck;
import io.starling.kit.RealmFormat;
import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.FileTrouble;
import io.starling.settings.Origin;
import io.starling.settings.binding.RealmFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code starling realm check}. */
@Command(
    name = "check",
    description = "Validates files for 'starling apply', and lists all errors. Needs no node.")
final class RealmCheckCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Mixin private DocumentCheck check = new DocumentCheck();

  RealmCheckCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    return check.run(terminal, this::validate);
  }

  private void validate(Path path, List<ConfigProblem> warnings) {
    List<ConfigProblem> errors = new ArrayList<>();
    try (RealmFile file = RealmFile.open(path, RealmFormat::isText)) {
      Map<RealmFile.Realm, Map<String, @Nullable Object>> realms = new LinkedHashMap<>();
      file.read(
          _ -> true, new Upload(Integer.MAX_VALUE, (whole, realm) -> realms.put(realm, whole)));
      Iterator<RealmCheck> results = RealmCheck.of(List.copyOf(realms.values())).iterator();
      for (RealmFile.Realm realm : realms.keySet()) {
        RealmCheck result = results.next();
        errors.addAll(file.located(realm, result.errors()));
        (check.isStrict() ? errors : warnings).addAll(file.located(realm, result.warnings()));
      }
      if (realms.isEmpty()) {
        errors.add(new ConfigProblem(new Origin.InFile(path.toString(), 1, 0), "", "is empty"));
      }
    } catch (IOException e) {
      throw new CommandFailure("cannot be read: " + FileTrouble.reason(e));
    }
    if (!errors.isEmpty()) {
      throw new ConfigException(errors.stream().sorted(ConfigProblem.BY_PLACE).toList());
    }
  }
}
