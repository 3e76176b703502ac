package io.starling.store;

/** One write, in the form that is replicated. Each has a unique dot. */
public sealed interface Write {

  /** Returns the identity of the write. */
  Dot dot();

  /** Returns when it was written: see {@link Hlc}. */
  long hlc();

  String realm();

  /** Returns how often the realm had been dropped. A write to an older incarnation is ignored. */
  int incarnation();

  /** A field of an entry was set or removed. */
  record OfCell(Key key, int incarnation, Cell cell) implements Write {

    @Override
    public Dot dot() {
      return cell.dot();
    }

    @Override
    public long hlc() {
      return cell.hlc();
    }

    @Override
    public String realm() {
      return key.realm();
    }
  }

  /**
   * A realm was dropped with all its entries.
   *
   * @param incarnation the realm's new incarnation, from 1
   */
  record OfDrop(String realm, int incarnation, Dot dot, long hlc) implements Write {}
}
