package io.starling.kafka.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.RoundRobinPartitioner;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Making clients of a broker that says nothing. */
class ConnectionTest {

  private ServerSocket broker;

  @BeforeEach
  void start() throws IOException {
    broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void stop() throws IOException {
    broker.close();
  }

  private String address() {
    return "127.0.0.1:" + broker.getLocalPort();
  }

  /** As in the installed product, whose threads do not know the classes of lib/kafka. */
  @Test
  void clientsAreMadeByThreadsWithOtherClasses() throws Exception {
    List<URL> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(new File(entry).toURI().toURL());
    }
    path.add(Connection.class.getProtectionDomain().getCodeSource().getLocation());
    ClassLoader others = ClassLoader.getPlatformClassLoader();
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(others);
    try (URLClassLoader library = new URLClassLoader(path.toArray(URL[]::new), others)) {
      Class<?> type = library.loadClass(Connection.class.getName());
      Object made =
          library
              .loadClass(TestConnections.class.getName())
              .getMethod("of", String.class, String.class, Map.class)
              .invoke(null, "main", "n1", Map.of("bootstrap.servers", address()));

      Method open = library.loadClass(TestConnections.class.getName()).getMethod("consumer", type);

      try (var consumer = (AutoCloseable) open.invoke(null, made)) {
        assertThat(consumer.getClass().getClassLoader()).isSameAs(library);
      }
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /** A class of the operator's that cannot be used. */
  public static final class Unusable extends RoundRobinPartitioner {
    private static final int NONE = Integer.parseInt("none");
  }

  /** Events wait on disk then, until the installation is mended. */
  @Test
  void aClassThatCannotBeUsedMeansThatThereIsNoClient() {
    Map<String, String> properties =
        Map.of("bootstrap.servers", address(), "partitioner.class", Unusable.class.getName());

    try (Connection connection = TestConnections.of("main", "n1", properties)) {
      assertThatThrownBy(connection::producer)
          .isInstanceOf(KafkaException.class)
          .hasMessageContaining("NumberFormatException");
    }
  }
}
