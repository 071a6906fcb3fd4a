package shop;

import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Permit;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.*;
import org.springframework.core.io.DefaultResourceLoader;

/**
 * A Spring Boot application with a RecordMachine, in each of the roles that the manual describes.
 * Every public method takes an empty directory, and the directory of member.yml, which is the
 * manual's text.
 */
@SpringBootApplication
public class Shop {
  private static final Duration LONG = Duration.ofMinutes(1);

  /** Makes a member patient and cheap. */
  private static final String[] MEMBER =
      {"paxos.operation-timeout=1m", "paxos.segment-bytes=1m", "paxos.max-reconnect=50ms"};

  /** What a member injects. */
  record Counter(Replica<Stock.State, Stock.Add, Integer> stock, PaxosClient<Stock.Add, Integer, String> client) {}

  /** What a remote client injects. */
  record Branch(PaxosClient<Stock.Add, Integer, String> stock) {}

  /** Runs three members. The directory has ca.crt, and node.crt and node.key for 127.0.0.1. */
  public static void members(Path data, Path sources) throws Exception {
    List<String> addresses = List.of(freeAddress(), freeAddress(), freeAddress());
    List<ConfigurableApplicationContext> members = new ArrayList<>();
    try {
      for (int id = 1; id <= 3; id++) {
        String yaml = Files.readString(sources.resolve("member.yml"))
            .replace("id: 1", "id: " + id)
            .replace("a:7001", addresses.get(0))
            .replace("b:7001", addresses.get(1))
            .replace("c:7001", addresses.get(2))
            .replace("/var/lib/shop", data.resolve("shop-" + id).toString());
        members.add(start(Counter.class, data, Map.of(), yaml + """
            spring.ssl.bundle.pem.cluster:
              keystore.certificate: %1$snode.crt
              keystore.private-key: %1$snode.key
              truststore.certificate: %1$sca.crt
            """.formatted(data.toUri())));
      }
      for (var member : members) member.getBean(PaxosHost.class).whenReady().get();
      for (int i = 0; i < 3; i++) use(members.get(i).getBean(Counter.class), 7 * i);

      var truck = members.get(0).getBean(Coordination.class).lock("truck");
      try (Permit permit = truck.acquire(LONG).get().orElseThrow()) {
        var same = members.get(1).getBean(Coordination.class).lock("truck");
        equal("the lock", Optional.empty(), same.acquire(Duration.ZERO).get());
      }
      PaxosHost host = members.get(2).getBean(PaxosHost.class);
      equal("the cluster", "stock", host.cluster());
      equal("the groups", Set.of("main", "coordination"), host.groups().keySet());
      equal("the directory", data.resolve("shop-3"), host.directoryOf("main"));
      var status = members.get(2).getBean(Counter.class).stock().node().status();
      equal("TLS is on", true, status.certificateValidity().isPresent());
    } finally {
      members.forEach(ConfigurableApplicationContext::close);
    }
  }

  /** Runs a fleet from properties, with a remote client, and then again from variables. */
  public static void fleet(Path data, Path sources) throws Exception {
    Path volume = Files.createDirectory(data.resolve("shop"));
    Files.createFile(volume.resolve(".volume"));
    String port = freeAddress();
    try (var member = start(Counter.class, data, Map.of(), """
        paxos:
          fleet:
            address: "%s"
            self: shop-0
            size: 1
          bootstrap: true
          data: %s
          serve.listen: %s
        """.formatted(Loopback.fleetAddress(1), volume, port))) {
      use(member.getBean(Counter.class), 0);
      try (var remote = start(Branch.class, data, Map.of(), "paxos.servers: [\"" + port + "\"]\n")) {
        equal("the remote result", 8, remote.getBean(Branch.class).stock().exec(new Stock.Add("pear", 1)).get());
      }
    }

    Map<String, Object> variables = Map.of(
        "PAXOS_FLEET_ADDRESS", Loopback.fleetAddress(1),
        "PAXOS_FLEET_SELF", "shop-0",
        "PAXOS_FLEET_SIZE_FILE", Files.writeString(data.resolve("size"), "1").toString(),
        "PAXOS_DATA", volume.toString());
    try (var member = start(Counter.class, data, variables, "")) {
      use(member.getBean(Counter.class), 8);
      equal("the size", OptionalInt.of(1), member.getBean(PaxosHost.class).fleetSize());
    }
  }

  /** Runs the member of a test, which ignores the properties that place a node. */
  public static void testMember(Path data, Path sources) throws Exception {
    String yaml = Files.readString(sources.resolve("member.yml"))
        .replace("a:7001", freeAddress())
        .replace("b:7001", freeAddress())
        .replace("c:7001", freeAddress())
        .replace("/var/lib/shop", data.resolve("shop").toString());
    try (var member = start(Counter.class, data, Map.of(), yaml + "paxos.test-member: true\n")) {
      use(member.getBean(Counter.class), 0);
    }
    equal("the directory exists", false, Files.exists(data.resolve("shop")));
  }

  /** Adds seven pears. */
  private static void use(Counter counter, int before) throws Exception {
    var stock = counter.stock();
    stock.whenReady().get();
    equal("the proposed result", before + 5, stock.propose(new Stock.Add("pear", 5)).get());
    equal("the client's result", before + 7, counter.client().exec(new Stock.Add("pear", 2)).get());
    Throwable refusal = stock.propose(new Stock.Add("pear", 0)).handle((result, failure) -> failure).get();
    equal("the refusal", "the count must be positive", ((RefusedException) refusal).getMessage());
    equal("the items", Map.of("pear", before + 7), stock.read(Stock.State::items).get());
  }

  private static ConfigurableApplicationContext start(
      Class<?> bean, Path data, Map<String, Object> variables, String yaml) throws IOException {
    Path file = Files.writeString(Files.createTempFile(data, "application", ".yml"), yaml);
    var environment = new StandardEnvironment();
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
    return new SpringApplicationBuilder(new DefaultResourceLoader(Shop.class.getClassLoader()), Shop.class, bean)
        .environment(environment)
        .web(WebApplicationType.NONE)
        .registerShutdownHook(false)
        .properties("spring.config.location=" + file.toUri(), "spring.main.banner-mode=off")
        .properties("paxos.client.timeout=1m", "paxos.client.ttl=5m")
        .properties(bean == Branch.class ? new String[0] : MEMBER)
        .run();
  }

  private static String freeAddress() {
    return "127.0.0.1:" + Loopback.freePort();
  }

  private static void equal(String what, Object expected, Object actual) {
    if (!Objects.equals(expected, actual)) {
      throw new IllegalStateException(what + ": " + actual + ", expected " + expected);
    }
  }
}
