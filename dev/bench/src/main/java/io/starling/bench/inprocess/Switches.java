package io.starling.bench.inprocess;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Loads the router with switches for what it always counts, so that the same compiled code can be
 * measured with it and without. A method that counts returns at once while its switch is off.
 *
 * <p>Threads: the switches belong to the one loop that is measured.
 */
public final class Switches extends URLClassLoader {

  /** Whether nothing is counted for {@code starling top}. */
  public static boolean isTrafficOff;

  /** Whether the times of calls are not counted. */
  public static boolean areTimesOff;

  private record Switch(String field, String type, String method) {

    boolean isOf(MethodModel other) {
      return other.methodName().equalsString(method);
    }
  }

  private static final List<Switch> ALL =
      List.of(
          new Switch("isTrafficOff", "io.starling.router.session.Session", "count"),
          new Switch("isTrafficOff", "io.starling.router.diagnostics.traffic.Traffic", "add"),
          new Switch(
              "isTrafficOff", "io.starling.router.diagnostics.traffic.Traffic", "addMessage"),
          new Switch("areTimesOff", "io.starling.router.port.CallTimes", "add"),
          new Switch("areTimesOff", "io.starling.router.loop.Rounds", "end"));

  private Switches() throws IOException {
    super(new URL[0], getPlatformClassLoader());
    String path = System.getProperty("java.class.path");
    for (String entry : Pattern.compile(File.pathSeparator).splitAsStream(path).toList()) {
      addURL(Path.of(entry).toUri().toURL());
    }
  }

  /** Returns whether the classes of the caller have switches. */
  static boolean areThere() {
    return !Switches.class.getClassLoader().equals(getSystemClassLoader());
  }

  /** Runs a program once more, with switches. */
  static void run(Class<?> program, String[] arguments)
      throws IOException, ReflectiveOperationException {
    Switches loader = new Switches();
    Thread.currentThread().setContextClassLoader(loader);
    for (Switch each : ALL) {
      loader.loadClass(each.type);
    }
    loader
        .loadClass(program.getName())
        .getMethod("main", String[].class)
        .invoke(null, (Object) arguments);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    List<Switch> switches = ALL.stream().filter(each -> each.type.equals(name)).toList();
    if (switches.isEmpty()) {
      return super.findClass(name);
    }
    try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
      byte[] octets = Objects.requireNonNull(file, name).readAllBytes();
      for (Switch each : switches) {
        octets = with(each, ClassFile.of().parse(octets));
      }
      return defineClass(name, octets, 0, octets.length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] with(Switch added, ClassModel type) {
    if (type.methods().stream().noneMatch(added::isOf)) {
      throw new IllegalStateException("the router has no method for " + added);
    }
    CodeTransform guard =
        new CodeTransform() {
          @Override
          public void atStart(CodeBuilder code) {
            ClassDesc owner = ClassDesc.of(Switches.class.getName());
            code.getstatic(owner, added.field, ConstantDescs.CD_boolean)
                .ifThen(CodeBuilder::return_);
          }

          @Override
          public void accept(CodeBuilder code, CodeElement element) {
            code.with(element);
          }
        };
    return ClassFile.of()
        .transformClass(type, ClassTransform.transformingMethodBodies(added::isOf, guard));
  }
}
