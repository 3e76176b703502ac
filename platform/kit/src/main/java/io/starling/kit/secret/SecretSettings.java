package io.starling.kit.secret;

import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.ProcessText;
import io.starling.settings.Secret;
import io.starling.settings.binding.SecretFile;
import io.starling.wamp.uri.Uri;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One entry of the section {@code secrets}. */
public record SecretSettings(
    @Key(unset = "none", doc = "File that contains the secret. A final line break is ignored.")
        @Nullable Path file,
    @Key(unset = "none", doc = "Environment variable that contains the secret.")
        @Nullable String env,
    @Key(
            fallback = "[]",
            doc =
                "Realms whose documents can use the secret. A prototype stands for all its realms,"
                    + " but only in documents that the master realm loads. The master realm can use"
                    + " every secret.")
        List<Uri> realms) {

  /** Requires exactly one source. */
  public SecretSettings {
    realms = List.copyOf(realms);
    if ((file == null) == (env == null)) {
      throw ConfigException.of("file", "set either file or env");
    }
  }

  /**
   * Reads the value.
   *
   * @param key this entry's key in the configuration, for errors
   * @throws ConfigException if the value is missing, empty or not UTF-8
   */
  Secret read(String key, Map<String, String> environment) {
    if (file == null) {
      String value = environment.getOrDefault(env, "");
      if (value.isBlank()) {
        throw ConfigException.of(key + ".env", "the variable " + env + " is not set, or is empty");
      }
      Optional<String> cause = ProcessText.problem(value);
      if (cause.isPresent()) {
        throw ConfigException.of(key + ".env", "cannot decode " + env + ": " + cause.get());
      }
      return Secret.of(value);
    }
    try {
      return SecretFile.read(file);
    } catch (IllegalArgumentException e) {
      throw ConfigException.of(key + ".file", String.valueOf(e.getMessage()));
    }
  }

  /**
   * Returns the content of the file, if it is readable now. A pipe is left alone, because it can be
   * read only once.
   */
  public Optional<Secret> peek() {
    try {
      return Optional.ofNullable(file).filter(Files::isRegularFile).map(SecretFile::read);
    } catch (IllegalArgumentException _) {
      return Optional.empty(); // A starting node reports it.
    }
  }

  /** Like {@link #read}, for a secret that has a value already. */
  Secret reread(String key, Map<String, String> environment, Secret old) {
    if (file == null || !file.equals(old.file())) {
      return read(key, environment).replacing(old);
    }
    try {
      return SecretRotation.next(old);
    } catch (IllegalArgumentException e) {
      throw ConfigException.of(key + ".file", String.valueOf(e.getMessage()));
    }
  }
}
