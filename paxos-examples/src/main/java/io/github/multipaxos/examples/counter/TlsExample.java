package io.github.multipaxos.examples.counter;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.examples.local.ScratchDirectory;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.transport.netty.Tls;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Makes certificates for three nodes, and runs a replicated counter over encrypted connections. */
public final class TlsExample {

  private static final String CLUSTER = "orders";
  private static final int NODES = 3;

  private TlsExample() {}

  /** Runs the example in a temporary directory. */
  public static void main(String[] args) throws IOException {
    run(System.out);
  }

  /** Runs the example, prints each step to {@code out} and returns the total. */
  static long run(PrintStream out) throws IOException {
    try (ScratchDirectory scratch = ScratchDirectory.create("paxos-tls-")) {
      return run(scratch.path(), out);
    }
  }

  private static long run(Path directory, PrintStream out) throws IOException {
    List<PaxosNode<Long, Long>> nodes = new ArrayList<>();
    try {
      Members members = Loopback.members(NODES);
      StringBuilder trusted = new StringBuilder();
      for (int id = 1; id <= NODES; id++) {
        String uri = "paxos://" + CLUSTER + "/" + id;
        SelfSignedCertificate made = SelfSignedCertificate.create(uri, directory);
        Files.writeString(directory.resolve("node-" + id + ".crt"), made.certificate());
        Files.writeString(directory.resolve("node-" + id + ".key"), made.key());
        trusted.append(made.certificate());
        out.println("node " + id + " has a certificate for " + uri);
      }
      Files.writeString(directory.resolve("trusted.crt"), trusted);
      for (int id = 1; id <= NODES; id++) {
        nodes.add(start(id, members, directory));
      }
      long total = 0;
      for (PaxosNode<Long, Long> node : nodes) {
        total = node.propose(5L).join();
      }
      long days = nodes.get(0).details().certificateValidity().orElseThrow().toDays();
      out.println("the total is " + total + ", the certificates are valid for " + days + " days");
      return total;
    } finally {
      nodes.forEach(PaxosNode::close);
    }
  }

  private static PaxosNode<Long, Long> start(int id, Members members, Path directory)
      throws IOException {
    Tls tls =
        Tls.fromPem(
            directory.resolve("node-" + id + ".crt"),
            directory.resolve("node-" + id + ".key"),
            directory.resolve("trusted.crt"));
    return PaxosNode.builder(new Counter(), Codec.longs())
        .cluster(CLUSTER)
        .self(id)
        .members(members)
        .log(FileLog.in(directory.resolve("node-" + id)))
        .transport(NettyTransport.create(NettyOptions.defaults().withTls(tls)))
        .start();
  }
}
