package io.github.multipaxos.transport.netty;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.Traffic;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.mesh.MeshTransport;
import java.time.Duration;

/**
 * Sends and receives messages over TCP, in the format that {@code wire.proto} defines.
 *
 * <p>Memory use is bounded. For each peer, the transport uses at most {@link
 * NettyOptions#outboundBytes} for queued messages, the same amount for their encoded form, and a
 * few times {@link NettyOptions#maxFrameBytes} for the frame that is being received. All
 * connections without a completed handshake together take less than a megabyte, or less than 20
 * megabytes with TLS.
 *
 * <p>With {@link NettyOptions#withTls}, connections are encrypted and both ends are authenticated.
 * Without TLS, anyone who can reach the port can act as a member, so the transport refuses to
 * listen on a non-loopback address unless {@link NettyOptions#onTrustedNetwork} declares the
 * network trusted.
 *
 * <p>Each attempt to connect asks the JVM for the address of the peer's name. If addresses change,
 * as those of pods do, set the security properties {@code networkaddress.cache.ttl} and {@code
 * networkaddress.cache.negative.ttl} to 0 before the JVM's first lookup. Otherwise a peer that has
 * moved is unreachable for up to 30 seconds.
 *
 * <h2>Versions of Netty and protobuf-java</h2>
 *
 * <p>All jars of Netty should have the same version. The library is tested with those of Spring
 * Boot 3.5, Spring Boot 4 and Quarkus 4. Its BOM does not set the versions of dependencies. In
 * Gradle, import the BOM of your framework or of Netty with {@code enforcedPlatform}, or with
 * Spring's dependency management plugin.
 *
 * <p>Use protobuf-java 3.25.5 or a later 3.25, or 4.28.2 or later. Most other versions have known
 * vulnerabilities in the parser, and 4.26 and the first releases of 4.27 cannot load the library's
 * generated classes. Maven picks the nearest version, which may be the library's 3.25.5. A
 * dependency whose classes were generated for version 4 then fails with a {@code
 * NoClassDefFoundError} for {@code RuntimeVersion}.
 *
 * <p>The module {@code paxos-replica} brings the latest version of protobuf-java, and the modules
 * below it bring 3.25.5.
 *
 * <p>{@code jlink} does not accept protobuf-java, because that jar is an automatic module. Link
 * only the modules of the JDK into the image, and put the jars on the module path.
 *
 * <h2>Options of the JVM</h2>
 *
 * <p>The JDK warns that Netty loads a native library. On the module path, add {@code
 * --enable-native-access=io.netty.common}, and {@code rocksdbjni} for tables on disk. It also warns
 * that protobuf-java uses {@code sun.misc.Unsafe}. Use protobuf-java 4.36.2 or later, or add {@code
 * --sun-misc-unsafe-memory-access=allow}.
 *
 * <p>If Netty is in a war or another nested archive, the library sets the system property {@code
 * io.netty.jfr.enabled} to {@code false}, unless you have set it. Netty's events for the Flight
 * Recorder would keep each deployment in memory.
 *
 * <p>The library does not change the JVM's cache of host names, because that affects the whole
 * process. The JVM reads the security properties {@code networkaddress.cache.ttl} and {@code
 * networkaddress.cache.negative.ttl} only once, at its first lookup. If a Java agent or a framework
 * looks up a name before your code can set them, put both into a file, and start the JVM with
 * {@code -Djava.security.properties=FILE}. The option {@code -Dsun.net.inetaddr.ttl=0} leaves the
 * cache of failed lookups on.
 */
public interface NettyTransport extends Transport {

  /** Returns a transport with default options. */
  static NettyTransport create() {
    return MeshTransport.create();
  }

  /** Returns a transport with these options. */
  static NettyTransport create(NettyOptions options) {
    return MeshTransport.create(options);
  }

  /** Returns five times {@link NettyOptions#maxReconnect}, but at most 2.5 seconds. */
  @Override
  Duration redialTime();

  /** Returns the bytes sent to and received from a peer, excluding TLS and TCP overhead. */
  @Override
  Traffic traffic(NodeId peer);

  @Override
  void close();
}
