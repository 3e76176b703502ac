package io.starling.kit.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.starling.router.port.ValueLimits;
import io.starling.router.port.ValueMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** What clients are told of failures, whatever they have asked for. */
class ApiErrorTest {

  private static final ApiError BUG = new ApiError(500, "internal_error", "the log says why");

  private final List<Throwable> log = new ArrayList<>();

  private ApiError told(Throwable failure) {
    return ApiError.of(failure, BUG, log::add);
  }

  @Test
  void refusalsAreToldAsTheyAre() {
    ApiError refusal = ApiError.invalid("limit: expected an integer");

    assertThat(told(refusal)).isSameAs(refusal);
    assertThat(told(new CompletionException(refusal))).isSameAs(refusal);
    assertThat(told(new TimeoutException()).status()).isEqualTo(503);
    assertThat(log).isEmpty();
  }

  @Test
  void moreThanARequestMayHaveInItIsTooLarge() {
    ValueMemory memory = new ValueMemory(new ValueLimits(1 << 20, 1 << 16));

    ValueMemory.Refusal tooMuch =
        catchThrowableOfType(ValueMemory.Refusal.class, () -> memory.open().accept(1 << 17));

    assertThat(told(tooMuch).status()).isEqualTo(413);
    assertThat(log).isEmpty();
  }

  @Test
  void failuresOfTheRouterAreLogged() {
    IllegalStateException bug = new IllegalStateException("no such state");

    assertThat(told(new CompletionException(bug))).isSameAs(BUG);
    assertThat(log).containsExactly(bug);
  }
}
