package io.starling.distribution.attempts;

import io.starling.client.WampException;
import java.util.List;
import java.util.Map;

/** A worker's answer, in WAMP and in HTTP. */
enum Answer {
  DONE(null, "200 OK"),
  ERROR("app.error.mail", "409 Conflict"),
  RETRY_IN_20_SECONDS("starling.error.retry", "429 Too Many Requests\r\nRetry-After: 20"),
  REJECT("starling.error.reject", "422 Unprocessable Content");

  private final String error;
  private final String status;

  Answer(String error, String status) {
    this.error = error;
    this.status = status;
  }

  Object inWamp() {
    if (error != null) {
      throw new WampException(error, List.of("no mail today"), Map.of("after", 20));
    }
    return "done";
  }

  String inHttp() {
    return "HTTP/1.1 " + status + "\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
  }
}
