package app;

import io.starling.client.WampException;
import io.starling.client.typed.TypedProcedure.Handler;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

final class Errors {
  private static final Logger LOG = LoggerFactory.getLogger(Errors.class);

  private Errors() {}

  /** Callers see only a WampException whose URI starts with "app.". Other errors go to the log. */
  static <A, R, P> Handler<A, R, P> hideErrors(Handler<A, R, P> procedure) {
    return (arguments, call) -> {
      try {
        return procedure.handle(arguments, call);
      } catch (Exception e) {
        Throwable cause = e instanceof CompletionException ? e.getCause() : e;
        if (cause instanceof WampException error && error.uri().startsWith("app.")) {
          throw error;
        }
        LOG.error("{} failed", call.invocation().procedure(), e);
        throw new WampException("app.error.internal", "Something went wrong.");
      }
    };
  }
}
