package io.starling.kit.unruly;

import java.io.IOException;

/**
 * A way to answer a request. After most of them the connection can be used again; the client has to
 * find out for which.
 */
public enum Manner {

  /** As it should be. */
  HONEST(true, (line, page) -> line.send(page.whole())),

  // ------------------------------------------- odd, but the client can have its page

  /** 100 goes before the answer. */
  CONTINUE(true, (line, page) -> line.send("HTTP/1.1 100 Continue\r\n\r\n" + page.whole())),

  /** 102 and 103 go before the answer, each on its own. */
  EARLY_HINTS(
      true,
      (line, page) -> {
        line.send("HTTP/1.1 102 Processing\r\n\r\n");
        line.send("HTTP/1.1 103 Early Hints\r\nLink: </style.css>; rel=preload\r\n\r\n");
        line.send(page.whole());
      }),

  /** Each octet goes alone. */
  DRIPPING(true, (line, page) -> line.drip(page.whole())),

  /** The end of the connection is that of the page. */
  WITHOUT_LENGTH(
      true,
      (line, page) -> {
        line.send(page.head() + "\r\n" + page.body());
        line.close();
      }),

  /** The connection ends behind the answer, of which it says nothing. */
  CLOSED_BEHIND(
      true,
      (line, page) -> {
        line.send(page.whole());
        line.close();
      }),

  /** A second answer, which is nobody's, comes with the first one. */
  TWICE(true, (line, page) -> line.send(page.whole() + Page.STRAY.whole())),

  /** The beginning of a second answer comes with the first one. */
  ONE_AND_A_HALF(
      true,
      (line, page) ->
          line.send(page.whole() + Page.STRAY.head() + "Content-Length: 9\r\nX-Half: ")),

  // ------------------------------------------- wrong: there is no page

  /** Another protocol is spoken from now on, as nobody has wished. */
  SWITCHING(
      false,
      (line, page) -> {
        line.send("HTTP/1.1 101 Switching Protocols\r\nUpgrade: x\r\nConnection: Upgrade\r\n\r\n");
        line.send(page.whole());
      }),

  /** A page for people where a document should be. */
  WRONG_TYPE(
      false, (line, page) -> line.send(new Page(200, "text/html", "<p>Log in, please").whole())),

  /** The connection ends without an answer. */
  CLOSED_BEFORE(false, (line, page) -> line.close()),

  /** The connection ends within the head. */
  CLOSED_IN_HEAD(
      false,
      (line, page) -> {
        line.send("HTTP/1.1 200 OK\r\nContent-Ty");
        line.close();
      }),

  /** The connection ends behind the head, which has promised a body. */
  CLOSED_BEHIND_HEAD(
      false,
      (line, page) -> {
        line.send(page.head() + "Content-Length: 1000\r\n\r\n");
        line.close();
      }),

  /** The connection ends within the body. */
  CLOSED_IN_BODY(
      false,
      (line, page) -> {
        line.send(page.head() + "Transfer-Encoding: chunked\r\n\r\n3e8\r\n" + page.body());
        line.close();
      }),

  /** Nothing comes. */
  SILENT(false, (line, page) -> line.awaitEnd()),

  /** Nothing comes behind the head. */
  SILENT_BEHIND_HEAD(
      false,
      (line, page) -> {
        line.send(page.head() + "Content-Length: 1000\r\n\r\n");
        line.awaitEnd();
      }),

  /** What comes is no HTTP. */
  MALFORMED(false, (line, page) -> line.send("220 mail.example.com ESMTP\r\n\r\n")),

  /** The head has no end. */
  ENDLESS_HEAD(
      false,
      (line, page) -> {
        line.send(page.head());
        line.sendForEver("X-More: " + "more ".repeat(100) + "\r\n");
      }),

  /** The body has no end. */
  ENDLESS_BODY(
      false,
      (line, page) -> {
        line.send(page.head() + "\r\n");
        line.sendForEver("more ".repeat(1_000));
      }),

  /** Only answers come that are none. */
  ENDLESS_HINTS(false, (line, page) -> line.sendForEver("HTTP/1.1 103 Early Hints\r\n\r\n"));

  @FunctionalInterface
  private interface Way {
    void answer(Line line, Page page) throws IOException;
  }

  private final boolean hasPage;
  private final Way way;

  Manner(boolean hasPage, Way way) {
    this.hasPage = hasPage;
    this.way = way;
  }

  /** Whether a client can get its page in spite of it. */
  public boolean hasPage() {
    return hasPage;
  }

  void answer(Line line, Page page) throws IOException {
    way.answer(line, page);
  }
}
