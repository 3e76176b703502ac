package io.starling.simulator;

import java.io.IOException;
import java.io.InputStream;

/**
 * Loads a second copy of Starling's classes, rewritten to run in a {@link Simulation}. Libraries
 * and this package are shared with the parent loader and stay unchanged.
 */
public final class SimulatingClassLoader extends ClassLoader {

  private final ClassRewriter rewriter;

  /** Creates a loader that reads classes from the class path of the tests. */
  public SimulatingClassLoader() {
    super("simulated", SimulatingClassLoader.class.getClassLoader());
    this.rewriter = new ClassRewriter(getParent());
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("io.starling.") || name.startsWith(getClass().getPackageName())) {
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
