package io.github.multipaxos.transport.netty.wire;

import static io.github.multipaxos.transport.netty.wire.TestFrames.body;
import static io.github.multipaxos.transport.netty.wire.TestFrames.field;
import static io.github.multipaxos.transport.netty.wire.TestFrames.repeat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.sun.management.ThreadMXBean;
import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.transport.netty.mesh.MeshTransport;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.slf4j.Logger;

/** Checks what may differ between versions of protobuf-java; the pom runs it with two of them. */
class ProtobufRuntimeTest {

  private static final int LARGE = 4 << 20;
  private static final int LITTLE = 64 << 10;
  private static final Ballot BALLOT = new Ballot(7, NodeId.of(3));

  private final FrameDecoder decoder = new FrameDecoder(16 << 20);

  private static URL placeOf(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }

  /** Measures the second call, because the first one loads classes. */
  private static long allocatedBy(Callable<?> work) throws Exception {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    work.call();
    long before = threads.getCurrentThreadAllocatedBytes();
    work.call();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  @Test
  @EnabledIfSystemProperty(named = "protobuf.expected", matches = ".+")
  void runsWithTheVersionThatThePomAsksFor() {
    assertThat(placeOf(ByteString.class).toString())
        .contains(System.getProperty("protobuf.expected"));
  }

  private static List<Message> largeMessages() {
    CommandList commands = TestFrames.commands(LARGE / 128, 128);
    Decree batch = new Decree.CommandBatch(1, 0, commands);
    Message accept = new Message.Accept(BALLOT, 5, batch, 4);
    return List.of(
        accept,
        new Relayed(NodeId.of(1), 1, NodeId.of(2), 1, accept),
        new Forward(BALLOT, commands),
        new Decrees(5, List.of(batch), 5),
        new Message.Promise(BALLOT, 1, 9, 0, 0, new TreeMap<>(Map.of(5L, new Vote(BALLOT, batch)))),
        new SnapshotPart(
            new SnapshotId(5, LARGE, 0), 0, Bytes.wrap(new byte[LARGE + 1], 1, LARGE)));
  }

  @Test
  void encodesBatchesStraightIntoTheBuffer() throws Exception {
    List<Message> messages = new ArrayList<>(largeMessages());
    messages.add(new Forward(BALLOT, TestFrames.commands(2, LARGE / 2)));
    for (ByteBuffer buffer :
        List.of(ByteBuffer.allocateDirect(2 * LARGE), ByteBuffer.allocate(2 * LARGE))) {
      for (Message message : messages) {
        long allocated =
            allocatedBy(
                () -> {
                  EncodedFrame.of(message).writeTo(buffer.clear());
                  return buffer;
                });

        assertThat(allocated).as(message.getClass().getName()).isLessThan(LITTLE);
      }
    }
  }

  @Test
  void decodesBatchesWithoutACopyOrAnObjectPerCommand() throws Exception {
    for (Message message : largeMessages()) {
      byte[] body = body(message);

      assertThat(allocatedBy(() -> decoder.decode(body)))
          .as(message.getClass().getName())
          .isLessThan(LITTLE);
    }
  }

  @Test
  void keepsNoUnknownFields() throws Exception {
    Message message = new Message.Accepted(BALLOT, 5);
    int fields = 100_000;
    ByteString.Output bytes = ByteString.newOutput();
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    for (int number = 100; number < 100 + fields / 2; number++) {
      out.writeUInt32(number, 0);
    }
    out.flush();
    ByteString unknown = bytes.toByteString();
    byte[] body =
        ByteString.copyFrom(body(message))
            .concat(unknown)
            .concat(field(Wire.Frame.ACCEPTED_FIELD_NUMBER, unknown))
            .toByteArray();

    assertThat(decoder.decode(body)).isEqualTo(new Frame.MessageFrame(message));
    // Version 4 creates one short-lived object per field. To keep a field takes more than 100
    // bytes.
    assertThat(allocatedBy(() -> decoder.decode(body))).isLessThan(32L * fields);
  }

  @Test
  void refusesTooManyPartsBeforeItCreatesAny() throws Exception {
    ByteString command = field(Wire.Forward.COMMANDS_FIELD_NUMBER, ByteString.EMPTY);
    byte[] body = field(Wire.Frame.FORWARD_FIELD_NUMBER, repeat(command, LARGE / 2)).toByteArray();

    long allocated =
        allocatedBy(
            () -> assertThatThrownBy(() -> decoder.decode(body)).hasMessageContaining("parts"));

    assertThat(allocated).isLessThan(LITTLE);
  }

  /** Loading the descriptors would stall the event loop. */
  @Test
  void needsNoDescriptorsForKnownFields() throws Exception {
    URL[] path = {placeOf(Frame.class), placeOf(Message.class), placeOf(ByteString.class)};
    List<String> loaded = new ArrayList<>();
    try (URLClassLoader loader =
        new URLClassLoader(path, ClassLoader.getPlatformClassLoader()) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            loaded.add(name);
            return super.findClass(name);
          }
        }) {
      Class<?> decoders = loader.loadClass(FrameDecoder.class.getName());
      Class<?> frames = loader.loadClass(Frame.class.getName());
      Class<?> encoded = loader.loadClass(EncodedFrame.class.getName());
      Object other = decoders.getConstructor(int.class).newInstance(1024);
      for (Message message : new RandomMessages(1, 300).oneOfEach()) {
        Object frame = decoders.getMethod("decode", byte[].class).invoke(other, body(message));
        encoded.getMethod("toArray").invoke(encoded.getMethod("of", frames).invoke(null, frame));
      }
    }

    assertThat(loaded)
        .contains(Wire.Accept.class.getName())
        .doesNotContain("com.google.protobuf.DescriptorProtos$FileDescriptorProto");
  }

  @Test
  void namesTheArtifactIfItIsMissing() throws Exception {
    URL[] path = {placeOf(NettyTransport.class), placeOf(Message.class), placeOf(Logger.class)};
    try (URLClassLoader loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
      Method load =
          loader.loadClass(MeshTransport.class.getName()).getDeclaredMethod("loadProtobuf");
      load.setAccessible(true);

      assertThatThrownBy(() -> load.invoke(null))
          .cause()
          .isInstanceOf(IOException.class)
          .hasMessageContaining("com.google.protobuf:protobuf-java is missing");
    }
  }
}
