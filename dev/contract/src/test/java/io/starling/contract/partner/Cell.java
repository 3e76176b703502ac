package io.starling.contract.partner;

/**
 * One cell of the table.
 *
 * @param name unique, and valid as the name of a document, a connection, a table or a user
 */
record Cell(String name, Failure failure, Certificates certificates) {

  static final String REALM = "shop";

  /** Returns a topic that has a durable history. */
  String topic() {
    return "com." + name;
  }

  boolean usesTls() {
    return failure == Failure.CERTIFICATE_NOT_TRUSTED;
  }
}
