package io.github.multipaxos.testkit.network;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.Greeting;
import io.github.multipaxos.spi.Meeting;
import java.util.ArrayList;
import java.util.List;

/**
 * One attempt of two endpoints to connect: each calls the other, and they are connected when both
 * have accepted. Greetings arrive at once, so a node that starts learns before its first tick that
 * a peer knows another directory of it, and need not listen (rule N13).
 *
 * <p>Guarded by the network.
 */
final class Encounter {

  private final MessageNetwork network;
  private final Call there;
  private final Call back;
  private boolean isConnected;

  Encounter(MessageNetwork network, NodeEndpoint one, NodeEndpoint other) {
    this.network = network;
    this.there = new Call(one, other);
    this.back = new Call(other, one);
  }

  void begin() {
    there.meeting.begin();
    back.meeting.begin();
  }

  private void onOpen() {
    if (there.isOpen && back.isOpen && !there.caller.isConnected(there.called.id())) {
      isConnected = true;
      back.connect();
      there.connect();
    }
  }

  /** The connection that one endpoint opens to the other. */
  private final class Call {
    private final NodeEndpoint caller;
    private final NodeEndpoint called;
    private final Meeting meeting;
    private final Meeting answer;
    private final List<Runnable> events = new ArrayList<>(); // for the caller
    private boolean isOpen;

    Call(NodeEndpoint caller, NodeEndpoint called) {
      this.caller = caller;
      this.called = called;
      this.meeting = caller.handshake().call(called.id(), new CallerEnd());
      this.answer = called.handshake().answer(new CalledEnd());
    }

    void connect() {
      List<Runnable> first = List.copyOf(events);
      events.clear();
      caller.connect(called.id(), () -> first.forEach(Runnable::run));
      caller.keep(called.id(), meeting);
    }

    private abstract class End implements Meeting.Connection {
      @Override
      public void execute(Runnable task) {
        synchronized (network) {
          if (network.reaches(caller, called)) {
            task.run();
          }
        }
      }
    }

    private final class CallerEnd extends End {
      @Override
      public void send(Greeting greeting) {
        answer.receive(greeting);
      }

      @Override
      public void report(Runnable event) {
        events.add(event);
      }

      @Override
      public void open(NodeId peer, String address) {
        isOpen = true;
        onOpen();
      }

      @Override
      public void close(ConnectionProblem problem) {
        isOpen = false;
        events.forEach(caller::report);
        caller.setProblem(called.id(), problem);
        if (isConnected) {
          isConnected = false;
          caller.disconnect(called.id(), problem.reason());
          called.disconnect(caller.id(), problem.reason());
        }
      }
    }

    /** The called node learns what it needs from its own call. */
    private final class CalledEnd extends End {
      @Override
      public void send(Greeting greeting) {
        meeting.receive(greeting);
      }

      @Override
      public void open(NodeId peer, String address) {}

      @Override
      public void close(ConnectionProblem problem) {}
    }
  }
}
