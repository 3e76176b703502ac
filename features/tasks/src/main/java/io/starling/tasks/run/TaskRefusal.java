package io.starling.tasks.run;

import io.starling.wamp.uri.Uri;

/** Ends the handling of a request with an error. */
final class TaskRefusal extends RuntimeException {

  private static final long serialVersionUID = 1;

  final transient Reply reply;

  TaskRefusal(Reply reply) {
    super(null, null, false, false);
    this.reply = reply;
  }

  TaskRefusal(Uri error, String text) {
    this(new Reply(error, text));
  }
}
