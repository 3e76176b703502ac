package io.starling.tasks.state;

import io.starling.wamp.uri.Uri;
import java.util.List;

/**
 * A task's caller and procedure. Tasks with equal mandates share one object.
 *
 * @param isDisclosed whether the worker learns the caller's identity without asking for it
 * @param isApproved whether a dynamic authorizer has allowed the call
 */
public record Mandate(Uri procedure, Caller caller, boolean isDisclosed, boolean isApproved) {

  public List<?> toValues() {
    return List.of(procedure.text(), caller.toValues(), isDisclosed, isApproved);
  }

  public static Mandate from(Fields in) {
    return new Mandate(Uri.of(in.text()), Caller.from(in.nested()), in.flag(), in.flag());
  }
}
