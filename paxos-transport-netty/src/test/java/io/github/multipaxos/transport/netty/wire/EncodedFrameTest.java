package io.github.multipaxos.transport.netty.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class EncodedFrameTest {

  @Test
  void writesAListInItsFlatForm() throws Exception {
    CommandList list = TestFrames.commands(3, 5);
    Decree batch = new Decree.CommandBatch(1, 0, list);
    Message accept = new Message.Accept(Ballot.NONE, 1, batch, 0);
    Message forward = new Forward(Ballot.NONE, list);
    byte[] flat = list.encoded().toArray();

    Wire.CommandBatch inAccept =
        Wire.Frame.parseFrom(TestFrames.body(accept)).getAccept().getDecree().getBatch();
    Wire.Forward inForward = Wire.Frame.parseFrom(TestFrames.body(forward)).getForward();

    assertThat(inAccept.getFlatCommands().toByteArray()).isEqualTo(flat);
    assertThat(inForward.getFlatCommands().toByteArray()).isEqualTo(flat);
    assertThat(inAccept.getCommandsCount()).isZero();
    assertThat(inForward.getCommandsCount()).isZero();
  }

  @Test
  void knowsHowLongItWillBe() {
    for (Message message : new RandomMessages(9, 300).oneOfEach()) {
      EncodedFrame frame = EncodedFrame.of(message);

      assertThat(frame.toArray()).hasSize(frame.bytes());
      assertThat(frame.bytes()).isEqualTo(FrameReader.HEADER_BYTES + frame.bodyBytes());
    }
  }

  /** So that it exceeds every limit, and is not taken for a small one. */
  @Test
  void isAsLargeAsCanBeIfItIsLargerThanThat() {
    Decree large = new Decree.CommandBatch(1, 0, TestFrames.commands(1, 1 << 24));
    for (int decrees : new int[] {128, 256, 300}) { // 2 GiB, 4 GiB and more
      List<Decree> many = Collections.nCopies(decrees, large);

      EncodedFrame frame = EncodedFrame.of(new Decrees(1, many, 0));

      assertThat(frame.bodyBytes()).isEqualTo(Integer.MAX_VALUE);
    }
  }
}
