package io.github.multipaxos.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.google.protobuf.ByteString;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.UnixChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.compression.ZlibWrapper;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.ssl.SslHandler;
import io.netty.resolver.NameResolver;
import io.netty.util.Timer;
import java.lang.module.ModuleFinder;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** Serves as a module, without the optional dependencies. Also runs with the oldest Netty. */
class ModulePathTest {

  private static final String MODULE = "io.github.multipaxos.operations";

  /** One class from each jar that Maven gives to an application. */
  private static final List<Class<?>> LIBRARIES =
      List.of(
          OperationsServer.class,
          PaxosNode.class,
          PaxosClient.class,
          NettyTransport.class,
          ByteString.class,
          Epoll.class,
          Logger.class,
          JsonFactory.class,
          ByteBuf.class,
          Timer.class,
          Channel.class,
          NameResolver.class,
          UnixChannel.class,
          ByteToMessageDecoder.class,
          ZlibWrapper.class,
          SslHandler.class,
          HttpRequest.class);

  @Test
  void answersWithOnlyTheRequiredModules() throws Exception {
    Class<?> type = load(HttpListener.class);
    Constructor<?> create = type.getDeclaredConstructors()[0];
    Method start = type.getDeclaredMethod("start", Consumer.class);
    Method address = type.getDeclaredMethod("address");
    Stream.of(create, start, address).forEach(member -> member.setAccessible(true));
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    Object status = create.getParameterTypes()[0].getEnumConstants()[0];
    Executor direct = Runnable::run;

    try (AutoCloseable server =
            (AutoCloseable)
                create.newInstance(status, any, Optional.empty(), Duration.ofDays(1), direct);
        Socket client = new Socket()) {
      start.invoke(server, (Consumer<Object>) exchange -> {});
      client.connect((InetSocketAddress) address.invoke(server));
      client.setSoTimeout(60_000);
      client.getOutputStream().write("GET /% HTTP/1.1\r\n\r\n".getBytes(UTF_8));

      assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
          .startsWith("HTTP/1.1 400 ");
    }
  }

  /** Spring lists the methods of a bean, which loads the types of their parameters. */
  @Test
  void linksWithoutTheHostOrMicrometer() throws Exception {
    ClassLoader loader = load(OperationsServer.class).getClassLoader();

    for (Class<?> type : List.of(OperationsServer.class, NodeRoutes.class, RequestHandler.class)) {
      assertThat(Class.forName(type.getName(), true, loader).getDeclaredMethods()).isNotEmpty();
    }
  }

  private static Class<?> load(Class<?> type) throws ClassNotFoundException {
    ModuleFinder jars =
        ModuleFinder.of(
            LIBRARIES.stream()
                .map(it -> it.getProtectionDomain().getCodeSource().getLocation().toString())
                .map(place -> Path.of(URI.create(place)))
                .toArray(Path[]::new));
    ModuleLayer.Controller modules =
        ModuleLayer.defineModulesWithOneLoader(
            ModuleLayer.boot().configuration().resolve(jars, ModuleFinder.of(), List.of(MODULE)),
            List.of(ModuleLayer.boot()),
            ClassLoader.getPlatformClassLoader());
    Module module = modules.layer().findModule(MODULE).orElseThrow();
    modules.addOpens(module, type.getPackageName(), ModulePathTest.class.getModule());
    return module.getClassLoader().loadClass(type.getName());
  }
}
