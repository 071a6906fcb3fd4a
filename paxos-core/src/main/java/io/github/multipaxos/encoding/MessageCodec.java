package io.github.multipaxos.encoding;

import io.github.multipaxos.message.Message;
import java.util.Optional;
import java.util.ServiceLoader;

/** The encoding of messages. It needs protobuf, so paxos-transport-netty provides it. */
public abstract class MessageCodec {

  /** Looks for the provider at the first use, and not while a provider's class is initialized. */
  private static final class Provided {
    static final Optional<MessageCodec> CODEC =
        ServiceLoader.load(MessageCodec.class, MessageCodec.class.getClassLoader()).findFirst();
  }

  /** Called by the provider. */
  protected MessageCodec() {}

  /** Returns the provider, or throws if there is none. */
  public static MessageCodec find() {
    return Provided.CODEC.orElseThrow(
        () ->
            new IllegalStateException(
                "the encoding of messages is in io.github.multipaxos:paxos-transport-netty, which"
                    + " is missing; add that dependency"));
  }

  /** Implements {@link Message#toBytes}. */
  public abstract byte[] toBytes(Message message);

  /** Implements {@link Message#fromBytes}. */
  public abstract Message fromBytes(byte[] bytes);
}
