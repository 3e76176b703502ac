package io.starling.distribution.endurance;

/** Something that the test measures, such as the objects of one class. */
record Quantity(Kind kind, String subject) {

  /** Each kind has the growth per round that fluctuations can explain. */
  enum Kind {
    /** The live objects of a class. */
    OBJECTS(0.1),
    /** The size of all live objects. */
    HEAP_BYTES(1 << 10),
    /** The size of a folder in the data directories. */
    STORED_BYTES(1 << 10),
    FILES(0.1),
    /** The entries of the replicated store, with its tombstones. */
    STORE_ENTRIES(0.1),
    TIMERS(0.1),
    /** The series of one metric. */
    SERIES(0.1),
    /** The value of a metric that counts bytes which the node holds. */
    ACCOUNTED_BYTES(16),
    RESIDENT_BYTES(32 << 10),
    THREADS(0.1),
    DESCRIPTORS(0.1),
    /** A count that only shows that {@link Upkeep} has run. */
    EVIDENCE(Double.POSITIVE_INFINITY);

    final double noise;

    Kind(double noise) {
      this.noise = noise;
    }

    /** The other kinds have hundreds of quantities, so the report lists only those that grow. */
    boolean isAlwaysReported() {
      return this != OBJECTS && this != SERIES && this != ACCOUNTED_BYTES && this != EVIDENCE;
    }

    Quantity of(String subject) {
      return new Quantity(this, subject);
    }
  }

  @Override
  public String toString() {
    return kind + " " + subject;
  }
}
