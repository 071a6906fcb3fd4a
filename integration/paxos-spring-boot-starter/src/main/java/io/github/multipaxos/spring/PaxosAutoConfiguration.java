package io.github.multipaxos.spring;

import io.github.multipaxos.spring.boot.PaxosBeans;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * Starts a member or a remote client if there are properties {@code paxos.*}. Spring Boot finds
 * this class; name it only to exclude it, or to order another auto-configuration after it.
 *
 * <h2>Properties</h2>
 *
 * <p>Every setting of the library is a property with the prefix {@code paxos.}. Environment
 * variables such as {@code PAXOS_ELECTION_TIMEOUT} work too.
 *
 * <ul>
 *   <li>{@code paxos.ssl-bundle}, {@code paxos.serve.ssl-bundle} and {@code
 *       paxos.client.ssl-bundle} name SSL bundles in place of key files. When Spring Boot reloads a
 *       bundle, the starter uses the new certificates. It ignores the {@code options} of a bundle.
 *   <li>With {@code paxos.test-member}, the starter ignores the properties that describe your real
 *       cluster, such as ids, addresses, {@code data}, TLS and passwords. The newest command
 *       version is active from the start.
 *   <li>In settings, in metrics and in the {@code paxos} command, the group that {@code paxos.main}
 *       names is called {@code main}. To remove the main group's state machine from a cluster, set
 *       {@code paxos.main} to {@code none}, and {@code paxos.cluster} to the cluster's current
 *       name.
 * </ul>
 *
 * <h2>Beans that you get</h2>
 *
 * <ul>
 *   <li>For a {@code TableMachine} or a {@code RecordMachine}, a member gets a {@code Replica} and
 *       a {@code PaxosClient}, whose events have the class that {@code eventType()} returns.
 *   <li>For a {@code Service} and its {@code ServiceMachine}, it gets an {@code Endpoint} and a
 *       {@code PaxosClient}. A remote client needs only the {@code Service}.
 *   <li>For a plain {@code StateMachine} and a {@code Codec}, it gets a {@code PaxosNode}.
 *   <li>Without any of them, or with {@code paxos.coordination}, you get {@code Coordination}.
 * </ul>
 *
 * <p>A remote client gets only the clients and {@code Coordination}. A member with a main group
 * also gets that group's {@code PaxosNode<?, ?>}, and with several groups the {@code PaxosHost}.
 *
 * <h2>Beans that you may define</h2>
 *
 * <ul>
 *   <li>A {@code PaxosConfig}, {@code SessionLimits} or {@code ClientOptions} replaces the
 *       defaults. The lock service keeps its own limits. {@code Replica.client()} ignores your
 *       options and {@code paxos.client.*}, so inject the {@code PaxosClient} if you need them.
 *   <li>An {@code Authorizer} decides what each remote client may do, by default in the main group.
 *       If any group has one, the groups without one are closed to remote clients.
 *   <li>A {@link NodeCustomizer} sets the options that have no property.
 *   <li>A {@code DurableLog} or {@code Transport} serves a member with one group, but not a test
 *       member.
 *   <li>A {@code Coordination} replaces the starter's lock service and, in a remote client, its
 *       {@code PaxosClient}. A {@code Replica}, {@code PaxosNode}, {@code Endpoint} or {@code
 *       PaxosHost} replaces its member by default.
 *   <li>A {@code LeaderTask} runs on the leader of the main group. If the application has {@code
 *       Coordination} other than beside its main group, the task runs on the winner of the election
 *       {@code tasks/APPLICATION/BEAN}.
 *   <li>An {@code InDoubtStatus} keeps the starter from registering the gauges of transactions in
 *       doubt.
 * </ul>
 *
 * <p>To deliver an outbox, call {@code Replica.deliver} in a bean method, and return the {@code
 * Registration} that the call gives you.
 *
 * <p>AOP advice around {@code apply} runs on every replica, so it must not change the outcome of a
 * command. The library calls the handlers of timers directly, without the proxy.
 *
 * <h2>HTTP statuses</h2>
 *
 * <p>Your own exception handlers take precedence. The body has the error code in the field {@code
 * code}. A controller may return a watch as server-sent events, with the library {@code
 * reactive-streams}. If the application has Micrometer Tracing, Spring MVC needs {@code
 * reactor-core} for that.
 *
 * <ul>
 *   <li>400: the request is refused, or the command cannot be encoded.
 *   <li>403: the cluster does not allow this client to make the request.
 *   <li>409: a lock is not held, a commit or a change of members is refused, the configuration
 *       store is full, or a member with an older release cannot read the command.
 *   <li>413: the command or the answer is too large.
 *   <li>422: the idempotency key was used for another command, or an operator has told the cluster
 *       to skip the command.
 *   <li>429: the request is refused with a pause, which {@code Retry-After} gives.
 *   <li>500: {@code apply} has thrown, or the answer cannot be encoded.
 *   <li>503: any other rejection, with {@code Retry-After} if a later retry may succeed.
 *   <li>504: the outcome is unknown, or the result is lost.
 *   <li>507: the tables are full.
 * </ul>
 *
 * <h2>Probes and exit codes</h2>
 *
 * <p>The probes follow the main group, so neither fails if only another group stops. The health
 * indicator {@code paxos} says why the member is not ready. Micrometer gets the metrics of the
 * member and of its lock service. A remote client registers only the gauge {@code
 * paxos.client.safe}, which is 1 while its session is known to be alive.
 *
 * <p>Without a web server, declare an {@code ApplicationRunner} that calls {@code
 * Replica.awaitStop}, so that a failure of the member ends the process.
 *
 * <p>If the host of a fleet fails, the application closes, and the process exits with the code 3.
 * So does an application without a web server and without {@code spring.main.keep-alive} when its
 * runners end after a failure. To use another code, define an {@code ExitCodeGenerator}. The
 * starter ends the process only if {@code main} is in the same jar or directory as one of your
 * beans.
 *
 * <h2>Traces</h2>
 *
 * <p>If the application has an {@code ObservationRegistry}, the starter calls {@code
 * PaxosTracing.bind} for every bean that is a {@code PaxosClient}, a {@code Replica} or an {@code
 * Endpoint}. It does so when all singletons exist, so a call during the creation of a bean is not
 * observed. In Spring Boot, {@code management.observations.enable.paxos=false} switches the
 * observations off.
 *
 * <h2>Start and shutdown</h2>
 *
 * <p>An instance of a fleet joins in the background, so the application may start before it is a
 * member. A shutdown has this order:
 *
 * <ol>
 *   <li>The web server finishes its requests.
 *   <li>The starter interrupts the leader tasks, and waits for them at most for {@code
 *       spring.lifecycle.timeout-per-shutdown-phase}. It hands no task over meanwhile.
 *   <li>Spring destroys your beans. The client is still open, so running jobs keep their locks. A
 *       delivery is interrupted, and gets five seconds to end.
 *   <li>The client and the member close.
 *   <li>Spring destroys the beans that are injected into parts of the member.
 * </ol>
 *
 * <h2>Training runs and native images</h2>
 *
 * <p>A run with {@code -Dspring.context.exit=onRefresh} connects to no member and leaves no data.
 * Unless {@code paxos.enabled} is false, it starts a test member, which does not touch a state on
 * disk. A bean must therefore not wait for a command or query while it is created, and its locks
 * exclude nobody. XA beans give no connections. The starter cannot isolate what your own beans
 * open.
 *
 * <p>A native image is not supported, because the starter declares some beans at the start, and the
 * library reads your records by reflection.
 *
 * <h2>Transactions</h2>
 *
 * <p>With {@code paxos.transactions.enabled}, a transaction without a timeout of its own has that
 * of {@code spring.transaction.default-timeout}, or else 60 s. Each database gets an {@code
 * EnlistingDataSource} with {@code paxos.transactions.max-connections} connections. A method with
 * {@code REQUIRES_NEW} needs a second connection while its caller keeps the first.
 *
 * <p>If you build a second {@code EntityManagerFactory}, use Spring Boot's builder, and call {@code
 * jta(true)} on it. Without that call, the persistence unit is <em>resource-local</em>, and cannot
 * take part in the atomic commit.
 *
 * <p>You can keep a transaction manager of your own for a database without JPA entities, for a
 * resource-local unit, or for a resource that does not support XA. Annotate that manager with
 * {@code @Fallback}, and give its bean a name other than {@code transactionManager}. Its
 * transactions commit on their own, outside the atomic commit.
 *
 * <p><b>Load and change the entities of a resource-local unit in a transaction of that unit's own
 * manager.</b> If you change them in a transaction of the starter's manager, the changes can be
 * lost. The starter cannot notice all such changes.
 *
 * <p>If a manager of your own uses one of your XA databases, its transactions fail inside a
 * transaction of the starter's manager. If the starter notices that its transaction has changed an
 * entity of a resource-local unit on such a database, it rolls the transaction back. For another
 * database, it looks for no changes, and only logs a warning once.
 *
 * <p>Most code behaves as with Spring Boot's own manager, including propagation, listeners, lazy
 * loading and the exceptions for conflicts. These cases differ:
 *
 * <ul>
 *   <li>Neither {@code NESTED} inside a transaction nor Spring's savepoints are supported, and
 *       neither is {@code JMSContext}.
 *   <li>PostgreSQL cannot prepare a transaction that uses a temporary table, so the commit fails if
 *       the transaction also uses another database or a queue.
 *   <li>A connection from {@code dataSource.getConnection()} takes part in the current transaction.
 *       To write a row that must survive a rollback, use {@code REQUIRES_NEW}.
 *   <li>An exhausted pool throws at the first SQL statement, and not at the start of the method.
 *   <li>An isolation level applies within each database, but not across databases.
 *   <li>{@code readOnly} refuses statements that write only with the driver of PostgreSQL or MySQL.
 *   <li>After the timeout, the next statement fails because its connection is broken. You get no
 *       {@code TransactionTimedOutException}.
 *   <li>If you catch the failure of an entity listener, the whole transaction still rolls back. If
 *       you catch the failure of a statement on PostgreSQL, the commit throws an exception.
 *   <li>A transactional method that a callback calls after the commit gets a transaction of its
 *       own, even without {@code REQUIRES_NEW}.
 *   <li>The connection from Hibernate's {@code Session.doWork} is closed when that call returns.
 * </ul>
 */
@AutoConfiguration(
    before = ApplicationAvailabilityAutoConfiguration.class,
    // In Boot 3 and 4. They must see the transaction manager and the beans that enlist.
    beforeName = {
      "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
      "org.springframework.boot.autoconfigure.jms.JmsAutoConfiguration",
      "org.springframework.boot.autoconfigure.transaction.jta.JtaAutoConfiguration",
      "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
      "org.springframework.boot.jms.autoconfigure.JmsAutoConfiguration",
      "org.springframework.boot.transaction.jta.autoconfigure.JtaAutoConfiguration"
    })
@Import(PaxosBeans.class)
public final class PaxosAutoConfiguration {

  PaxosAutoConfiguration() {}
}
