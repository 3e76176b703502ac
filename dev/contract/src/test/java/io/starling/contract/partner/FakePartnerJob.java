package io.starling.contract.partner;

import io.starling.contract.wire.Partner;
import io.starling.contract.wire.Wire;
import java.io.IOException;

/** A job whose partner is played by the test, behind a {@link Route}. */
abstract class FakePartnerJob implements PartnerJob {

  final Cell cell;
  final Route route;
  private final Partner partner = new Partner(this::serve);
  private volatile boolean hasWorked;

  FakePartnerJob(Cell cell) throws IOException {
    this.cell = cell;
    this.route = new Route(cell, partner.port());
  }

  /** Serves one connection, with the route's {@linkplain Route#current current failure}. */
  abstract void serve(Wire wire) throws IOException;

  final void worked() {
    hasWorked = true;
  }

  @Override
  public boolean hasWorked() {
    return hasWorked;
  }

  @Override
  public void set(Failure failure) throws IOException {
    hasWorked = false;
    route.set(failure);
  }

  @Override
  public void close() throws IOException {
    partner.close();
    route.close();
  }
}
