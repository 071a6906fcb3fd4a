package io.github.multipaxos.commit;

import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XASession;
import java.sql.SQLException;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** A message broker, with one connection, and a session for each branch or scan. */
final class JmsResource implements Resource {

  private final String name;
  private final XAConnectionFactory factory;
  private @Nullable XAConnection connection;
  private boolean isClosed;

  /** A session, which serves one branch or one scan. */
  final class JmsLink implements Link {
    private final XASession session;
    private final XAResource xa;
    private volatile boolean isAborted;

    private JmsLink(XASession session) {
      this.session = session;
      this.xa = session.getXAResource();
    }

    XASession session() {
      return session;
    }

    @Override
    public XAResource xa() {
      return xa;
    }

    /** Artemis keeps the branch of a closed session, with the messages that it has received. */
    @Override
    public void rollBack(BranchId branch) throws XAException {
      try {
        xa.rollback(branch);
      } catch (XAException | RuntimeException e) {
        if (!isAborted) {
          throw e;
        }
        try (XASession other = connect().createXASession()) {
          other.getXAResource().rollback(branch);
        } catch (JMSException unreachable) {
          throw e;
        }
      }
    }

    /** JMS does not tell brokers apart, so the name does, as for a plain {@link XAResource}. */
    @Override
    public String identity() {
      return Link.identityOf("name " + name);
    }

    @Override
    public void release(boolean isSound) {
      closeQuietly(session);
    }

    @Override
    public void abort() {
      isAborted = true;
      closeQuietly(session);
    }
  }

  JmsResource(String name, XAConnectionFactory factory) {
    this.name = name;
    this.factory = factory;
  }

  @Override
  public String name() {
    return name;
  }

  XAConnectionFactory factory() {
    return factory;
  }

  @Override
  public JmsLink take() throws SQLException {
    for (boolean isFirst = true; ; isFirst = false) {
      XAConnection used = null;
      try {
        used = connect();
        return new JmsLink(used.createXASession());
      } catch (JMSException | RuntimeException e) {
        if (used != null) {
          drop(used);
        }
        if (used == null || !isFirst) { // or else a restart of the broker may have broken it
          throw new SQLException(e.getMessage(), "08001", e);
        }
      }
    }
  }

  /** Connects without the lock, so that a broker that hangs does not hold up {@link #close}. */
  private XAConnection connect() throws JMSException {
    synchronized (this) {
      if (connection != null) {
        return connection;
      }
    }
    XAConnection opened = factory.createXAConnection();
    boolean isKept = false;
    try {
      opened.start();
      synchronized (this) {
        if (isClosed) {
          throw new JMSException("the AtomicCommit is closed");
        } else if (connection == null) {
          connection = opened;
          isKept = true;
        }
        return connection;
      }
    } finally {
      if (!isKept) {
        closeQuietly(opened);
      }
    }
  }

  private void drop(XAConnection broken) {
    synchronized (this) {
      if (broken.equals(connection)) {
        connection = null;
      }
    }
    closeQuietly(broken);
  }

  @Override
  public void close() {
    XAConnection last;
    synchronized (this) {
      isClosed = true;
      last = connection;
    }
    if (last != null) {
      drop(last);
    }
  }

  static void closeQuietly(AutoCloseable closeable) {
    try {
      closeable.close();
    } catch (Exception e) {
      Threads.LOG.debug("could not close a connection or a session of JMS", e);
    }
  }
}
