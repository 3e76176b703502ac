package io.starling.simulator;

import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/**
 * Replaces what differs from one JVM to the next: random numbers, identity hash codes, and the
 * iteration order of immutable collections.
 */
public final class Randomness {

  /** Draws from whichever simulation runs, since a static field may keep it for several. */
  @SuppressWarnings("serial")
  private static final SecureRandom SEEDED =
      new SecureRandom() {
        @Override
        public void nextBytes(byte[] bytes) {
          random().nextBytes(bytes);
        }
      };

  /** A generator for each class initializer that is running. */
  private static final Deque<RandomGenerator> INITIALIZERS = new ArrayDeque<>();

  private Randomness() {}

  private static RandomGenerator random() {
    return INITIALIZERS.isEmpty() ? Simulation.current().random() : INITIALIZERS.peek();
  }

  /** A class initializer runs for one seed only, so it must not use up numbers of that seed. */
  public static void enterInitializer() {
    INITIALIZERS.push(new SplittableRandom(0));
  }

  public static void exitInitializer() {
    INITIALIZERS.pop();
  }

  @Replaces(value = SecureRandom.class, member = Replaces.CONSTRUCTOR)
  public static SecureRandom newSecureRandom() {
    return SEEDED;
  }

  @Replaces(value = Random.class, member = Replaces.CONSTRUCTOR)
  public static Random newRandom() {
    return SEEDED;
  }

  @Replaces(UUID.class)
  public static UUID randomUUID() {
    return new UUID(random().nextLong(), random().nextLong());
  }

  /** ThreadLocalRandom is final, so the calls that may reach it are replaced. */
  private static RandomGenerator seeded(RandomGenerator generator) {
    return generator instanceof ThreadLocalRandom ? random() : generator;
  }

  @Replaces(RandomGenerator.class)
  public static long nextLong(RandomGenerator generator) {
    return seeded(generator).nextLong();
  }

  @Replaces(RandomGenerator.class)
  public static long nextLong(RandomGenerator generator, long bound) {
    return seeded(generator).nextLong(bound);
  }

  @Replaces(RandomGenerator.class)
  public static long nextLong(RandomGenerator generator, long origin, long bound) {
    return seeded(generator).nextLong(origin, bound);
  }

  @Replaces(RandomGenerator.class)
  public static int nextInt(RandomGenerator generator, int bound) {
    return seeded(generator).nextInt(bound);
  }

  @Replaces(RandomGenerator.class)
  public static int nextInt(RandomGenerator generator, int origin, int bound) {
    return seeded(generator).nextInt(origin, bound);
  }

  @Replaces(RandomGenerator.class)
  public static double nextDouble(RandomGenerator generator) {
    return seeded(generator).nextDouble();
  }

  @Replaces(Set.class)
  public static <T> Set<T> copyOf(Collection<T> elements) {
    return Collections.unmodifiableSet(new LinkedHashSet<>(elements));
  }

  @Replaces(Map.class)
  public static <K, V> Map<K, V> copyOf(Map<K, V> entries) {
    return Collections.unmodifiableMap(new LinkedHashMap<>(entries));
  }

  /** Returns the hash code that an object has been given, or a new one if that is 0. */
  public static int identityHash(int given, Class<?> type) {
    return given != 0 ? given : Simulation.current().identityHashes.merge(type, 1, Integer::sum);
  }

  /** Adds a component to the hash code of a record. */
  public static int hash(int hash, Object component) {
    return hash(
        hash,
        component instanceof Enum<?> constant ? constant.ordinal() : Objects.hashCode(component));
  }

  public static int hash(int hash, int component) {
    return 31 * hash + component;
  }

  public static int hash(int hash, long component) {
    return hash(hash, Long.hashCode(component));
  }

  public static int hash(int hash, float component) {
    return hash(hash, Float.hashCode(component));
  }

  public static int hash(int hash, double component) {
    return hash(hash, Double.hashCode(component));
  }
}
