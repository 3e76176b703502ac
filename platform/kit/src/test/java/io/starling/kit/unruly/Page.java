package io.starling.kit.unruly;

import static java.nio.charset.StandardCharsets.UTF_8;

/** What a client should get. */
public record Page(int status, String type, String body) {

  /**
   * What nobody has asked for, so that nobody may ever get it. With any other status, the node
   * would stop reusing connections, and tests could no longer catch a mix-up on a reused one.
   */
  public static final Page STRAY = new Page(408, "text/plain", "This is nobody's page.");

  /** A text. */
  public static Page text(String body) {
    return new Page(200, "text/plain", body);
  }

  /** A document. */
  public static Page json(String body) {
    return new Page(200, "application/json", body);
  }

  /** An answer with this page and its length. */
  public String whole() {
    return head() + "Content-Length: " + body.getBytes(UTF_8).length + "\r\n\r\n" + body;
  }

  /** The head of an answer, which lacks the length and the empty line. */
  public String head() {
    return "HTTP/1.1 " + status + " As You Like It\r\nContent-Type: " + type + "\r\n";
  }
}
