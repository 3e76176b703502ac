package io.starling.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Parameters;

/** The arguments REALM and NAME, which identify an object in a realm. */
public final class Named {
  @Parameters(index = "0", paramLabel = "REALM")
  private String realm = "";

  @Parameters(index = "1", paramLabel = "NAME")
  private String name = "";

  Named() {}

  public String realm() {
    return realm;
  }

  public String name() {
    return name;
  }

  /** Returns the arguments of a procedure: realm and name. */
  public List<Object> args() {
    return List.of(realm, name);
  }

  /** Returns the arguments of a procedure: realm, name and {@code others}. */
  public List<Object> and(Object... others) {
    List<Object> args = new ArrayList<>(args());
    args.addAll(Arrays.asList(others));
    return args;
  }
}
