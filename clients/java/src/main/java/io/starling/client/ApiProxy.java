package io.starling.client;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Implements an interface whose methods call procedures and publish events. */
final class ApiProxy implements java.lang.reflect.InvocationHandler {

  private final WampClient client;
  private final Class<?> api;
  private final UnaryOperator<CallRequest> options;
  private final Map<Method, ApiMethod> methods = new HashMap<>();

  private ApiProxy(WampClient client, Class<?> api, UnaryOperator<CallRequest> options) {
    this.client = client;
    this.api = api;
    this.options = options;
    remoteMethods(api).forEach(method -> methods.put(method, new ApiMethod(method)));
  }

  /** See {@link WampClient#proxy}. */
  static <T> T of(WampClient client, Class<T> api, UnaryOperator<CallRequest> options) {
    Class<?>[] interfaces = {api};
    return api.cast(
        Proxy.newProxyInstance(
            api.getClassLoader(), interfaces, new ApiProxy(client, api, options)));
  }

  /** Returns the methods that stand for a procedure or a topic. */
  static List<Method> remoteMethods(Class<?> api) {
    if (!api.isInterface()) {
      throw new IllegalArgumentException(api.getName() + " is not an interface");
    }
    return Arrays.stream(api.getMethods())
        .filter(method -> Modifier.isAbstract(method.getModifiers()) && !isOfObject(method))
        .toList();
  }

  private static boolean isOfObject(Method method) {
    try {
      Method ignored = Object.class.getMethod(method.getName(), method.getParameterTypes());
      return true;
    } catch (NoSuchMethodException e) {
      return false;
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // A proxy is equal only to itself.
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given)
      throws Throwable {
    Object[] args = given == null ? new Object[0] : given;
    ApiMethod remote = methods.get(method);
    if (remote != null) {
      return remote.invoke(client, args, options);
    }
    if (method.isDefault()) {
      return invokeDefault(proxy, method, args);
    }
    return switch (method.getName()) {
      case "equals" -> proxy == args[0];
      case "hashCode" -> System.identityHashCode(proxy);
      default -> "WAMP proxy for " + api.getName();
    };
  }

  /** The JDK's own helper refuses interfaces that are not public. */
  private static @Nullable Object invokeDefault(Object proxy, Method method, Object[] args)
      throws Throwable {
    Class<?> owner = method.getDeclaringClass();
    ApiProxy.class.getModule().addReads(owner.getModule());
    if (Modifier.isPublic(owner.getModifiers())) {
      return java.lang.reflect.InvocationHandler.invokeDefault(proxy, method, args);
    }
    return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
        .unreflectSpecial(method, owner)
        .asFixedArity()
        .bindTo(proxy)
        .invokeWithArguments(args);
  }
}
