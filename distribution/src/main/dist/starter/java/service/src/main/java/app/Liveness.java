package app;

import io.starling.client.Registration;
import io.starling.client.SessionListener;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationContext;
import org.springframework.stereotype.Component;

/** Fails the liveness check if the node revokes a procedure, because only a restart restores it. */
@Component
record Liveness(ApplicationContext context) implements SessionListener {
  @Override
  public void registrationEnded(Registration registration, String reason) {
    AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
  }
}
