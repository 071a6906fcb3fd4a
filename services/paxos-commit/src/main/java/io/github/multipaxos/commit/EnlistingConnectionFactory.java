package io.github.multipaxos.commit;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.XAConnectionFactory;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.transaction.xa.XAException;
import org.jspecify.annotations.Nullable;

/**
 * A message broker of an {@link AtomicCommit} as a factory whose sessions take part in the
 * transaction in which they are created, and end with it. All sessions of one transaction share one
 * branch. Without a transaction, a session is an ordinary one. Thread-safe. It needs {@code
 * jakarta.jms-api}, which the application brings.
 */
public final class EnlistingConnectionFactory implements ConnectionFactory {

  private final JakartaTransactions transactions;
  private final JmsResource resource;

  /**
   * Creates a factory.
   *
   * @param resource the name under which {@link #addResource} got the broker
   */
  public EnlistingConnectionFactory(JakartaTransactions transactions, String resource) {
    if (!(transactions.coordinator().resource(resource) instanceof JmsResource broker)) {
      throw new IllegalArgumentException(
          "'" + resource + "' is not an XAConnectionFactory; call addResource(…) for it");
    }
    this.transactions = transactions;
    this.resource = broker;
  }

  /** Adds a broker to a builder, which itself does not depend on JMS. */
  public static void addResource(
      AtomicCommit.Builder builder, String name, XAConnectionFactory factory) {
    Objects.requireNonNull(factory, "factory");
    builder.add(name, () -> new JmsResource(name, factory));
  }

  @Override
  public Connection createConnection() {
    return Proxies.of(Connection.class, new LazyConnection());
  }

  /** Always throws, because all connections have the user of the {@code XAConnectionFactory}. */
  @Override
  public Connection createConnection(String user, String password) throws JMSException {
    throw new JMSException("set the user in the XAConnectionFactory of " + this);
  }

  /** Always throws, as do its variants: a context would not take part in a transaction. */
  @Override
  public JMSContext createContext() {
    throw new JMSRuntimeException(this + " has no JMSContext; call createConnection()");
  }

  @Override
  public JMSContext createContext(int sessionMode) {
    return createContext();
  }

  @Override
  public JMSContext createContext(String user, String password) {
    return createContext();
  }

  @Override
  public JMSContext createContext(String user, String password, int sessionMode) {
    return createContext();
  }

  @Override
  public String toString() {
    return "connection factory '" + resource.name() + "'";
  }

  private Session sessionOf(JakartaTransaction transaction) throws JMSException {
    Enlistment enlistment =
        (Enlistment) transaction.values().computeIfAbsent(resource, any -> new Enlistment());
    try {
      transaction.plain().branch(Objects.requireNonNull(enlistment));
    } catch (SQLException | XAException | IllegalStateException e) {
      throw JakartaTransaction.because(
          e, why -> new JMSException("could not enlist " + this + ": " + why));
    }
    if (enlistment.link == null) {
      throw new JMSException(this + " was enlisted by other means; use only this factory");
    }
    return enlistment.link.session().getSession();
  }

  /** Remembers the link on which the branch has started. */
  private final class Enlistment implements Resource {
    private JmsResource.@Nullable JmsLink link;

    @Override
    public String name() {
      return resource.name();
    }

    @Override
    public Link take() throws SQLException {
      link = resource.take();
      return link;
    }
  }

  /** Connects only for work outside of transactions: a listener asks for one in each poll. */
  private final class LazyConnection implements Proxies.Handler {
    private final List<SharedSession> sessions = new CopyOnWriteArrayList<>();
    private @Nullable Connection own;
    private boolean isStarted;
    private boolean isClosed;

    @Override
    public @Nullable Object call(Method method, Object[] arguments) throws Throwable {
      String name = method.getName();
      JakartaTransaction transaction = transactions.current();
      Connection target;
      synchronized (this) {
        if (name.equals("close")) {
          isClosed = true;
        } else if (isClosed) {
          throw new jakarta.jms.IllegalStateException("the connection is closed; create another");
        } else if (name.equals("start") || name.equals("stop")) {
          isStarted = name.equals("start");
        } else if (name.equals("createSession") && transaction != null) {
          SharedSession session = new SharedSession(sessionOf(transaction), sessions);
          sessions.add(session);
          return Proxies.of(Session.class, session);
        } else if (own == null) {
          own =
              resource.factory() instanceof ConnectionFactory plain
                  ? plain.createConnection()
                  : resource.factory().createXAConnection();
          if (isStarted) {
            own.start();
          }
        }
        target = own;
      }
      if (name.equals("close")) {
        sessions.forEach(SharedSession::close);
      } else if (name.equals("createSession") && target != null) {
        synchronized (this) {
          allowPlainSession(target, arguments);
          return Proxies.call(target, method, arguments);
        }
      }
      return target == null ? null : Proxies.call(target, method, arguments);
    }
  }

  /**
   * An XA connection of ActiveMQ Classic ignores the arguments of createSession, and its sessions
   * refuse work outside a branch, unless the connection itself has a mode of acknowledgement.
   */
  private static void allowPlainSession(Connection connection, Object[] arguments)
      throws ReflectiveOperationException {
    if (connection.getClass().getName().equals("org.apache.activemq.ActiveMQXAConnection")) {
      int mode =
          switch (arguments.length) {
            case 0 -> Session.AUTO_ACKNOWLEDGE;
            case 1 -> (int) arguments[0];
            default -> (boolean) arguments[0] ? Session.SESSION_TRANSACTED : (int) arguments[1];
          };
      connection.getClass().getMethod("setXaAckMode", int.class).invoke(connection, mode);
    }
  }

  /** One use of the session of a branch. The branch closes the session itself. */
  private static final class SharedSession implements Proxies.Handler {
    private final Session session;
    private final List<SharedSession> open;
    private final List<MessageConsumer> consumers = new CopyOnWriteArrayList<>();

    SharedSession(Session session, List<SharedSession> open) {
      this.session = session;
      this.open = open;
    }

    @Override
    public @Nullable Object call(Method method, Object[] arguments) throws Throwable {
      String name = method.getName();
      if (name.equals("close")) {
        close();
        return null;
      } else if (name.equals("commit") || name.equals("rollback")) {
        throw new TransactionInProgressException(
            name + "() would end one branch alone; leave that to the transaction manager");
      }
      Object result = Proxies.call(session, method, arguments);
      if (result instanceof MessageConsumer consumer) {
        consumers.add(consumer);
      }
      return result;
    }

    /** A consumer that stayed open would keep messages from the next one. */
    void close() {
      open.remove(this);
      consumers.forEach(JmsResource::closeQuietly);
      consumers.clear();
    }
  }
}
