/** The {@code paxos} command. */
module io.github.multipaxos.cli {
  requires com.google.protobuf;
  requires info.picocli;
  requires io.github.multipaxos.codec;
  requires io.github.multipaxos.commit;
  requires io.github.multipaxos.log;
  requires io.github.multipaxos.operations;
  requires io.github.multipaxos.replica;
  requires io.netty.common;
  requires java.net.http;
  requires org.slf4j;
  requires static org.jspecify;
}
