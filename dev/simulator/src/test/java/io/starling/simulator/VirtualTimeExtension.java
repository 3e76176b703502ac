package io.starling.simulator;

import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Implements {@link InVirtualTime}: redirects JUnit's calls to a {@link SimulatedRun}. */
final class VirtualTimeExtension implements InvocationInterceptor {

  private static final long DEFAULT_SEED = 1;
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(VirtualTimeExtension.class);

  @Override
  public void interceptBeforeEachMethod(
      Invocation<Void> real, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    simulate(real, call, context);
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> real, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    simulate(real, call, context);
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> real, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    simulate(real, call, context);
  }

  @Override
  public void interceptAfterEachMethod(
      Invocation<Void> real, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    simulate(real, call, context);
  }

  @Override
  public void interceptBeforeAllMethod(
      Invocation<Void> real, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
    throw new ExtensionConfigurationException(
        "each test in virtual time has its own simulation: replace @BeforeAll with @BeforeEach");
  }

  @Override
  public <T> T interceptTestFactoryMethod(
      Invocation<T> real, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
    throw new ExtensionConfigurationException(
        "dynamic tests cannot run in virtual time: use @ParameterizedTest");
  }

  private static void simulate(
      Invocation<Void> real, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    real.skip();
    long seed = context.getConfigurationParameter("seed", Long::valueOf).orElse(DEFAULT_SEED);
    // JUnit closes the run together with the test's store.
    context
        .getStore(NAMESPACE)
        .computeIfAbsent(
            SimulatedRun.class,
            _ -> new SimulatedRun(seed, context.getRequiredTestInstances().getAllInstances()),
            SimulatedRun.class)
        .invoke(call.getTarget().orElseThrow(), call.getExecutable(), call.getArguments());
  }
}
