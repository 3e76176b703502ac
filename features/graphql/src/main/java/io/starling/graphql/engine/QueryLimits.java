package io.starling.graphql.engine;

/** The limits of one operation. Fields and calls are counted with all fragments expanded. */
public record QueryLimits(int depth, int fields, int calls) {

  /** Returns the failure of an operation that needs more than {@link #calls}. */
  public Failure tooManyCalls() {
    return Failure.limit("calls", "the operation needs more than " + calls + " calls");
  }
}
