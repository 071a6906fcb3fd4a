package io.github.multipaxos.commit.participant;

import io.github.multipaxos.Codec;
import io.github.multipaxos.wrapper.BoundedCodec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The kinds of {@link ParticipantReply}, and their format. They are records so that replicas
 * compare them; a change of their components therefore changes the hashes.
 */
final class Replies {

  private static final int FORMAT = 1;
  private static final int PLAIN = 0;
  private static final int STEP = 1;
  private static final int LISTING = 2;

  private Replies() {}

  record Plain<R>(R result) implements ParticipantReply<R> {}

  /** The answer to a prepare, a commit or a rollback, with the ticket for later prepares. */
  record Step<R>(Outcome outcome, String reason, long ticket) implements ParticipantReply<R> {}

  record Listing<R>(List<BranchId> prepared) implements ParticipantReply<R> {}

  static <R> Codec<ParticipantReply<R>> codec(Codec<R> results) {
    return new BoundedCodec<>() {
      @Override
      public byte[] encode(ParticipantReply<R> reply) {
        return Fields.encode(FORMAT, out -> write(reply, out, results));
      }

      @Override
      public ParticipantReply<R> decode(ByteBuffer bytes) {
        return Fields.decode("reply", FORMAT, bytes, in -> read(in, results::decode));
      }

      @Override
      public byte[] encodeWithin(ParticipantReply<R> reply, int maxBytes) {
        return encode(reply);
      }

      @Override
      public ParticipantReply<R> decodeWhole(ByteBuffer bytes) {
        return Fields.decode(
            "reply", FORMAT, bytes, in -> read(in, it -> BoundedCodec.decodeStored(results, it)));
      }

      @Override
      public Codec<ParticipantReply<R>> withNulls() {
        return codec(results.withNulls());
      }

      /* Sessions derive their digest version from these. */
      @Override
      public Set<String> names() {
        return results.names();
      }
    };
  }

  private static <R> void write(ParticipantReply<R> reply, DataOutputStream out, Codec<R> results)
      throws IOException {
    if (reply instanceof Step<R> step) {
      out.writeByte(STEP);
      out.writeByte(step.outcome().code);
      out.writeUTF(step.reason());
      out.writeLong(step.ticket());
    } else if (reply instanceof Listing<R> listing) {
      out.writeByte(LISTING);
      out.writeInt(listing.prepared().size());
      for (BranchId branch : listing.prepared()) {
        branch.writeTo(out);
      }
    } else {
      out.writeByte(PLAIN);
      Fields.writeBytes(out, results.encode(reply.result()));
    }
  }

  private static <R> ParticipantReply<R> read(DataInputStream in, Function<ByteBuffer, R> results)
      throws IOException {
    int kind = in.readUnsignedByte();
    return switch (kind) {
      case PLAIN -> new Plain<>(results.apply(Fields.readBytes(in).buffer()));
      case STEP ->
          new Step<>(Fields.readConstant(in, Outcome.values()), in.readUTF(), in.readLong());
      case LISTING -> {
        List<BranchId> prepared = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
          prepared.add(BranchId.read(in));
        }
        yield new Listing<>(List.copyOf(prepared));
      }
      default -> throw new IOException("it has the unknown code " + kind);
    };
  }
}
