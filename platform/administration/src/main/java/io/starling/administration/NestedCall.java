package io.starling.administration;

import io.starling.router.port.CallOutcome;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.router.port.ServiceCall;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A call that one administrative procedure makes for its caller; see {@link AdminCall#invoke}. */
final class NestedCall implements ServiceCall {

  private final AdminCall outer;
  private final Uri procedure;
  private final List<@Nullable Object> args;
  private final Map<String, @Nullable Object> kwargs;
  private @Nullable Object value;
  private @Nullable AdminException refusal;

  NestedCall(AdminCall outer, Uri procedure, List<?> args, Map<String, ?> kwargs) {
    this.outer = outer;
    this.procedure = procedure;
    this.args = new ArrayList<>(args);
    this.kwargs = new HashMap<>(kwargs);
  }

  /** Returns the result of a call that has been answered, or throws its error. */
  @Nullable Object value() {
    if (refusal != null) {
      throw refusal;
    }
    return value;
  }

  @Override
  public Uri realm() {
    return outer.call().realm();
  }

  @Override
  public Uri procedure() {
    return procedure;
  }

  @Override
  public long session() {
    return outer.call().session();
  }

  @Override
  public Principal principal() {
    return outer.call().principal();
  }

  @Override
  public Origin origin() {
    return outer.call().origin();
  }

  @Override
  public List<@Nullable Object> args() {
    return args;
  }

  @Override
  public Map<String, @Nullable Object> kwargs() {
    return kwargs;
  }

  @Override
  public void result(
      List<? extends @Nullable Object> results, Map<String, ? extends @Nullable Object> remarks) {
    value = results.isEmpty() ? null : results.getFirst();
    if (remarks.get("warnings") instanceof List<?> warnings) {
      warnings.forEach(warning -> outer.warn(String.valueOf(warning)));
    }
  }

  @Override
  public void error(
      Uri error,
      List<? extends @Nullable Object> texts,
      Map<String, ? extends @Nullable Object> details) {
    refuse(AdminException.of(new CallOutcome.Failure(error, new ArrayList<>(texts), Map.of())));
  }

  /** Answers with a refusal, which keeps its remedy. */
  void refuse(AdminException reason) {
    refusal = reason;
  }
}
