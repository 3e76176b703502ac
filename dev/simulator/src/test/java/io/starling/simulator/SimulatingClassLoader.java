package io.starling.simulator;

import java.io.IOException;
import java.io.InputStream;

/**
 * Loads a second copy of Starling's classes, rewritten to run in a {@link Simulation}. Libraries,
 * the test defaults and this package are shared with the parent loader and stay unchanged.
 */
public final class SimulatingClassLoader extends ClassLoader {

  private final ClassRewriter rewriter;

  /** Creates a loader that reads classes from the class path of the tests. */
  public SimulatingClassLoader() {
    super("simulated", SimulatingClassLoader.class.getClassLoader());
    this.rewriter = new ClassRewriter(getParent());
    // Surefire enables assertions only for its own class loader.
    setDefaultAssertionStatus(SimulatingClassLoader.class.desiredAssertionStatus());
  }

  static boolean reloads(String className) {
    return className.startsWith("io.starling.")
        && !className.startsWith("io.starling.testing.")
        && !className
            .substring(0, className.lastIndexOf('.'))
            .equals(Simulation.class.getPackageName());
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!reloads(name)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (file == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] rewritten = rewriter.rewrite(file.readAllBytes());
      return defineClass(name, rewritten, 0, rewritten.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }
}
