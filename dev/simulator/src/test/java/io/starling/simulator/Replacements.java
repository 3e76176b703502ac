package io.starling.simulator;

import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the {@link Replaces} method for a member that code refers to. */
final class Replacements {

  private record Replacement(Class<?> owner, DirectMethodHandleDesc method) {}

  private final Map<String, List<Replacement>> byMember = new HashMap<>();

  Replacements(Class<?>... holders) {
    for (Class<?> holder : holders) {
      for (Method method : holder.getDeclaredMethods()) {
        Replaces replaces = method.getAnnotation(Replaces.class);
        if (replaces != null) {
          byMember
              .computeIfAbsent(
                  replaces.member().isEmpty() ? method.getName() : replaces.member(),
                  _ -> new ArrayList<>())
              .add(new Replacement(replaces.value(), describe(method)));
        }
      }
    }
  }

  private static DirectMethodHandleDesc describe(Method method) {
    return MethodHandleDesc.ofMethod(
        DirectMethodHandleDesc.Kind.STATIC,
        method.getDeclaringClass().describeConstable().orElseThrow(),
        method.getName(),
        MethodType.methodType(method.getReturnType(), method.getParameterTypes())
            .describeConstable()
            .orElseThrow());
  }

  /** Returns the replacement of a method or constructor, or null. A field has no parameters. */
  DirectMethodHandleDesc find(
      ClassDesc owner, String name, List<ClassDesc> parameters, boolean hasReceiver) {
    for (Replacement candidate : byMember.getOrDefault(name, List.of())) {
      MethodTypeDesc type = candidate.method.invocationType();
      int skipped = hasReceiver ? 1 : 0;
      if (type.parameterCount() == parameters.size() + skipped
          && type.parameterList().subList(skipped, type.parameterCount()).equals(parameters)
          && (hasReceiver ? isSubtype(owner, candidate.owner) : is(owner, candidate.owner))) {
        return candidate.method;
      }
    }
    return null;
  }

  private static boolean is(ClassDesc type, Class<?> other) {
    return type.descriptorString().equals(other.descriptorString());
  }

  private static boolean isSubtype(ClassDesc type, Class<?> parent) {
    try {
      String name = type.packageName() + "." + type.displayName();
      return parent.isAssignableFrom(
          Class.forName(name, false, Replacements.class.getClassLoader()));
    } catch (ClassNotFoundException _) {
      return false;
    }
  }
}
