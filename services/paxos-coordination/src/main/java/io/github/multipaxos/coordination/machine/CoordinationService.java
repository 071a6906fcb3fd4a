package io.github.multipaxos.coordination.machine;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.session.SessionLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Defines the coordination service, and starts its members. */
public final class CoordinationService {

  /** The service, for {@code RemoteClient.builder}. */
  public static final Service<Request, Reply, Event> SERVICE =
      Service.of(
              "coordination",
              codec(Request.parser(), Limits.REQUEST_BYTES),
              codec(Reply.parser(), Integer.MAX_VALUE),
              codec(Event.parser(), Integer.MAX_VALUE))
          .withValidator(RequestCheck::check)
          .withVersions(RequestCheck::version)
          .withUrgent(CoordinationService::isUrgent);

  /**
   * The limits for sessions: 50,000 of them, with 16 commands in flight each. The budget in bytes
   * only sets that number: from command version 2, the service keeps at most 16 MiB of results.
   */
  public static final SessionLimits SESSION_LIMITS =
      new SessionLimits(384_000_000, 1024, 16, 60L * 60 * 1000);

  private CoordinationService() {}

  /**
   * Selects what frees or hands on a lock, what operators ask, and the entries and locks of atomic
   * commit, for which the rows of databases stay locked.
   */
  private static boolean isUrgent(Request request) {
    return request.hasRelease()
        || request.hasRevoke()
        || request.hasListGrants()
        || request.hasListLocks()
        || request.hasGetTotals()
        || request.getName().startsWith("xa/");
  }

  /**
   * Starts a member, for a {@code ClientServer} or for {@code
   * Coordination.over(endpoint.client())}.
   *
   * @param node sets the options of the node: at least its id, members, log and transport
   * @throws IOException if {@link PaxosNode.Builder#start} throws it
   */
  public static Endpoint<Request, Reply, Event> start(Consumer<PaxosNode.Builder<?, ?>> node)
      throws IOException {
    return Endpoint.start(SERVICE, new CoordinationMachine(), SESSION_LIMITS, node);
  }

  /** Returns the prefix of the events of the entries whose keys have a prefix. */
  public static String entryEvents(String prefix) {
    return "config/" + prefix;
  }

  /**
   * Returns the prefix of the events of an election. No name contains the character that ends it.
   */
  public static String leaderEvents(String name) {
    return "leader/" + name + "\n";
  }

  /** Returns the prefix of the events of a session, given as {@code SessionId} prints it. */
  public static String sessionEvents(String session) {
    return "session/" + session + "/";
  }

  /** Checks the size first, because unknown fields take many times their size of the heap. */
  private static <T extends MessageLite> Codec<T> codec(Parser<T> parser, int maxBytes) {
    return new Codec<>() {
      @Override
      public byte[] encode(T message) {
        return message.toByteArray();
      }

      /* Leaves out the names and the values, which may be secrets. */
      @Override
      public String describe(T message) {
        return message instanceof Request request
            ? request.getOperationCase().name()
            : message.getClass().getSimpleName();
      }

      @Override
      public T decode(ByteBuffer bytes) {
        if (bytes.remaining() > maxBytes) {
          throw new IllegalArgumentException(
              "the request has "
                  + bytes.remaining()
                  + " bytes, and the size of a value in bytes must be 0 to "
                  + Limits.VALUE_BYTES);
        }
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        try {
          return parser.parseFrom(copy);
        } catch (InvalidProtocolBufferException e) {
          throw new IllegalArgumentException(
              "not a message of coordination.proto: " + e.getMessage(), e);
        }
      }
    };
  }
}
