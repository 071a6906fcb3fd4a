package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.MembershipRefused;
import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.Nack;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.message.Message.TimeoutNow;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.node.peers.Extension;
import io.github.multipaxos.testkit.network.Packet;
import java.util.stream.Collectors;

/** Formats the content of messages for scenario output, without their kind. */
final class MessageFormatter {

  private final CommandNames names;

  MessageFormatter(CommandNames names) {
    this.names = names;
  }

  /** Returns the line that scenario files show for a packet. */
  String line(Packet packet) {
    Message message = packet.message();
    String link = packet.from() + "->" + packet.to();
    if (message instanceof Relayed envelope && envelope.from().equals(envelope.to())) {
      return lineOfEnvelope(link, envelope);
    }
    return String.format("%-5s %-8s %s", link, ValueFormatter.kind(message), of(message));
  }

  /**
   * Names what an envelope carries. An {@link Extension}, or an echo below level 11, only has the
   * form of a {@link Forward} that is relayed to its own sender. It is for the peer on the link.
   */
  private static String lineOfEnvelope(String link, Relayed envelope) {
    int kind = Extension.in(envelope).map(Extension::kind).orElse(Extension.ECHO);
    return String.format(
        "%-5s %s", link, kind == Extension.ECHO ? "Echo" : "Extension kind=" + kind);
  }

  String of(Message message) {
    if (message instanceof Prepare prepare) {
      return "ballot=" + prepare.ballot() + " from=" + prepare.firstSlot() + released(prepare);
    } else if (message instanceof Promise promise) {
      return of(promise);
    } else if (message instanceof Accept accept) {
      return "ballot="
          + accept.ballot()
          + " slot="
          + accept.slot()
          + " "
          + ValueFormatter.of(accept.decree())
          + through(accept.chosenThrough());
    } else if (message instanceof Accepted accepted) {
      return "ballot=" + accepted.ballot() + " slot=" + accepted.slot();
    } else if (message instanceof Nack nack) {
      return "asked=" + nack.rejected() + " promised=" + nack.promised();
    } else if (message instanceof Chosen chosen) {
      return "ballot=" + chosen.ballot() + through(chosen.through());
    } else if (message instanceof PreVoteRequest preVote) {
      return "ballot=" + preVote.ballot() + " attempt=" + preVote.attempt();
    } else if (message instanceof PreVoteResponse answer) {
      return of(answer);
    } else if (message instanceof TimeoutNow timeoutNow) {
      return "ballot=" + timeoutNow.ballot();
    }
    return ofRoutine(message);
  }

  /** Formats the messages for heartbeats, clients, reads and catch-up. */
  private String ofRoutine(Message message) {
    if (message instanceof Heartbeat heartbeat) {
      return "ballot="
          + heartbeat.ballot()
          + " round="
          + heartbeat.round()
          + " barrier="
          + heartbeat.barrierSlot()
          + through(heartbeat.chosenThrough());
    } else if (message instanceof HeartbeatAck ack) {
      return "ballot="
          + ack.ballot()
          + " round="
          + ack.round()
          + through(ack.chosenThrough())
          + (ack.guardMillis() == 0 ? "" : " guard=" + ack.guardMillis());
    } else if (message instanceof Forward forward) {
      return "ballot=" + forward.ballot() + " " + ValueFormatter.of(forward.commands());
    } else if (message instanceof Refused refused) {
      return of(refused);
    } else if (message instanceof ReadIndexRequest request) {
      return "boot=" + request.boot() + " ask=" + request.requestId() + lease(request.mayLease());
    } else if (message instanceof ReadIndexResponse index) {
      return "boot="
          + index.boot()
          + " ask="
          + index.requestId()
          + " slot="
          + index.slot()
          + lease(index.mayLease());
    } else if (message instanceof Fetch fetch) {
      return "first=" + fetch.firstSlot() + " through=" + fetch.throughSlot();
    } else if (message instanceof Decrees decrees) {
      return of(decrees);
    } else if (message instanceof SnapshotRequest request) {
      return "slot=" + request.slot() + " offset=" + request.offset();
    } else if (message instanceof SnapshotPart part) {
      return of(part);
    }
    return ofMembership(message);
  }

  private static String ofMembership(Message message) {
    if (message instanceof MembershipRequest request) {
      return "ballot=" + request.leader() + " " + ConfigurationFormatter.of(request.next());
    } else if (message instanceof MembershipRefused refused) {
      return "request=" + refused.request();
    } else if (message instanceof SupportedVersions report) {
      return "ballot=" + report.ballot() + " " + ConfigurationFormatter.of(report.versions());
    }
    return message.toString();
  }

  private static String of(Promise promise) {
    return "ballot="
        + promise.ballot()
        + slots(promise)
        + (promise.faultyThrough() == 0 ? "" : " faulty=" + promise.faultyThrough())
        + " votes="
        + ValueFormatter.ofVotes(promise.votes())
        + through(promise.chosenThrough())
        + retained(promise.firstRetained());
  }

  /** Returns the slots that a page covers, or nothing for the last page. */
  private static String slots(Promise promise) {
    return promise.throughSlot() == Long.MAX_VALUE
        ? ""
        : " from=" + promise.firstSlot() + " to=" + promise.throughSlot();
  }

  private static String of(PreVoteResponse answer) {
    return "ballot="
        + answer.ballot()
        + " attempt="
        + answer.attempt()
        + " granted="
        + yesOrNo(answer.granted())
        + " promised="
        + answer.promised();
  }

  private String of(Refused refused) {
    return "ballot="
        + refused.ballot()
        + refused.ids().stream().map(names::of).collect(Collectors.joining(" ", " [", "]"))
        + " reason="
        + refused.reason();
  }

  private static String of(Decrees decrees) {
    return "first="
        + decrees.firstSlot()
        + decrees.decrees().stream()
            .map(it -> " " + ValueFormatter.of(it))
            .collect(Collectors.joining())
        + through(decrees.chosenThrough())
        + retained(decrees.firstRetained());
  }

  private static String of(SnapshotPart part) {
    return part.snapshot().isNone()
        ? "none"
        : "slot="
            + part.snapshot().slot()
            + " offset="
            + part.offset()
            + " bytes="
            + part.part().size()
            + " of="
            + part.snapshot().bytes();
  }

  /** Returns the sender's chosen prefix, or nothing while it is empty. */
  private static String through(long slot) {
    return slot == 0 ? "" : " through=" + slot;
  }

  private static String released(Prepare prepare) {
    return prepare.released().equals(Ballot.NONE) ? "" : " released=" + prepare.released();
  }

  private static String lease(boolean mayLease) {
    return mayLease ? " lease=yes" : "";
  }

  /** Returns the first slot that the sender's log retains, or nothing if the log is complete. */
  private static String retained(long firstSlot) {
    return firstSlot == 1 ? "" : " retained=" + firstSlot;
  }

  private static String yesOrNo(boolean is) {
    return is ? "yes" : "no";
  }
}
