package io.starling.node.host;

import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The ports of one of several nodes in development mode: the defaults, shifted by a multiple of
 * {@value #STEP} until all are free. A lock keeps the user's other nodes from choosing the same
 * ports until this node has bound them.
 */
public final class PortBlock implements AutoCloseable {
  /** The distance between blocks. */
  public static final int STEP = 100;

  /** The default client port. */
  public static final int FIRST = 18080;

  /** The default cluster port. */
  public static final int LAST = 18086;

  private static final int BLOCKS_MAX = 100;

  private static final Pattern ON_THIS_MACHINE =
      Pattern.compile("(?:localhost|127\\.[0-9.]+|\\[::1])(?::([0-9]{1,5}))?");

  private final int offset;
  private final FileChannel lock;

  private PortBlock(int offset, FileChannel lock) {
    this.offset = offset;
    this.lock = lock;
  }

  /**
   * Claims the first free block.
   *
   * @param folder holds the lock files
   * @param join the other nodes, as {@code HOST[:PORT]}; the blocks of local ones are skipped,
   *     because those nodes may start later
   * @throws NodeException if no block is free
   */
  public static PortBlock claim(UserFolder folder, List<String> join) {
    Set<Integer> left = localPorts(join);
    for (int offset = 0; offset < BLOCKS_MAX * STEP; offset += STEP) {
      FileChannel lock =
          ports(offset).anyMatch(left::contains) ? null : folder.lock("ports-" + (FIRST + offset));
      if (lock != null) {
        PortBlock block = new PortBlock(offset, lock);
        if (ports(offset).allMatch(PortBlock::isFree)) {
          return block;
        }
        block.close();
      }
    }
    throw new NodeException("there are no free ports for another node on this machine");
  }

  private static Set<Integer> localPorts(List<String> places) {
    return places.stream()
        .map(ON_THIS_MACHINE::matcher)
        .filter(Matcher::matches)
        .map(place -> place.group(1) == null ? LAST : Integer.parseInt(place.group(1)))
        .collect(Collectors.toSet());
  }

  private static IntStream ports(int offset) {
    return IntStream.rangeClosed(FIRST + offset, LAST + offset);
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns what is added to the default ports. */
  public int offset() {
    return offset;
  }

  /** Releases the lock, after the node has bound its ports or has failed to start. */
  @Override
  public void close() {
    try {
      lock.close();
    } catch (IOException e) {
      throw new NodeException("the port lock cannot be released: " + FailureText.of(e), e);
    }
  }
}
