package io.starling.settings;

/** Where a value of the configuration was written. */
public sealed interface Origin {

  /** Formats the origin for messages: {@code starling.yaml:3:7}, {@code --set limits.nesting}. */
  String describe();

  /** A built-in default. */
  record Default() implements Origin {
    @Override
    public String describe() {
      return "default";
    }
  }

  /**
   * A position in a file.
   *
   * @param file name of the file as the user gave it
   * @param line line, from 1
   * @param column column, from 1; 0 if it is unknown
   */
  record InFile(String file, int line, int column) implements Origin {
    @Override
    public String describe() {
      return file + ":" + line + (column == 0 ? "" : ":" + column);
    }
  }

  /**
   * An environment variable.
   *
   * @param variable its name
   */
  record Environment(String variable) implements Origin {
    @Override
    public String describe() {
      return "environment " + variable;
    }
  }

  /**
   * A command-line argument.
   *
   * @param key the part before {@code =}; the value is not kept, because it may be a secret
   */
  record CommandLine(String key) implements Origin {
    @Override
    public String describe() {
      return "--set " + key;
    }
  }
}
