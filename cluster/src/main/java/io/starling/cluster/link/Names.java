package io.starling.cluster.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.resolver.dns.DnsNameResolver;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.resolver.dns.DnsServerAddressStreamProvider;
import io.netty.util.ReferenceCountUtil;
import io.starling.cluster.port.ClusterSettings;
import io.starling.cluster.port.Endpoint;
import io.starling.transport.IoBackend;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Resolves an entry of {@code cluster.join} to all addresses of a host, or of all hosts in an SRV
 * record.
 *
 * <p>Threads: confined to the cluster's event loop. The system resolver runs on virtual threads.
 */
final class Names implements AutoCloseable {

  private static final Executor WAITING = task -> Thread.ofVirtual().name("names").start(task);

  private final EventLoop eventLoop;
  private final IoBackend io;
  private final @Nullable DnsServerAddressStreamProvider servers;
  private @Nullable DnsNameResolver services;

  /**
   * Creates a resolver.
   *
   * @param servers the DNS servers for SRV records; null for the system's
   */
  Names(EventLoop eventLoop, IoBackend io, @Nullable DnsServerAddressStreamProvider servers) {
    this.eventLoop = eventLoop;
    this.io = io;
    this.servers = servers;
  }

  /** Resolves an entry. The future completes on any thread. */
  CompletableFuture<List<InetSocketAddress>> lookUp(String entry) {
    return ClusterSettings.isService(entry)
        ? service(entry).thenApplyAsync(Names::addresses, WAITING)
        : CompletableFuture.supplyAsync(() -> addresses(List.of(Endpoint.parse(entry))), WAITING);
  }

  private static List<InetSocketAddress> addresses(List<Endpoint> endpoints) {
    List<InetSocketAddress> found = new ArrayList<>();
    try {
      for (Endpoint endpoint : endpoints) {
        for (InetAddress address : InetAddress.getAllByName(endpoint.host())) {
          found.add(new InetSocketAddress(address, endpoint.port()));
        }
      }
    } catch (IOException unknown) {
      if (found.isEmpty()) {
        throw new CompletionException(unknown);
      }
    }
    return found;
  }

  private CompletableFuture<List<Endpoint>> service(String name) {
    CompletableFuture<List<Endpoint>> found = new CompletableFuture<>();
    resolver()
        .resolveAll(new DefaultDnsQuestion(name, DnsRecordType.SRV))
        .addListener(
            answered -> {
              if (answered.isSuccess()) {
                @SuppressWarnings("unchecked") // It is what the resolver's method returns.
                List<DnsRecord> records = (List<DnsRecord>) answered.getNow();
                found.complete(endpoints(records));
              } else {
                found.completeExceptionally(answered.cause());
              }
            });
    return found;
  }

  private DnsNameResolver resolver() {
    DnsNameResolver present = services;
    if (present == null) {
      DnsNameResolverBuilder builder =
          new DnsNameResolverBuilder(eventLoop).datagramChannelFactory(io::datagramChannel);
      if (servers != null) {
        builder.nameServerProvider(servers);
      }
      present = builder.build();
      services = present;
    }
    return present;
  }

  private static List<Endpoint> endpoints(List<DnsRecord> records) {
    List<Endpoint> endpoints = new ArrayList<>();
    try {
      for (DnsRecord each : records) {
        if (each.type().equals(DnsRecordType.SRV) && each instanceof DnsRawRecord service) {
          endpoints.add(endpoint(service.content()));
        }
      }
    } finally {
      records.forEach(ReferenceCountUtil::release);
    }
    return endpoints;
  }

  /** Priority, weight and port, two octets each, and the name of the host (RFC 2782). */
  private static Endpoint endpoint(ByteBuf service) {
    service.skipBytes(2 * Short.BYTES);
    int port = service.readUnsignedShort();
    String host = DefaultDnsRecordDecoder.decodeName(service);
    return new Endpoint(host.endsWith(".") ? host.substring(0, host.length() - 1) : host, port);
  }

  @Override
  public void close() {
    if (services != null) {
      services.close();
    }
  }
}
