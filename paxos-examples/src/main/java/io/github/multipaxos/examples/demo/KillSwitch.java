package io.github.multipaxos.examples.demo;

import io.github.multipaxos.forwarding.ForwardingLog;
import io.github.multipaxos.forwarding.ForwardingTransport;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import java.io.IOException;
import java.util.List;

/**
 * Simulates a crash of an embedded node without ending the JVM. Wraps the node's transport and log:
 * after {@link #kill} nothing that the node does reaches the network or the disk, and its peers
 * receive no notice.
 *
 * <p>This is the crash of a process, not of a machine: data written before the crash is kept.
 */
final class KillSwitch {

  private final Transport transport;
  private final DurableLog log;
  private volatile boolean killed;

  KillSwitch(Transport transport, DurableLog log) {
    this.transport = transport;
    this.log = log;
  }

  Transport transport() {
    return new GuardedTransport();
  }

  DurableLog log() {
    return new GuardedLog();
  }

  /** Disconnects the node and releases its address and directory, so that it can be restarted. */
  void kill() throws IOException {
    killed = true;
    transport.close();
    synchronized (log) { // an append that has started completes, later ones are dropped
      log.close();
    }
  }

  private final class GuardedTransport extends ForwardingTransport {
    GuardedTransport() {
      super(KillSwitch.this.transport);
    }

    @Override
    public void send(NodeId to, Message message) {
      if (!killed) {
        transport.send(to, message);
      }
    }

    @Override
    public void flush() {
      if (!killed) {
        transport.flush();
      }
    }

    @Override
    public void resume() {
      if (!killed) {
        transport.resume();
      }
    }

    @Override
    public void close() {
      if (!killed) {
        transport.close();
      }
    }
  }

  private final class GuardedLog extends ForwardingLog {
    GuardedLog() {
      super(KillSwitch.this.log);
    }

    @Override
    public void append(List<LogRecord> records, Runnable whenDurable) {
      synchronized (log) {
        if (!killed) {
          log.append(records, () -> notifyDurable(whenDurable));
        }
      }
    }

    @Override
    public void appendNow(List<LogRecord> records, Runnable whenDurable) {
      synchronized (log) {
        if (!killed) {
          log.appendNow(records, () -> notifyDurable(whenDurable));
        }
      }
    }

    private void notifyDurable(Runnable whenDurable) {
      if (!killed) {
        whenDurable.run();
      }
    }

    @Override
    public void compact(long throughSlot) throws IOException {
      if (!killed) {
        log.compact(throughSlot);
      }
    }

    @Override
    public void close() throws IOException {
      if (!killed) {
        log.close();
      }
    }
  }
}
