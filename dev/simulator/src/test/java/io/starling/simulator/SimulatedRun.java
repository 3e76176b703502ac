package io.starling.simulator;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The simulation of one test, and the reloaded copies of its instances. */
final class SimulatedRun implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SimulatedRun.class);
  private static final String FAILED_ASSUMPTION = "org.opentest4j.TestAbortedException";

  /** All tests share the loader, because rewriting a node's classes takes seconds. */
  private static final ClassLoader LOADER = new SimulatingClassLoader();

  private final long seed;
  private final List<Object> instances;
  private final Map<Object, Object> copies = new IdentityHashMap<>();
  private final Simulation simulation;

  /** Starts a simulation for JUnit's instances. A nested test has several, the outermost first. */
  SimulatedRun(long seed, List<Object> instances) {
    this.seed = seed;
    this.instances = instances;
    this.simulation = Simulation.begin(seed, LOG::info);
  }

  /** Calls a method on the copy of an instance, unless an earlier call broke the simulation. */
  void invoke(Object instance, Method method, List<Object> arguments) throws Throwable {
    if (simulation.hasFailed()) {
      return;
    }
    try {
      simulation
          .complete(
              () ->
                  ReflectionSupport.invokeMethod(
                      reload(method), copyOf(instance), translate(arguments)))
          .get();
    } catch (ExecutionException failed) {
      Throwable cause = failed.getCause();
      throw cause.getClass().getName().equals(FAILED_ASSUMPTION) ? cause : withSeed(cause);
    } catch (InterruptedException timeout) {
      throw withSeed(timeout);
    }
  }

  private AssertionError withSeed(Throwable cause) {
    return new AssertionError(
        "failed after %d virtual ms, replay with -Dseed=%d: %s"
            .formatted(simulation.elapsed().toMillis(), seed, cause),
        cause);
  }

  private Object copyOf(Object instance) throws ReflectiveOperationException {
    Object copy = copies.get(instance);
    if (copy == null) {
      int depth = instances.indexOf(instance);
      Class<?> type = reload(instance.getClass());
      copy =
          depth == 0
              ? ReflectionSupport.newInstance(type)
              : ReflectionSupport.newInstance(type, copyOf(instances.get(depth - 1)));
      for (Field source :
          AnnotationSupport.findAnnotatedFields(instance.getClass(), TempDir.class)) {
        Field target = reload(source.getDeclaringClass()).getDeclaredField(source.getName());
        source.setAccessible(true);
        target.setAccessible(true);
        target.set(copy, source.get(instance));
      }
      copies.put(instance, copy);
    }
    return copy;
  }

  private static Object[] translate(List<Object> arguments) throws ClassNotFoundException {
    List<Object> translated = new ArrayList<>();
    for (Object argument : arguments) {
      if (argument instanceof Enum<?> constant) {
        translated.add(reload(constant.getDeclaringClass()).getEnumConstants()[constant.ordinal()]);
      } else if (argument != null && SimulatingClassLoader.reloads(argument.getClass().getName())) {
        throw new ExtensionConfigurationException(
            "a "
                + argument.getClass().getName()
                + " cannot enter the simulation: pass an enum or a JDK type");
      } else {
        translated.add(argument);
      }
    }
    return translated.toArray();
  }

  private static Method reload(Method method) throws ReflectiveOperationException {
    Class<?>[] parameters = method.getParameterTypes();
    for (int i = 0; i < parameters.length; i++) {
      parameters[i] = reload(parameters[i]);
    }
    return reload(method.getDeclaringClass()).getDeclaredMethod(method.getName(), parameters);
  }

  private static Class<?> reload(Class<?> type) throws ClassNotFoundException {
    return type.isPrimitive() ? type : Class.forName(type.getName(), false, LOADER);
  }

  @Override
  public void close() {
    simulation.end();
  }
}
