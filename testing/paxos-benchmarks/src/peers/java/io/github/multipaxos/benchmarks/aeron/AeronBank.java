package io.github.multipaxos.benchmarks.aeron;

import io.aeron.ExclusivePublication;
import io.github.multipaxos.benchmarks.accounts.HandBank;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.Workload;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Aeron Cluster with the hand-written bank. Each command and each balance follows a number. */
public final class AeronBank extends Aeron {

  @Override
  public String name() {
    return "aeron-bank";
  }

  @Override
  public String settings() {
    return "as aeron, with a hand-written bank of 10,000 accounts";
  }

  @Override
  public boolean isComparedWithPaxos() {
    return true;
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) {
    return AeronReplica.start(placement, this::idle, new Service(), AeronBank::commands);
  }

  private static Supplier<byte[]> commands(Workload workload) {
    Supplier<byte[]> credits = HandBank.commands(workload.payloadBytes() - Long.BYTES);
    byte[] command = new byte[Long.BYTES + credits.get().length];
    return () -> {
      System.arraycopy(credits.get(), 0, command, Long.BYTES, command.length - Long.BYTES);
      return command;
    };
  }

  private static final class Service extends CountingService {
    private final HandBank bank = new HandBank();
    private ByteBuffer credit = ByteBuffer.allocate(0);

    @Override
    int apply(DirectBuffer buffer, int offset, int length, UnsafeBuffer answer) {
      if (credit.capacity() < length) {
        credit = ByteBuffer.allocate(length);
      }
      buffer.getBytes(offset, credit.array(), 0, length);
      answer.putLong(Long.BYTES, bank.apply(HandBank.decode(credit.position(Long.BYTES))));
      return 2 * Long.BYTES;
    }

    @Override
    public void onTakeSnapshot(ExclusivePublication snapshot) {
      throw new UnsupportedOperationException("the benchmark asks for no snapshot");
    }
  }
}
