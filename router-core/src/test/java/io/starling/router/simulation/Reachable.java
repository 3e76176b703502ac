package io.starling.router.simulation;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What can be reached from an object through fields of our own classes, arrays and collections: a
 * heap walk that finds what a table forgot to forget.
 */
final class Reachable {

  /** Classes whose objects belong to a session and must go with it. */
  private static final Set<String> OF_SESSIONS =
      Set.of(
          "Session",
          "Connection",
          "Subscriber",
          "Participant",
          "PendingCall",
          "RemoteCall",
          "LocalCallee",
          "RemoteCallee",
          "Registration",
          "Members",
          "Membership",
          "PausedPublisher");

  /** A class and the number of its objects that were reached. */
  record Type(String name, int objects) {

    boolean isOfSession() {
      return OF_SESSIONS.contains(name);
    }

    @Override
    public String toString() {
      return objects + " " + name;
    }
  }

  /** The reference fields of each product class, with inherited ones; null for other classes. */
  private static final ClassValue<Field @Nullable []> FIELDS =
      new ClassValue<>() {
        @Override
        protected Field @Nullable [] computeValue(Class<?> type) {
          return isOurs(type) && !isOfTest(type) ? referenceFields(type) : null;
        }
      };

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Object> todo = new ArrayDeque<>();
  private final Map<Class<?>, Integer> counts = new HashMap<>();

  private Reachable() {}

  /** Walks all objects that are reached from one. */
  static Reachable from(Object root) {
    Reachable walk = new Reachable();
    walk.meet(root);
    while (!walk.todo.isEmpty()) {
      walk.visit(walk.todo.remove());
    }
    return walk;
  }

  /** Returns the product classes of the objects, in alphabetical order. */
  List<Type> types() {
    return counts.entrySet().stream()
        .map(count -> new Type(count.getKey().getSimpleName(), count.getValue()))
        .sorted(Comparator.comparing(Type::name))
        .toList();
  }

  /** Returns the objects of a class. */
  <T> List<T> all(Class<T> type) {
    return seen.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Returns the value of a field of the first object of a class that is reached from another. */
  static Object field(Object root, String simpleName, String field) {
    Object object = find(root, simpleName);
    try {
      Field declared = object.getClass().getDeclaredField(field);
      declared.setAccessible(true);
      return value(object, declared);
    } catch (NoSuchFieldException e) {
      throw new AssertionError(e);
    }
  }

  private static Object find(Object root, String simpleName) {
    Reachable walk = new Reachable();
    walk.meet(root);
    while (!walk.todo.isEmpty()) {
      Object object = walk.todo.remove();
      if (object.getClass().getSimpleName().equals(simpleName)) {
        return object;
      }
      walk.visit(object);
    }
    throw new AssertionError("no " + simpleName + " is reached");
  }

  private void meet(Object object) {
    if (object != null && seen.add(object)) {
      todo.add(object);
    }
  }

  private void visit(Object object) {
    Class<?> type = object.getClass();
    if (object instanceof Object[] array) {
      for (Object element : array) {
        meet(element);
      }
    } else if (object instanceof Collection<?> collection) {
      collection.forEach(this::meet);
    } else if (object instanceof Map<?, ?> map) {
      map.forEach(
          (key, value) -> {
            meet(key);
            meet(value);
          });
    } else if (FIELDS.get(type) instanceof Field[] fields) {
      counts.merge(type, 1, Integer::sum);
      for (Field field : fields) {
        meet(value(object, field));
      }
    }
  }

  private static boolean isOurs(Class<?> type) {
    return type.getName().startsWith("io.starling.");
  }

  private static boolean isOfTest(Class<?> type) {
    return type.getName().startsWith("io.starling.router.simulation.")
        || type.getName().startsWith("io.starling.router.scenario.");
  }

  private static Field[] referenceFields(Class<?> type) {
    Field[] fields =
        Stream.<Class<?>>iterate(type, Reachable::isOurs, Class::getSuperclass)
            .flatMap(declaring -> Stream.of(declaring.getDeclaredFields()))
            .filter(field -> !Modifier.isStatic(field.getModifiers()))
            .filter(field -> !field.getType().isPrimitive())
            .toArray(Field[]::new);
    AccessibleObject.setAccessible(fields, true);
    return fields;
  }

  private static Object value(Object object, Field field) {
    try {
      return field.get(object);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }
}
