package io.github.multipaxos.server.coordination;

import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.server.Converters;
import io.github.multipaxos.server.FileDescriptors;
import io.github.multipaxos.server.ListenOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command line options that say where clients connect. picocli sets the fields. */
final class ClientPortOptions {

  private static final int PORT = 7101;
  private static final int ABOVE_PEER_PORT = 100;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "The port for clients; 0 selects a free port. Default: 7101, or the port in --members plus"
              + " 100 if members share a host.")
  private @Nullable Integer port;

  @Option(
      names = "--bind",
      paramLabel = "ADDRESS",
      description =
          "The address to listen on for clients. Default: all interfaces if clients use TLS or with"
              + " --trusted-network, unless the address in --members is a loopback address;"
              + " otherwise the loopback interface.")
  private @Nullable String bind;

  @Option(
      names = "--advertise",
      paramLabel = "ADDRESSES",
      converter = Converters.MembersConverter.class,
      preprocessor = Converters.SeveralWords.class,
      description =
          "Where clients reach the members: id=host:port,id=host:port,... Default: the host of each"
              + " member with --port; if members share a host, with a port that is as far from its"
              + " port in --members as here.")
  private @Nullable Members advertised;

  @Option(
      names = "--max-clients",
      paramLabel = "COUNT",
      converter = Converters.CountConverter.class,
      description =
          "The maximum number of connected clients; further clients are refused. Default: 10000, or"
              + " fewer if the open file limit of the process is too low.")
  private @Nullable Integer maxClients;

  /**
   * Checks the options, and returns what applies them.
   *
   * @param mayBeReachable whether clients are protected well enough to be on other machines
   */
  Consumer<ClientServer.Builder<?>> settings(Member self, Members members, boolean mayBeReachable) {
    int own = port(self, members);
    ListenOptions.requirePort("--port", own);
    String host = host(self, mayBeReachable);
    ListenOptions.forClients(host, own);
    if (!mayBeReachable && ListenOptions.isReachable(host)) {
      throw new IllegalArgumentException(
          "--bind "
              + host
              + " lets other machines connect; set the --client-tls-... options, or a password and"
              + " the --tls-... options, or --trusted-network if no one else can reach this machine");
    }
    if (maxClients != null && maxClients < 1) {
      throw new IllegalArgumentException("--max-clients must be at least 1, was " + maxClients);
    }
    int most = FileDescriptors.ofThisProcess().maxClients(maxClients == null ? 0 : maxClients);
    String addresses = addresses(self, members);
    return server -> {
      server.bind(host).port(own).maxConnections(most);
      if (!addresses.isEmpty()) {
        server.clientAddresses(addresses);
      }
    };
  }

  private String host(Member self, boolean mayBeReachable) {
    if (bind != null) {
      return bind;
    } else if (isLoopback(self)) {
      return self.host();
    }
    return mayBeReachable ? "0.0.0.0" : "127.0.0.1";
  }

  /** Decides by the text, because the names of members may resolve only later. */
  private static boolean isLoopback(Member member) {
    return member.host().matches("(?i)localhost|127(\\.\\d+){3}|::1");
  }

  private static boolean shareAHost(Members members) {
    List<String> hosts = members.all().stream().map(it -> isLoopback(it) ? "" : it.host()).toList();
    return Set.copyOf(hosts).size() < hosts.size();
  }

  int port(Member self, Members members) {
    if (port != null) {
      return port;
    }
    return shareAHost(members) ? self.port() + ABOVE_PEER_PORT : PORT;
  }

  /** Returns the addresses that the server cannot derive from the members and its own port. */
  String addresses(Member self, Members members) {
    if (advertised != null) {
      return advertised.toString();
    }
    int own = port(self, members);
    if (own == 0 || !shareAHost(members)) {
      return "";
    }
    List<String> addresses = new ArrayList<>();
    for (Member member : members.all()) {
      int shifted = member.port() + own - self.port();
      if (shifted > 0 && shifted <= 65_535) {
        addresses.add(
            member.id() + "=" + new Member(member.id(), member.host(), shifted).address());
      }
    }
    return String.join(",", addresses);
  }
}
