package io.starling.rabbitmq.library;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultSaslConfig;
import com.rabbitmq.client.MetricsCollector;
import com.rabbitmq.client.impl.AMQConnection;
import com.rabbitmq.client.impl.ConnectionParams;
import com.rabbitmq.client.impl.ForgivingExceptionHandler;
import com.rabbitmq.client.impl.FrameHandler;
import io.starling.kit.http.TlsMaterial;
import io.starling.rabbitmq.AmqpChannel;
import io.starling.rabbitmq.AmqpClient;
import io.starling.rabbitmq.AmqpEvent;
import io.starling.rabbitmq.AmqpException;
import io.starling.rabbitmq.ConnectionSettings;
import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens connections with RabbitMQ's Java client. Its automatic recovery is off. */
public final class JavaAmqpClient implements AmqpClient {

  private static final Logger LOG = LoggerFactory.getLogger(JavaAmqpClient.class);
  private static final int TIMEOUT_MILLIS = 15_000;
  private static final int HEARTBEAT_SECONDS = 10;

  /** Called by {@link java.util.ServiceLoader}. */
  public JavaAmqpClient() {}

  @Override
  public AmqpChannel open(Target target, Consumer<AmqpEvent> events) throws AmqpException {
    AtomicReference<Frames> frames = new AtomicReference<>();
    try {
      Connection connection = factory(target, frames).newConnection(target.name());
      return new JavaAmqpChannel(connection, Objects.requireNonNull(frames.get()), events);
    } catch (IOException | TimeoutException | IllegalArgumentException e) {
      throw JavaAmqpChannel.failure(e);
    }
  }

  private static ConnectionFactory factory(Target target, AtomicReference<Frames> latest)
      throws SSLException {
    ConnectionFactory factory =
        new ConnectionFactory() {
          @Override
          protected AMQConnection createConnection(
              ConnectionParams params, FrameHandler frames, MetricsCollector metrics) {
            latest.set(new Frames(frames, new BodyLimit(target.bodyMax())));
            return super.createConnection(params, latest.get(), metrics);
          }
        };
    factory.setAutomaticRecoveryEnabled(false);
    factory.setConnectionTimeout(TIMEOUT_MILLIS);
    factory.setChannelRpcTimeout(TIMEOUT_MILLIS);
    factory.setRequestedHeartbeat(HEARTBEAT_SECONDS);
    factory.setMaxInboundMessageBodySize(Integer.MAX_VALUE);
    factory.setThreadFactory(Thread.ofVirtual().name("starling-amqp").factory());
    factory.setSharedExecutor(new CallingThread());
    factory.setExceptionHandler(new QuietHandler());
    setAddress(factory, URI.create(target.url()), target.tls());
    ConnectionSettings.Login login = target.settings().login();

    if (login != null) {
      factory.setUsername(login.username());
      factory.setPassword(login.password().reveal());
    } else if (target.tls().subject() != null) {
      factory.setSaslConfig(DefaultSaslConfig.EXTERNAL);
    }
    return factory;
  }

  /** Does not use {@code setUri}, which can trust every certificate for {@code amqps}. */
  private static void setAddress(ConnectionFactory factory, URI url, TlsMaterial tls)
      throws SSLException {
    String[] hostAndPort = url.getAuthority().split(":(?=\\d+$)", -1);
    factory.setHost(hostAndPort[0]);
    if (hostAndPort.length > 1) {
      factory.setPort(Integer.parseInt(hostAndPort[1]));
    }
    if (url.getPath().length() > 1) {
      factory.setVirtualHost(url.getPath().substring(1));
    }
    if (url.getScheme().equals("amqps")) {
      factory.useSslProtocol(tls.context());
      factory.enableHostnameVerification();
    }
  }

  /** Delivers on the thread that reads the socket, so that a full buffer slows the broker down. */
  private static final class CallingThread extends ThreadPoolExecutor {
    CallingThread() {
      super(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>());
    }

    @Override
    public void execute(Runnable task) {
      task.run();
    }
  }

  /** The rule reports each failure once; the library would log every attempt as an error. */
  private static final class QuietHandler extends ForgivingExceptionHandler {
    @Override
    protected void log(String message, Throwable cause) {
      LOG.atDebug().setCause(cause).log(message);
    }
  }
}
